import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { actionLabel } from '../../../src/locales/label.ts'
import { zh } from '../../../src/locales/zh.ts'
import { settingsOf } from '../../../src/model/race/describe-change.ts'
import { describePairing } from '../../../src/model/race/pairing.ts'
import {
  changesFor,
  latencyMs,
  ownLatencyOf,
  visibleChanges,
} from '../../../src/model/race/protocol-change.ts'
import { describeQuestion } from '../../../src/model/race/question.ts'
import { QUESTION_KINDS } from '../../../src/model/race/question-kinds.ts'
import { proposalFor, suggestionsFor } from '../../../src/model/race/suggestions.ts'
import { comparisonScenario, msPerTick, NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const suggested = (raw: object) =>
  Object.fromEntries(
    suggestionsFor(scenarioOf(raw), LOCAL_REGISTRY).map(({ kind, difference: { changes, without } }) => [
      kind,
      changes[0]?.value ?? without.length,
    ]),
  )

test('the default run has one suggestion per setting that a class asks about', () => {
  expect(suggested({ seed: 7 })).toEqual({
    exchange: 'push-pull',
    relay: 'relay',
    protocol: 'swim',
    timeout: 2500,
    loss: 20,
    fanout: 2,
    seed: 8,
  })
})

test('each setting of a question exists, and has no other question', () => {
  const known = LOCAL_REGISTRY.protocols.flatMap(({ name }) =>
    Object.keys(settingsOf(scenarioOf({ protocol: name }))),
  )
  const settings = QUESTION_KINDS.flatMap((question) => question.settings)
  expect(known).toEqual(expect.arrayContaining(settings))
  expect(settings).toEqual([...new Set(settings)])
})

test('faults are left out only if there are any', () => {
  const actions = [3, 4].map((node) => ({ at: 10 * node, kind: 'kill', node }))
  expect(suggested({ actions })).toMatchObject({ fault: 1, faults: 2 })
  expect(suggested({ actions: actions.slice(1) })).not.toHaveProperty('faults')
})

test('nothing is suggested that does not apply or changes nothing', () => {
  expect(suggested({ protocol: 'swim' })).not.toHaveProperty('exchange')
  expect(suggested({ nodes: 64 })).not.toHaveProperty('relay')
  expect(suggested({ protocol: 'rumour' })).not.toHaveProperty('protocol')
  expect(suggested({ params: { fanout: 64 } })).not.toHaveProperty('fanout')
  expect(suggested({ actions: [{ at: 0, kind: 'loss', percent: 20 }] })).not.toHaveProperty('loss')
})

test.each(['timestamps', 'heartbeats', 'swim', 'phi', 'redis'])('%s has a timeout to halve', (protocol) => {
  expect(suggested({ protocol })).toHaveProperty('timeout')
})

test.each(LOCAL_REGISTRY.protocols.map(({ name }) => name))(
  "every suggestion for %s keeps the round's length",
  (protocol) => {
    const scenario = scenarioOf({ protocol })
    for (const { difference } of suggestionsFor(scenario, LOCAL_REGISTRY))
      expect(comparisonScenario(scenario, difference, LOCAL_REGISTRY)).toMatchObject({
        value: { params: { roundMs: scenario.params.roundMs } },
      })
  },
)

test("in SWIM's longer round, timestamps keep their timeout of 8 rounds", () => {
  const scenario = scenarioOf({ protocol: 'swim' })
  const { difference } = suggestionsFor(scenario, LOCAL_REGISTRY).find(({ kind }) => kind === 'protocol')
  expect(comparisonScenario(scenario, difference, LOCAL_REGISTRY)).toMatchObject({
    value: { protocol: 'timestamps', params: { roundMs: 1000, tFailMs: 8000 } },
  })
})

/** Compares with another protocol. Returns the named changes, and the latency if it differs. */
function compareProtocols(raw: object, value: string) {
  const scenario = scenarioOf(raw)
  const changes = changesFor({ name: 'protocol', value }, scenario, LOCAL_REGISTRY)
  const other = comparisonScenario(scenario, { ...NO_DIFFERENCE, changes }, LOCAL_REGISTRY)
  if (!other.ok) throw new Error(other.error.code)
  return {
    named: visibleChanges(changes, scenario).map(({ name }) => name),
    latency: ownLatencyOf(other.value, scenario),
  }
}

test.each([
  [{ protocol: 'swim', params: { roundMs: 250 } }, 'timestamps', ['exchange', 'tFailMs']],
  [{ params: { latencyMinTicks: 1, latencyMaxTicks: 1 } }, 'swim', []],
  [{ protocol: 'peer-sampling' }, 'heartbeats', ['tFailMs']],
])('%j keeps its latency in a comparison with %s', (raw, protocol, own) => {
  expect(compareProtocols(raw, protocol)).toEqual({ named: ['protocol', ...own], latency: null })
})

test('peer sampling keeps the latency, and names the views that it gets', () => {
  expect(compareProtocols({}, 'peer-sampling')).toEqual({
    named: ['protocol', 'viewSize'],
    latency: null,
  })
})

test('a latency that only the other protocol has, as in an older link, is reported', () => {
  expect(compareProtocols({}, 'swim')).toEqual({ named: ['protocol'], latency: [12.5, 25] })
})

test.each([
  [{}, [12.5, 25]],
  [{ params: { ticksPerRound: 4, latencyMinTicks: 2, latencyMaxTicks: 2 } }, [12.5, 25]],
])('SWIM’s probes would time out in %j, so both runs get a latency of %j ms', (raw, latency) => {
  const scenario = scenarioOf({ ...raw, actions: [{ at: 20, kind: 'kill', node: 3 }] })
  const { difference, rerun } = proposalFor({ name: 'protocol', value: 'swim' }, scenario, LOCAL_REGISTRY)
  const other = comparisonScenario(rerun, difference, LOCAL_REGISTRY).value
  expect([rerun, other].map(latencyMs)).toEqual([latency, latency])
  const killMs = (one) => one.actions[0].at * msPerTick(one)
  expect([rerun, other].map(killMs)).toEqual([killMs(scenario), killMs(scenario)])
})

test.each([en, zh])(
  'after a partition and its healing, each question has its own title in $language',
  (t) => {
    const actions = [
      { at: 40, kind: 'partition', members: '0-1' },
      { at: 120, kind: 'heal' },
    ]
    const run = openLocalRun(scenarioOf({ nodes: 5, actions }))
    const titles = suggestionsFor(run.store.get().scenario, run.registry).map(({ difference, rerun }) =>
      describeQuestion(describePairing(run, difference, t, rerun ?? undefined), null, t),
    )
    expect(new Set(titles).size).toBe(titles.length)
    expect(titles.at(-2)).toContain(actionLabel(t.faultMessages, actions[1], run.store.get().scenario.params))
  },
)

test.each([
  [{ params: { tFailMs: 2000 } }, 'tFailMs', 1000, 'timeout'],
  [{ params: { tFailMs: 2000 } }, 'tFailMs', 3000, 'detect'],
  [{ protocol: 'swim', params: { suspicionMult: 4 } }, 'suspicionMult', 2, 'timeout'],
  [{ protocol: 'swim', params: { suspicionMult: 4 } }, 'suspicionMult', 8, 'detect'],
  [{ protocol: 'phi' }, 'threshold', 4, 'threshold'],
  [{ protocol: 'phi' }, 'threshold', 12, 'detect'],
  [{ params: { fanout: 2 } }, 'fanout', 4, 'fanout'],
  [{ params: { fanout: 2 } }, 'fanout', 1, 'spread'],
])('a title names a direction only if the change goes that way: %j, %s %i', (raw, name, value, title) => {
  const run = openLocalRun(scenarioOf({ ...raw, nodes: 5 }))
  const pairing = describePairing(run, { ...NO_DIFFERENCE, changes: [{ name, value }] }, en)
  expect(describeQuestion(pairing, null, en)).toBe(en.race.questions[title])
})
