import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { axisLabels } from '../../../src/model/logged/axis.ts'
import { accusationsOf, readLoggedCluster } from '../../../src/model/logged/cluster.ts'
import { lanesOf } from '../../../src/model/logged/lanes.ts'
import {
  describeEvent,
  describeLoggedCell,
  describeMember,
  drawnBelief,
  eventTime,
  wallClock,
} from '../../../src/model/logged/text.ts'
import { areSame } from '../../../src/session/equality.ts'
import { createReplay, type Replay } from '../../../src/session/incident/replay.ts'
import { DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { LOGGED_BELIEFS, LOGGED_SIGNALS } from '../../../src/sim/trace/incident.ts'
import { distance } from '../../../src/ui/draw/geometry.ts'
import { RING_REACH } from '../../../src/views/graph/layout/list-placement.ts'
import { graphScene, wholePicture } from '../../../src/views/graph/scene.ts'
import { slowTest } from '../../support/cases.ts'
import { drawCluster, textsOf, viewportOf } from '../../support/graph.ts'
import { anyIncident, incidentOf, OUTAGE } from '../../support/incidents.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const waitingRun = openLocalRun(scenarioOf({ nodes: 2 }))

function draw(replay: Replay, area = { width: 900, height: 600 }) {
  const cluster = readLoggedCluster(replay, en)
  const { input, scene } = drawCluster(waitingRun, cluster, { t: en, viewport: viewportOf({ area }) })
  return { ...input, scene: wholePicture(input, scene) }
}

function replayAt(index: number, incident = OUTAGE): Replay {
  const replay = createReplay(incident)
  replay.showEvent(index)
  return replay
}

describe('the graph', () => {
  test('draws no message, and no actual failure of a member that everyone holds dead', () => {
    const replay = replayAt(3)
    const { scene, positions } = draw(replay)
    expect(accusationsOf(replay).drawn).toMatchObject([0, 1].map((from) => ({ from, to: 2, kind: 'dead' })))
    expect(scene.filter(({ shape }) => shape === 'polygon' || shape === 'cross')).toEqual([])
    const ringOf = (member: number) =>
      scene
        .filter(({ x, y, r, fill }) => r && !fill && x === positions[member].x && y === positions[member].y)
        .map(({ ink }) => ink)
    expect(ringOf(2)).toContain('dead')
    expect(ringOf(3)).toEqual(['bodyEdge'])
    expect(textsOf(scene).sort()).toEqual(['?', '?', 'a', 'b', 'c', 'd'])
  })

  test('puts a member outside once the logs hold it dead, but not one that they never mention', () => {
    const { positions } = draw(replayAt(3))
    const nearest = (member) =>
      Math.min(
        ...positions
          .filter((_, other) => other !== member)
          .map((place) => distance(place, positions[member])),
      )
    expect(nearest(2)).toBeGreaterThan(1.2 * nearest(3))
  })

  test('reads another moment for other logs, and when a pause begins between two events', () => {
    const momentOf = (replay) => readLoggedCluster(replay, en).moment
    expect(areSame(momentOf(replayAt(3)), momentOf(replayAt(3)))).toBe(false)
    const [first] = OUTAGE.events
    const pause = {
      timeMs: first.timeMs + 9000,
      kind: 'paused',
      observer: 0,
      subject: null,
      durationMs: 5000,
    }
    const replay = replayAt(0, { ...OUTAGE, events: [first, pause] })
    const before = momentOf(replay)
    expect(areSame(momentOf(replay), before)).toBe(true)
    replay.seekTime(first.timeMs + 6000)
    expect(areSame(momentOf(replay), before)).toBe(false)
  })

  test('points at the subject of a warning while it is the current event', () => {
    const incident = incidentOf(
      ['a', 'b'],
      [
        [0, 0, 'tcp-only', 1],
        [1, 0, 'overloaded', null],
      ],
    )
    expect([0, 1].map((index) => accusationsOf(replayAt(index, incident)).drawn)).toEqual([
      [{ from: 0, to: 1, kind: 'signal', isCurrent: false }],
      [],
    ])
  })

  test('counts the logs that never mention a member in its ring, without asking each', () => {
    const names = Array.from({ length: 200 }, (_, member) => `m${member}`)
    const rows = [...names.keys()].map((from) => [0, from, 'live', (from + 1) % names.length] as const)
    const replay = replayAt(rows.length, incidentOf(names, rows))
    const staged = draw(replay)
    const belief = vi.spyOn(replay.frame, 'belief')
    const scene = graphScene({ ...staged, cluster: readLoggedCluster(replay, en) }).shapes
    const live = scene.flatMap((shape) =>
      shape.shape === 'arc' && shape.ink === 'bar' ? [shape.to - shape.from] : [],
    )
    expect(live).toEqual(names.map(() => 1 / 199))
    expect(belief.mock.calls.length).toBeLessThanOrEqual(2 * rows.length)
  })

  test('draws only the focus member’s accusations when there are too many', () => {
    const names = Array.from({ length: 12 }, (_, member) => `m${member}`)
    const rows = [...names.keys()].flatMap((from) =>
      [...names.keys()].map((to) => [0, from, 'suspect', to] as const),
    )
    const replay = replayAt(rows.length, incidentOf(names, rows))
    replay.select(4)
    const { drawn, isPartial } = accusationsOf(replay)
    expect([isPartial, drawn.length]).toEqual([true, 22])
    expect(readLoggedCluster(replay, en).caption()).toMatchObject({
      rule: 'few-arrows',
      text: en.replay.graph.fewArrows,
    })
    expect(readLoggedCluster(replayAt(3), en).caption()).toMatchObject({ rule: 'all-arrows', text: '' })
    expect(drawn.filter(({ from, to }) => from !== 4 && to !== 4)).toEqual([])
  })

  slowTest.each([
    [1000, 560],
    [390, 300],
  ])('keeps members inside %i by %i pixels and apart', (width, height) => {
    for (const count of [1, 2, 3, 6, 7, 16, 24, 25, 100, 1000]) {
      const { positions, radius } = draw(
        replayAt(
          0,
          incidentOf(
            Array.from({ length: count }, (_, member) => `host-${member}.example`),
            [[0, 0, 'started', 0]],
          ),
        ),
        { width, height },
      )
      const reach = RING_REACH * radius
      const margins = positions.map(({ x, y }) => Math.min(x, y, width - x, height - y))
      const gaps = positions
        .slice(1)
        .map(({ x, y }, at) => Math.hypot(x - (positions[at]?.x ?? 0), y - (positions[at]?.y ?? 0)))
      expect(radius, `${count}`).toBeGreaterThan(1)
      expect(Math.min(...margins), `${count}`).toBeGreaterThanOrEqual(reach)
      expect(Math.min(...gaps), `${count}`).toBeGreaterThanOrEqual(2 * reach)
    }
  })
})

test('a lane shows, after every event, the worst belief in the frame', async () => {
  await fc.assert(
    fc.property(anyIncident, (incident) => {
      const [replay, lanes] = [createReplay(incident), lanesOf(incident)]
      for (const index of incident.events.keys()) {
        replay.showEvent(index)
        const worst = lanes.map((_, member) => {
          const others = replay.frame.observers.filter((observer) => observer !== member)
          const held = others.map((observer) => drawnBelief(replay.frame.belief(observer, member)))
          return [DEAD, REMOVED, SUSPECT, LIVE].find((belief) => held.includes(belief)) ?? UNKNOWN
        })
        const shown = lanes.map(({ changes }) => changes.filter(({ event }) => event <= index).at(-1)?.belief)
        expect(shown.map((belief) => belief ?? UNKNOWN)).toEqual(worst)
      }
    }),
  )
})

test('each label of the axis gives the time at its place, and none overlap', async () => {
  await fc.assert(
    fc.property(anyIncident, fc.integer({ min: 200, max: 1200 }), (incident, width) => {
      const replay = createReplay(incident)
      const labels = axisLabels(replay, width)
      labels.forEach(({ x, text }, at) => {
        expect(text).toContain(wallClock(replay.axis.timeAt((x / width) * replay.axis.length)).time)
        expect(x - (labels[at - 1]?.x ?? -100)).toBeGreaterThan(80)
      })
    }),
  )
})

describe('words', () => {
  test('say what is not known', () => {
    const replay = replayAt(2)
    expect(describeMember(replay, 2, en)).toBe('c. Actual state: not known. In the other logs: dead in 1.')
    expect(describeLoggedCell(replay, 1, 2, en)).toBe('b about c: not known')
    expect(describeLoggedCell(replay, 0, 2, en)).toBe('a about c: dead, logged at 2025-03-04 09:00:14 UTC')
    const unzoned = replayAt(2, { ...OUTAGE, unzoned: true })
    expect(describeLoggedCell(unzoned, 0, 2, en)).toMatch(/09:00:14 \(as logged\)$/)
    expect(describeLoggedCell(unzoned, 0, 2, zh)).toMatch(/09:00:14 （日志时间）$/)
  })

  test('exist for every kind of event, whatever its line leaves out', () => {
    const replay = replayAt(0)
    for (const t of [en, zh])
      for (const kind of [...LOGGED_BELIEFS, ...LOGGED_SIGNALS])
        for (const subject of [null, 0, 1])
          expect(describeEvent(replay, { timeMs: 0, kind, observer: 0, subject }, t)).toMatch(
            /^a (?!.*(null|undefined))/,
          )
  })

  test('name the member from which a belief came', () => {
    const event = { timeMs: 0, kind: 'dead', observer: 0, subject: 2, accuser: 1 } as const
    expect(describeEvent(replayAt(0), event, en)).toBe('a marks c dead, as told by b')
  })

  test('give milliseconds only if the logs do', () => {
    const timesOf = (seconds: number) => {
      const replay = createReplay(
        incidentOf(
          ['a', 'b'],
          [
            [0, 0, 'live', 1],
            [seconds, 0, 'dead', 1],
          ],
        ),
      )
      return replay.incident.events.map((event) => eventTime(replay, event))
    }
    expect([timesOf(2), timesOf(2.5)]).toEqual([
      ['09:00:00', '09:00:02'],
      ['09:00:00.000', '09:00:02.500'],
    ])
  })

  test('do not give a year that the logs did not', () => {
    expect(wallClock(Date.UTC(2000, 3, 8, 14, 10, 1))).toMatchObject({ date: '04-08', exact: '14:10:01.000' })
  })
})

test('logs have no ages, so their second arrangement is by belief', () => {
  expect(draw(replayAt(0)).cluster.metric.name).toBe('belief')
})
