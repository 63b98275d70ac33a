/** Runs of edited scripts, errors included, behave like any other run. */
import { expect, test } from 'vitest'
import { rootBranch } from '../../src/session/branches.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../../src/session/comparison/comparison.ts'
import { parseRunFile, serializeRunFile } from '../../src/session/share/file.ts'
import { readFragment, writeFragment } from '../../src/session/share/link.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { findProtocol } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { replayRounds, replayToCheckpoint } from '../../src/sim/engine/traced/replay.ts'
import { compile } from '../../src/sim/script/program.ts'
import { findTraceDivergence } from '../../src/sim/trace/queries/divergence.ts'
import { mistype } from '../sim/script/mutate.ts'
import { share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawListingCase, PROTOCOL_LISTINGS } from '../support/listings.ts'
import { digestOf, endTick, play, scenarioOf, traceOf } from '../support/play.ts'

interface Edited {
  readonly scenario: Scenario
  readonly rounds: number
}

const STORM_MESSAGES = 50_000

/** Whether the run's messages multiply, so that it cannot be played to its end. Such storms have their own tests. */
function isStorm({ scenario, rounds }: Edited): boolean {
  let messages = 0
  const engine = createLocalEngine({
    scenario,
    registry: LOCAL_REGISTRY,
    records: false,
    onTransmit: () => messages++,
  })
  for (let tick = 1; tick <= endTick(scenario, rounds) && messages <= STORM_MESSAGES; tick++) engine.run(tick)
  return messages > STORM_MESSAGES
}

/** A fuzzed run in which some or all nodes run a mutated script that still compiles, and causes no storm. */
function drawEdited(number: number): Edited {
  const listing = PROTOCOL_LISTINGS[number % PROTOCOL_LISTINGS.length]
  if (listing === undefined) throw new Error('there are no protocol listings')
  const { scenario, rounds } = drawListingCase(listing, 19, number)
  const members = number % 3 === 0 ? '0' : ''
  for (let attempt = 0; ; attempt++) {
    const text = mistype(listing.text, createRng(number, attempt, 0, 'edited'))
    const edited = { scenario: { ...scenario, code: { text, members } }, rounds }
    if (compile(text, findProtocol(listing, LOCAL_REGISTRY)).ok && !isStorm(edited)) return edited
  }
}

slowTest(
  'fuzzing edited scripts: seeking, forking, links and files reproduce the run',
  () => {
    let crashes = 0
    for (let number = 0; number < share(200); number++) {
      const { scenario, rounds } = drawEdited(number)
      const label = `fuzz case ${number} of seed 19`
      const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
      const half = Math.floor(rounds / 2)
      const played = engine.run(endTick(scenario, half))
      const checkpoint = engine.checkpoint()
      played.push(...engine.run(endTick(scenario, rounds)))
      crashes += engine.crashes.length

      expect(play(scenario, rounds), label).toEqual(played)
      const replayed = replayRounds(scenario, LOCAL_REGISTRY, checkpoint, half, rounds)
      expect(replayed, label).toEqual(played.slice(half))

      const loss = { at: endTick(scenario, half) + 1, kind: 'loss', percent: 50 }
      const later = scenarioOf({ ...scenario, actions: [...scenario.actions, loss] })
      const from = replayToCheckpoint(scenario, LOCAL_REGISTRY, undefined, half)
      const forked = createLocalEngine({ scenario: later, registry: LOCAL_REGISTRY, from })
      expect(forked.run(endTick(scenario, rounds)), label).toEqual(play(later, rounds).slice(half))

      const shared = { scenario, tick: 0, viewState: {}, digest: null }
      const link = readFragment(writeFragment(shared, LOCAL_REGISTRY), LOCAL_REGISTRY)
      expect(link, label).toMatchObject({ ok: true, value: { scenario } })
      const file = serializeRunFile({ ...shared, branches: [rootBranch(0, scenario)], branch: 0 })
      const read = file.ok && parseRunFile(file.value, LOCAL_REGISTRY)
      expect(read, label).toMatchObject({ ok: true, value: { scenario } })
    }
    if (share(200) > 20) expect(crashes).toBeGreaterThan(0)
  },
  TIMEOUT_MS,
)

test(
  'an identical comparison run runs the same edited script and never diverges',
  () => {
    for (let number = 0; number < share(200); number++) {
      const { scenario, rounds } = drawEdited(number)
      const label = `fuzz case ${number} of seed 19`
      const made = comparisonScenario(scenario, NO_DIFFERENCE, LOCAL_REGISTRY)
      expect(made, label).toEqual({ ok: true, value: scenario })
      if (!made.ok) continue
      const [here, there] = [play(scenario, rounds), play(made.value, rounds)]
      const end = endTick(scenario, rounds)
      expect(findTraceDivergence(traceOf(scenario, here), traceOf(made.value, there), end), label).toBe(null)
      expect(digestOf(there), label).toBe(digestOf(here))
    }
  },
  TIMEOUT_MS,
)
