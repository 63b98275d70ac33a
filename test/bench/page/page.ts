/** The bench page's API: runs and times one measurement of one contender in the browser. */
import { type ContenderName, createContender } from './contender.ts'

export interface Plan {
  readonly nodes: number
  /** Rounds right after the start, when the workers still run uncompiled code. */
  readonly first: number
  /** The early rounds that follow. */
  readonly next: number
  /** Rounds until the JIT has warmed up in every worker. */
  readonly warmUp: number
  /** Rounds requested in one call, as when the page runs ahead. */
  readonly rounds: number
  /** Rounds requested one by one, as when the user steps. */
  readonly steps: number
}

export interface Sample {
  /** From creating the engine to the end of the first round. */
  readonly readyMs: number
  /** Time per round in the first rounds. */
  readonly firstMs: number
  /** Time per round in the first and the next rounds. */
  readonly earlyMs: number
  /** Time per round after the warm-up. */
  readonly roundMs: number
  readonly stepMs: number
  /** Trace words per round. */
  readonly words: number
}

declare global {
  interface Window {
    measure(name: ContenderName, plan: Plan): Promise<Sample>
  }
}

window.measure = async (name, plan) => {
  const born = performance.now()
  const contender = createContender(name, plan.nodes)
  await contender.advance(1)
  const readyMs = performance.now() - born
  const started = performance.now()
  await contender.advance(1 + plan.first)
  const firstMs = (performance.now() - started) / plan.first
  const early = plan.first + plan.next
  await contender.advance(1 + early)
  const earlyMs = (performance.now() - started) / early
  const warm = 1 + early + plan.warmUp
  await contender.advance(warm)

  const began = performance.now()
  const words = await contender.advance(warm + plan.rounds)
  const roundMs = (performance.now() - began) / plan.rounds

  const stepped = performance.now()
  for (let step = 1; step <= plan.steps; step++) await contender.advance(warm + plan.rounds + step)
  const stepMs = (performance.now() - stepped) / plan.steps

  contender.dispose()
  return { readyMs, firstMs, earlyMs, roundMs, stepMs, words: words / plan.rounds }
}
