import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createReplay } from '../../../src/session/incident/replay.ts'
import { MAX_NAME_LENGTH, shortenNames } from '../../../src/session/incident/short-names.ts'
import { createTimeAxis, QUIET_MS } from '../../../src/session/incident/time-axis.ts'
import { type Incident, isLoggedBelief } from '../../../src/sim/trace/incident.ts'
import { anyIncident, incidentOf, OUTAGE, START_MS } from '../../support/incidents.ts'

/** Reads the logs from their start, as a person would. */
function lastLogged({ events }: Incident, count: number, observer: number, member: number): string | null {
  let belief: string | null = null
  for (const { kind, subject } of events.slice(0, count).filter((event) => event.observer === observer)) {
    if (kind === 'stopped' && subject === observer) belief = null
    else if (subject === member && isLoggedBelief(kind)) belief = kind
  }
  return belief
}

describe('the frame', () => {
  test('holds what each running process last logged, however the cursor got there', async () => {
    const pairs = [0, 1, 2, 3].flatMap((observer) =>
      [0, 1, 2, 3].map((member) => [observer, member] as const),
    )
    await fc.assert(
      fc.property(anyIncident, fc.array(fc.nat(41), { maxLength: 6 }), (incident, counts) => {
        const replay = createReplay(incident)
        for (const count of counts) {
          replay.showEvent(count - 1)
          expect(pairs.map((pair) => replay.frame.belief(...pair))).toEqual(
            pairs.map((pair) => lastLogged(incident, count, ...pair)),
          )
        }
      }),
    )
  })

  test('has an actual state only while a log of the member itself gives one', () => {
    const replay = createReplay(
      incidentOf(
        ['a', 'b'],
        [
          [0, 0, 'dead', 1],
          [0, 0, 'stopped', 1],
          [20, 0, 'paused', null, { durationMs: 8000 }],
          [30, 0, 'stopped', null],
          [60, 0, 'live', 1],
        ],
      ),
    )
    const statesAt = (seconds: number) => {
      replay.seekTime(START_MS + seconds * 1000)
      return Object.fromEntries(replay.states)
    }
    const [paused, stopped] = [{ 0: 'paused' }, { 0: 'stopped' }]
    expect([11, 12, 20, 21, 30, 59, 60].map(statesAt)).toEqual([{}, paused, paused, {}, stopped, stopped, {}])
  })
})

describe('the time axis', () => {
  test('keeps the scale of short gaps, shortens long ones, and maps each event to its time and back', async () => {
    await fc.assert(
      fc.property(anyIncident, ({ events }) => {
        const axis = createTimeAxis(events)
        events.forEach(({ timeMs }, index) => {
          const position = axis.positions[index] as number
          expect([axis.timeAt(position), axis.positionAt(timeMs)]).toEqual([timeMs, position])
          const gapMs = timeMs - (events[index - 1]?.timeMs ?? timeMs)
          const length = position - (axis.positions[index - 1] ?? position)
          expect(axis.afterGaps.includes(index)).toBe(gapMs > QUIET_MS)
          expect(length).toBeCloseTo(gapMs > QUIET_MS ? 10_000 : gapMs)
        })
      }),
    )
  })
})

describe('the cursor', () => {
  test('opens at the first accusation, or at the first event if there is none', () => {
    const healthy = { ...OUTAGE, events: OUTAGE.events.filter(({ kind }) => kind === 'live') }
    expect([OUTAGE, healthy].map((each) => createReplay(each).current)).toEqual([
      OUTAGE.events[1],
      OUTAGE.events[0],
    ])
  })

  test('steps through events of the same time one by one', () => {
    const replay = createReplay(OUTAGE)
    replay.showEvent(0)
    const counts = [0, 1, 1, 1, 1, 1, -1, -9, -1].map((by) => {
      replay.step(by)
      return replay.store.get().count
    })
    expect(counts).toEqual([1, 2, 3, 4, 5, 5, 4, 0, 0])
  })

  test('steps back from between two events to the earlier', () => {
    const replay = createReplay(OUTAGE)
    replay.seekTime(START_MS + 12_000)
    replay.step(-1)
    expect([replay.current?.kind, replay.timeMs]).toEqual(['suspect', START_MS + 10_000])
  })

  test('plays a quiet day in seconds, stops at the end, and then plays from the start', () => {
    const replay = createReplay(OUTAGE)
    replay.showEvent(0)
    replay.play()
    for (let frame = 0; frame < 100; frame++) replay.draw(100)
    expect([replay.timeMs, replay.current?.kind]).toEqual([START_MS + 10_000, 'suspect'])
    for (let frame = 0; frame < 150; frame++) replay.draw(100)
    expect(replay.store.get()).toMatchObject({ count: 5, playing: false })
    replay.play()
    expect(replay.store.get()).toMatchObject({ count: 0, playing: true })
  })

  test('stays at its line and its member when a correction reorders both', () => {
    const first = createReplay(OUTAGE)
    first.showEvent(3)
    first.select(2)
    const early = { ...(OUTAGE.events[3] as Incident['events'][0]), timeMs: START_MS - 5000 }
    const events = [early, ...OUTAGE.events.filter((_, index) => index !== 3)]
    const second = createReplay({ ...OUTAGE, members: [...OUTAGE.members].reverse(), events }, first)
    expect([second.current, second.store.get().selected]).toEqual([early, 1])
  })
})

describe('short names', () => {
  test.each([
    [
      ['web-1', '10.0.0.1:7000'],
      ['web-1', '10.0.0.1:7000'],
    ],
    [['07c37dfeb235213a872192d90877d0cd55635b91'], ['07c37dfe…']],
    [
      ['akka://Shop@10.0.0.1:25520', 'akka.tcp://Shop@10.0.0.1:25521'],
      ['10.0.0.1:25520', '10.0.0.1:25521'],
    ],
    [['db-3.eu-west-1.compute.internal'], ['db-3']],
    [
      ['loki-distributed-ingester-0', 'loki-distributed-querier-7d9f8b6c5-x4k2p'],
      ['…ingester-0', '…querier…x4k2p'],
    ],
    [['a\u202eb'], ['a�b']],
  ])('of %j are %j', (names, labels) => {
    expect(shortenNames(names)).toEqual(labels)
  })

  test('show where two names differ in the middle', () => {
    const [east, west] = shortenNames(
      ['east', 'west'].map((side) => `production_cluster_${side}_database_primary`),
    )
    expect([east, west]).toEqual([expect.stringContaining('east'), expect.stringContaining('west')])
  })

  test('are always short and distinct', async () => {
    const part = fc.constantFrom('a', '0', '-', '.', ':1', 'akka://s@', 'abcdef0123456789', ' #1', ' #2', '…')
    const name = fc.array(part, { minLength: 1, maxLength: 6 }).map((parts) => parts.join(''))
    await fc.assert(
      fc.property(fc.array(name, { maxLength: 30, size: 'max' }), (names) => {
        const labels = shortenNames(names)
        expect(new Set(labels).size).toBe(names.length)
        expect(labels.filter(({ length }) => length > MAX_NAME_LENGTH)).toEqual([])
      }),
    )
  })
})
