/** Checks that published links and files still open and give the same digests. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { mayDifferSince } from '../../src/migrations/corrections.ts'
import { withFixedTimeouts } from '../../src/migrations/default-timeouts.ts'
import { readStoredScenario } from '../../src/migrations/scenarios.ts'
import { parseRunFile } from '../../src/session/share/file.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { digestHex } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { IS_FULL, someOf } from '../support/cases.ts'
import { digestOf, play, scenarioOf, traceOf } from '../support/play.ts'
import { viewStateFrom } from '../support/view-state.ts'

/** How many of every ten are computed. A quick run computes one in twenty. */
const OF_TEN = IS_FULL ? 10 : 1

const published = (name: string) => JSON.parse(readFileSync(join(import.meta.dirname, name), 'utf8'))

interface Published {
  readonly scenario: unknown
  readonly rounds: number
  readonly digest: string
}

interface Link {
  readonly fragment: string
  readonly digest: string
  readonly tick: number
  readonly scenario: unknown
  /** The view state. */
  readonly looks: object
}

const digestAt = (scenario: Parameters<typeof play>[0], tick: number): string => {
  const rounds = Math.ceil(tick / Number(scenario.params.ticksPerRound))
  return digestHex(traceOf(scenario, play(scenario, rounds)).digestAt(tick))
}

/** By scenario number: the rule that has since changed to match the real systems, which changes the run. */
const CHANGED: ReadonlyMap<number, string> = new Map(
  Object.entries({
    'a node that was there before it joins is told to join by an operator': [129, 131, 162, 179],
    'who leaves says so': [112, 128, 146, 152, 178, 192, 196, 197],
    'a process that remembers has nothing in flight': [102, 117, 133, 199],
    'Pekko requests heartbeats and gossips who is unreachable': [166, 177],
    'chitchat gossips to a seed, in three messages': [108, 173, 195],
    'an incarnation has 32 bits': [136, 138],
    'a silence is measured by the monotonic clock': [103, 110, 123, 145, 154, 161, 165, 175, 184],
    'the central monitor expects calls from the initial members': [100, 124, 189],
  }).flatMap(([rule, numbers]) => numbers.map((number) => [number, rule])),
)

/** The same for edition 9, whose changes a stored run must announce. */
const CHANGED_IN_9 = Object.values({
  'a seed retry comes in addition to the gossip': [
    2, 7, 8, 10, 16, 18, 19, 23, 24, 28, 32, 34, 36, 41, 44, 46, 50, 54, 64, 65, 69, 70, 71, 72, 73, 74, 84,
    90, 95, 126, 149, 164, 176,
  ],
  'the ring accepts a verdict without the latest counter': [141, 170, 174],
}).flat()

describe('a published scenario', () => {
  // They were generated once and stored, so a new protocol, fault or parameter changes none of them.
  const scenarios: readonly Published[] = published('scenarios.json')
  const tens = Array.from({ length: 20 }, (_, ten) => ({ from: 10 * ten, until: 10 * ten + OF_TEN }))

  test('is one of 200', () => {
    expect(scenarios).toHaveLength(200)
  })

  test.each(someOf(tens, 10))(
    'keeps its digest unless a rule changed on purpose, for numbers from $from to before $until',
    ({ from, until }) => {
      for (const [i, { scenario, rounds, digest }] of scenarios.slice(from, until).entries()) {
        const read = readStoredScenario(scenario, LOCAL_REGISTRY, 8)
        const now = read.ok && digestOf(play(read.value, rounds))
        expect(now === digest, `number ${from + i}`).toBe(
          !CHANGED.has(from + i) && !CHANGED_IN_9.includes(from + i),
        )
      }
    },
  )

  test('says that it may differ if edition 9 has changed it', () => {
    const isSilent = (number: number) =>
      !mayDifferSince(8, scenarioOf(withFixedTimeouts(scenarios[number].scenario, 8)))
    expect(CHANGED_IN_9.filter(isSilent)).toEqual([])
  })
})

