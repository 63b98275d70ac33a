import type { FastEngine } from '../../../fleet/lean/lean.ts'
import { createUntracedEngine } from '../../cluster.ts'
import { MAX_TRIAL_ROUNDS, type TrialRunner } from '../measure.ts'

export const spreading: TrialRunner = ({ scenario, tick: settled, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  const engine = createUntracedEngine({ scenario })
  const last = settled + MAX_TRIAL_ROUNDS * scenario.params.ticksPerRound
  engine.run(settled)
  const old = stampOf(engine, node, node)
  let tick = settled
  while (tick < last && stampOf(engine, node, node) <= old) engine.run(++tick)
  const newStamp = stampOf(engine, node, node)
  const issuedTick = tick
  const rounds = (now: number): number => 1 + Math.floor((now - issuedTick) / scenario.params.ticksPerRound)
  let halfKnow: number | null = null
  for (; tick < last && newStamp > old; tick++) {
    const half = Math.floor(scenario.nodes / 2)
    const missed = countMissed(engine, node, newStamp, halfKnow === null ? half : 0)
    if (missed <= half) halfKnow ??= rounds(tick)
    if (missed === 0) return { halfKnow, allKnow: rounds(tick) }
    engine.run(tick + 1)
  }
  return { halfKnow, allKnow: null }
}

/** Counts the nodes that lack a member's stamp. Stops counting once the limit is exceeded. */
function countMissed(engine: FastEngine, member: number, newStamp: number, limit: number): number {
  let missed = 0
  for (let node = 0; node < engine.hosts.length && missed <= limit; node++)
    if (!(stampOf(engine, node, member) >= newStamp)) missed++
  return missed
}

/** Returns the observer's stamp for a member. No node stops during this measurement. */
function stampOf({ hosts }: FastEngine, observer: number, subject: number): number {
  return hosts[observer]?.members().stamps[subject] ?? Number.NEGATIVE_INFINITY
}
