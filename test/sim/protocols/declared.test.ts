/**
 * Checks that protocols behave as they declare. The legend, the coordinator and the experiments rely on that.
 */
import { expect, test } from 'vitest'
import { UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { type Declaration, kindsInUse } from '../../../src/sim/core/protocol.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { hear, play, scenarioOf } from '../../support/play.ts'

/**
 * A kill, a removal, a restart, a leave, a partition and a name conflict: enough to produce every possible
 * belief.
 */
const ACTIONS = [
  { at: 60, kind: 'kill', node: 1 },
  { at: 100, kind: 'partition', members: '4,5', forTicks: 200 },
  { at: 330, kind: 'remove', node: 1, by: 0 },
  { at: 350, kind: 'restart', node: 1 },
  { at: 400, kind: 'leave', node: 2 },
  { at: 410, kind: 'conflict', node: 5, other: 0, running: true },
]
/** A short timeout, under each protocol's name for it. */
const SHORT = { tFailMs: 1500, threshold: 2, pauseMs: 500 }

const inOrder = (numbers: Iterable<number>) => [...new Set(numbers)].sort((a, b) => a - b)

/** Returns what the nodes believed and sent, and whether any replied while handling a message. */
function doings(scenario: Scenario) {
  const beliefs: number[] = []
  const kinds: number[] = []
  let answered = false
  let handles = false
  hear(play(scenario, 60), {
    wake: () => (handles = false),
    up: () => (handles = false),
    deliver: () => (handles = true),
    send(_tick, _from, _seq, _to, _dueTick, kind) {
      kinds.push(kind)
      answered ||= handles
    },
    judge: (_tick, _observer, _subject, _from, to) => beliefs.push(to),
  })
  return { beliefs: inOrder(beliefs).filter((belief) => belief !== UNKNOWN), kinds: inOrder(kinds), answered }
}

/** Scenarios that together cover every option of a protocol. */
function scenariosOf({ name: protocol, parameters, presets = [] }: Declaration): Scenario[] {
  const short = Object.entries(SHORT).filter(([name]) => parameters.some((own) => own.name === name))
  const most = Math.max(2, ...parameters.map((one) => (one.kind === 'choice' ? one.choices.length : 0)))
  const settings = Array.from({ length: most }, (_, nth) =>
    parameters.flatMap((one) =>
      one.kind === 'choice' ? [[one.name, one.choices[nth % one.choices.length]]] : [],
    ),
  )
  // Some of phi's messages need the combination of options that a real system has.
  const systems = presets.filter(() => protocol === 'phi').map(({ params }) => Object.entries(params))
  return [...settings, ...systems].map((params) =>
    scenarioOf({ protocol, nodes: 6, params: Object.fromEntries([...short, ...params]), actions: ACTIONS }),
  )
}

test.each(DECLARATIONS)('$name declares its beliefs, its messages, and whether it replies', (declaration) => {
  const { messageKinds, beliefs } = declaration
  const runs = scenariosOf(declaration).map((scenario) => ({ scenario, ...doings(scenario) }))
  expect(inOrder(runs.flatMap((run) => run.beliefs))).toEqual(inOrder(beliefs))
  expect(inOrder(runs.flatMap(({ kinds }) => kinds))).toEqual([...messageKinds.keys()])
  for (const { scenario, kinds, answered } of runs) {
    const inUse = kindsInUse(declaration, scenario.params)
    for (const kind of kinds) expect(inUse).toContain(messageKinds[kind])
    if (answered) expect(declaration.canReply(scenario.params)).toBe(true)
  }
  const answering = runs.some(({ scenario }) => declaration.canReply(scenario.params))
  expect(answering).toBe(runs.some(({ answered }) => answered))
})

test.each(DECLARATIONS)(
  '$name has presets that differ from each other',
  ({ name: protocol, presets = [] }) => {
    const settings = presets.map(({ params }) => JSON.stringify(scenarioOf({ protocol, params }).params))
    expect(new Set(settings).size).toBe(presets.length)
  },
)

test.each([
  ['timestamps', 'tFailMs', 'tCleanupMs'],
  ['heartbeats', 'tFailMs', 'tCleanupMs'],
  ['swim', 'probeTimeoutMs', 'roundMs'],
])('in %s %s may be as long as %s, and no longer', (protocol, low, high) => {
  const read = (ms: number) => () => scenarioOf({ protocol, params: { [low]: ms, [high]: 900 } })
  expect(read(900)).not.toThrow()
  expect(read(901)).toThrow('out-of-order')
})