test.each([108, 173, 195])(
  'published scenario %i keeps its digest with the defaults of edition 5',
  (number) => {
    const { scenario, rounds, digest }: Published = published('scenarios.json')[number]
    const digestUnder = (rules: number) => {
      const read = readStoredScenario(scenario, LOCAL_REGISTRY, rules)
      return read.ok && digestOf(play(read.value, rounds))
    }
    expect([digestUnder(5) === digest, digestUnder(6) === digest]).toEqual([true, false])
  },
)

describe('a published link', () => {
  const links: readonly Link[] = published('links.json')

  test.each(links)('still opens its run at tick $tick', ({ fragment, digest, tick, scenario, looks }) => {
    const read = readFragment(fragment, LOCAL_REGISTRY)
    expect(read).toMatchObject({ ok: true, value: { scenario, tick, digest } })
    if (!read.ok) return
    expect(viewStateFrom(read.value.viewState)).toEqual(viewStateFrom(looks))
    // Four links report changed rules: a leave is now announced, detectors now ignore the wall clock, and two retry a
    // seed node.
    expect(digestAt(read.value.scenario, tick) === digest).toBe(![180, 230, 610, 51].includes(tick))
  })
})

test('a published file still opens, with its two branches and its digest', () => {
  const text = readFileSync(join(import.meta.dirname, 'file.json'), 'utf8')
  const read = parseRunFile(text, LOCAL_REGISTRY)
  expect(
    read.ok && read.value.branches.map(({ name, parent, seenTick }) => ({ name, parent, seenTick })),
  ).toEqual([
    { name: 'one death', parent: null, seenTick: 120 },
    { name: null, parent: 0, seenTick: 110 },
  ])
  if (!read.ok) return
  expect(read.value.branch).toBe(1)
  expect(viewStateFrom(read.value.viewState)).toMatchObject({
    view: 'matrix',
    beside: 'graph',
    muted: ['stale'],
  })
  expect(digestAt(read.value.scenario, 90)).toBe('d45541703727b113')
})

function digestOfLink(scenario: object, rules: number): string | false {
  const json = JSON.stringify({ scenario, rules })
  const read = readFragment(`#run=${Buffer.from(json).toString('base64url')}`, LOCAL_REGISTRY)
  return read.ok && digestOf(play(read.value.scenario, 80))
}

test.each([
  ['swim', { dialect: 'memberlist' }, '01d14785445c8929'],
  ['swim', { dialect: 'serf' }, '08cb93f7c1843526'],
  ['phi', { carrier: 'direct' }, '59d8e991caae6946'],
])('a link of edition 4 to %s with %j keeps its defaults, and so its digest', (protocol, params, digest) => {
  const actions = [
    { at: 100, kind: 'leave', node: 1 },
    { at: 900, kind: 'kill', node: 2 },
  ]
  expect(digestOfLink({ protocol, nodes: 5, params, actions }, 4)).toBe(digest)
  expect(digestOfLink({ protocol, nodes: 5, params, actions }, 5)).not.toBe(digest)
})

test.each([
  ['swim', { dialect: 'serf', gossipToDeadMs: 5000 }, '5ec9a9c022222ab1'],
  ['phi', { form: 'cassandra' }, '58004d1482169d4c'],
  ['phi', { form: 'chitchat', graceMs: 5000 }, 'd7460ef190f47d2f'],
  ['redis', {}, 'c2a2fc31108cbda3'],
])('a link of edition 5 to %s with %j keeps its defaults, and so its digest', (protocol, params, digest) => {
  const actions = [
    { at: 100, kind: 'leave', node: 1 },
    { at: 200, kind: 'kill', node: 2 },
    { at: 500, kind: 'remove', node: 2, by: 0 },
  ]
  expect(digestOfLink({ protocol, nodes: 5, params, actions }, 5)).toBe(digest)
  expect(digestOfLink({ protocol, nodes: 5, params, actions }, 6)).not.toBe(digest)
})
