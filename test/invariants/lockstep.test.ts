/** A scenario gives the same run however it is split into calls and whichever thread is faster. */
import * as fc from 'fast-check'
import { describe, expect } from 'vitest'
import { withEdits } from '../../src/session/commands/edit-actions.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { createWorkerEngine } from '../../src/sim/engine/workers/worker-engine.ts'
import { wordsBefore } from '../../src/sim/trace/position.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { digestOf, endTick, play } from '../support/play.ts'
import { actionsOf } from '../support/scenarios.ts'
import { stubWorkers } from '../support/threads.ts'

const registry = LOCAL_REGISTRY

describe('the same scenario gives the same digest', () => {
  invariant('in one go and in steps of any length', CASES.costly, {}, ({ scenario, rounds }, rng) => {
    const engine = createLocalEngine({ scenario, registry })
    const end = endTick(scenario, rounds)
    const chunks: Chunk[] = []
    const longest = rng(fc.constantFrom, 1, 3, 40)
    for (let tick = 0; tick < end;) {
      tick = Math.min(end, tick + rng(fc.integer, { min: 1, max: longest }))
      chunks.push(...engine.run(tick))
    }
    expect(digestOf(chunks)).toBe(digestOf(play(scenario, rounds)))
  })

  invariant(
    'for any number of workers, whichever is faster, also after a rewind',
    CASES.costly,
    {},
    async (one, rng) => {
      const { scenario, rounds } = one
      const { nodes } = scenario
      const shards = rng(fc.constantFrom, ...[1, 2, 3, 4].filter((count) => count < nodes), nodes)
      const order = createRng(rng(fc.nat), 0, 0, 'order')
      // Later messages tend to arrive first.
      const { end } = stubWorkers((count) => Math.max(order.below(count), order.below(count)))
      const reports: object[] = []
      const report = (what: object) => reports.push(what)
      try {
        const engine = createWorkerEngine(
          scenario,
          { crashed: report, failed: (message) => report({ message }) },
          shards,
        )
        const straight = play(scenario, rounds)
        expect(await engine.advance(rounds)).toEqual(straight)
        const from = await engine.fork(scenario, rng(fc.nat, endTick(scenario, rounds) - 1))
        expect(await engine.advance(rounds)).toEqual(straight.slice(from))
        expect(reports).toEqual([])
      } finally {
        end()
      }
    },
  )

  invariant(
    'after a fork to the same scenario',
    CASES.costly,
    { rounds: { min: 1, max: 40 } },
    async (one, rng) => {
      const { scenario, rounds } = one
      const run = createLocalRun(scenario, registry)
      const first = await run.advance(rounds)
      const from = await run.fork(scenario, rng(fc.nat, endTick(scenario, rounds)))
      const again = await run.advance(rounds)
      expect(again.map(({ round }) => round)).toEqual(first.slice(from).map(({ round }) => round))
      expect([...first.slice(0, from), ...again].map(({ digest }) => digest)).toEqual(
        first.map(({ digest }) => digest),
      )
    },
  )

  invariant(
    'when rounds are computed again',
    CASES.costly,
    { rounds: { min: 2, max: 40 } },
    async (one, rng) => {
      const { scenario, rounds } = one
      const run = createLocalRun(scenario, registry)
      const first = await run.advance(rounds)
      const from = rng(fc.nat, rounds - 1)
      const to = rng(fc.integer, { min: from + 1, max: rounds })
      expect(await run.replay(from, to)).toEqual(first.slice(from, to))
    },
  )
})

describe('an action', () => {
  invariant('changes nothing that was before it', CASES.costly, {}, ({ scenario, rounds }, rng) => {
    const { next, at } = act(scenario, rounds, rng)
    const before = play(scenario, rounds)
    const after = play(next, rounds)
    const round = Math.floor(at / endTick(scenario, 1))
    for (let i = 0; i < round; i++) expect(after[i]?.digest).toEqual(before[i]?.digest)
    expect(wordsUntil(after[round], at)).toEqual(wordsUntil(before[round], at))
  })

  invariant('in the past gives the run that had it from the start', CASES.costly, {}, async (one, rng) => {
    const { scenario, rounds } = one
    const { next, at } = act(scenario, rounds, rng)
    const run = createLocalRun(scenario, registry)
    await run.advance(rounds)
    await run.fork(next, at)
    const chunks = [...(await run.advance(rounds + 1))]
    expect(digestOf(chunks)).toBe(digestOf(play(next, rounds + 1)))
  })

  invariant('in the round that comes next does so, too', CASES.invariant, {}, async (one, rng) => {
    const { scenario, rounds } = one
    const { next, at } = act(scenario, rounds, rng)
    const run = createLocalRun(scenario, registry)
    const before = await run.advance(Math.floor(at / endTick(scenario, 1)))
    expect(await run.fork(next, at)).toBe(before.length)
    expect(digestOf(await run.advance(rounds + 1))).toBe(digestOf(play(next, rounds + 1)))
  })
})

/** Adds one action of any kind to the scenario. Cases in which none applies are skipped. */
function act(scenario: Scenario, rounds: number, rng: fc.GeneratorValue): { next: Scenario; at: number } {
  const [first] = rng(actionsOf, scenario.nodes, endTick(scenario, rounds), 8).flatMap((action) => {
    const next = withEdits(scenario, [{ old: null, next: action }], 0, registry)
    return next.ok ? [{ next: next.value.scenario, at: action.at }] : []
  })
  fc.pre(first !== undefined)
  return first
}

function wordsUntil(chunk: Chunk | undefined, tick: number): Uint32Array {
  return chunk ? chunk.words.slice(0, wordsBefore(chunk.words, tick)) : new Uint32Array(0)
}
