import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import type { Messages } from '../../../src/locales/index.ts'
import { zh } from '../../../src/locales/zh.ts'
import { timelineMarks } from '../../../src/model/event-marks.ts'
import { eventIcon, matchesFilter } from '../../../src/model/simulated/event-filter.ts'
import type { Run } from '../../../src/session/session.ts'
import { withTies } from '../../../src/sim/trace/queries/event-log.ts'
import { EventLog } from '../../../src/views/events/event-log.tsx'
import { incidentOf, OUTAGE } from '../../support/incidents.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, textsOf } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

async function runWithKill(tick: number, protocol = 'timestamps'): Promise<Run> {
  const actions = [{ at: 200, kind: 'kill', node: 3 }]
  const run = openLocalRun(scenarioOf({ protocol, nodes: 12, seed: 7, actions }))
  await drawAt(run, tick)
  return run
}

const sentences = (run: Run, t: Messages) =>
  textsOf(<EventLog run={run} />, t, /<span class="what">(.*?)<\/span>/g)

const TIME_BASE = { roundMs: 250, ticksPerRound: 10 }

test('the log says that it is empty until the cursor has passed an event', async () => {
  const run = await runWithKill(0)
  expect(markupOf(<EventLog run={run} />, en)).toContain(en.eventLog.none)
  await drawAt(run, 201)
  expect(markupOf(<EventLog run={run} />, en)).toContain('event-line')
  await drawAt(run, 0)
  expect(markupOf(<EventLog run={run} />, en)).toContain(en.eventLog.none)
})

test.each([
  ['swim', ['eye', 'check']],
  ['timestamps', ['check']],
])('under %s, only a detection by all gets a tick', async (protocol, icons) => {
  const { events } = await runWithKill(450, protocol)
  const byAll = events.filter(({ kind }) => kind === 'all-noticed' || kind === 'all-declared')
  expect(byAll.map(eventIcon)).toEqual(icons)
  expect(timelineMarks(byAll, en, TIME_BASE).map(({ icon }) => icon)).toEqual(icons)
})

test('only a long log has filters', async () => {
  const actions = [1, 2, 3, 4, 5, 6].map((node) => ({ at: 10 * node, kind: 'kill', node }))
  const run = openLocalRun(scenarioOf({ nodes: 12, actions }))
  await drawAt(run, 11)
  expect(markupOf(<EventLog run={run} />, en)).not.toContain('Filter events')
  await drawAt(run, 61)
  expect(markupOf(<EventLog run={run} />, en)).toContain('Filter events')
})

test('the newest lines come first, and the earlier and later ones are counted', async () => {
  const actions = Array.from({ length: 50 }, (_, at) => ({
    at: at + 1,
    kind: at % 2 ? 'restart' : 'kill',
    node: 1,
  }))
  const run = openLocalRun(scenarioOf({ nodes: 3, actions }))
  await drawAt(run, 51)
  expect(sentences(run, en)[0]).toBe('n1 restarted')
  await drawAt(run, 46)
  const count = (isCounted) => run.events.filter(({ tick }) => isCounted(tick)).length
  expect(sentences(run, en)).toHaveLength(40)
  expect(sentences(run, en).slice(0, 2)).toEqual(['n1 was killed', 'n1 restarted'])
  expect(textsOf(<EventLog run={run} />, en, /<button[^>]*"quiet.*?>(.*?)<\/button>/g)).toEqual([
    `${count((tick) => tick >= 46 && tick < 51)} later`,
    `${count((tick) => tick < 46) - 40} earlier`,
  ])
})

test('a node joins once, and restarts after that', async () => {
  const actions = [
    { at: 20, kind: 'join', node: 3, through: 0 },
    { at: 40, kind: 'restart', node: 3 },
  ]
  const run = openLocalRun(scenarioOf({ nodes: 4, actions }))
  await drawAt(run, 50)
  const starts = sentences(run, en).filter((text) => /joined|restarted/.test(text))
  expect(starts).toEqual(['n3 restarted', 'n3 joined'])
})

test('after a heal the log counts the entries that recovered, and does not call their nodes recovered', async () => {
  const actions = [{ at: 100, kind: 'partition', members: '0-5', forTicks: 300 }]
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 7, actions }))
  let line: RegExpExecArray | null = null
  for (let tick = 410; line === null && tick < 1500; tick += 10) {
    await drawAt(run, tick)
    line = /(\d+) entries for \d+ nodes went back to alive/.exec(sentences(run, en).join('\n'))
  }
  const recovered = run.events.filter(({ kind, tick }) => kind === 'recovered' && tick < run.frame.tick)
  expect(Number(line?.[1])).toBe(recovered.length)
})

describe('when all survivors time out in one tick', () => {
  test('the list names no first node', async () => {
    const run = await runWithKill(700)
    expect(sentences(run, en)).toEqual(
      expect.arrayContaining([
        '11 nodes mark n3 stale at the same moment',
        '11 nodes remove n3 at the same moment',
      ]),
    )
    expect(sentences(run, en).join()).not.toContain('first')
    expect(sentences(run, zh)).toContain('11 个节点同时将 n3 标记为过期')
  })

  test('nor does the timeline', async () => {
    const { trace, events } = await runWithKill(450)
    const texts = timelineMarks(withTies(trace, events), en, TIME_BASE).map(({ text }) => text)
    expect(texts).toContain('n3 presumed dead by the first 11')
    expect(texts.join()).not.toContain('notices')
  })

  test('the filter finds the event under each of them', async () => {
    const { trace, events } = await runWithKill(450)
    const ties = withTies(trace, events).filter(({ kind }) => kind === 'first-noticed')
    expect(ties.map((tie) => matchesFilter(tie, { categories: new Set(['noticed']), node: 9 }))).toEqual([
      true,
    ])
  })

  test('the events that scripts receive keep their keys', async () => {
    const { trace, events } = await runWithKill(450)
    withTies(trace, events)
    const first = events.find(({ kind }) => kind === 'first-noticed')
    expect(Object.keys(first ?? {})).toEqual(['kind', 'stages', 'tick', 'node', 'observer', 'to'])
  })

  test('the count is the same after a rewind', async () => {
    const run = await runWithKill(450)
    await drawAt(run, 0)
    await drawAt(run, 450)
    expect(sentences(run, en)).toContain('11 nodes mark n3 stale at the same moment')
  })
})

test('a node that is alone in being first is named', async () => {
  const run = await runWithKill(800, 'heartbeats')
  expect(sentences(run, en).join()).toMatch(/n\d+ is the first to mark n3 stale/)
})

describe('the log of an incident', () => {
  async function open(incident): Promise<Run> {
    const run = openLocalRun(scenarioOf({ nodes: 2 }))
    await run.openIncident(incident)
    return run
  }

  test('has one line per logged suspicion, even where a simulation would group them', async () => {
    const run = await open(
      incidentOf(
        ['a', 'b', 'c'],
        [
          [10, 0, 'suspect', 2],
          [10, 1, 'suspect', 2],
          [10, 0, 'suspect', 2],
          [11, 0, 'suspect', 1],
        ],
      ),
    )
    expect(sentences(run, en)).toEqual(['a suspects c', 'b suspects c', 'a suspects c', 'a suspects b'])
  })

  test('shows the source of the current event only, and dims the later ones', async () => {
    const run = await open(OUTAGE)
    const log = <EventLog run={run} />
    expect(textsOf(log, en, /<samp.*?>(.*?)<\/samp>/g)).toEqual(['line 2'])
    expect(markupOf(log, en).match(/event-line later/g)).toHaveLength(3)
  })

  test('lists only the events of the selected member', async () => {
    const run = await open(OUTAGE)
    run.replay?.select(1)
    expect(sentences(run, en)).toEqual(['b marks c dead'])
  })

  test('turns to the page of the cursor', async () => {
    const rows = Array.from({ length: 120 }, (_, second) => [second, 0, 'suspect', 1] as const)
    const run = await open(incidentOf(['a', 'b'], rows))
    run.replay?.showEvent(100)
    expect(sentences(run, en)).toHaveLength(20)
    expect(markupOf(<EventLog run={run} />, en)).toContain('101–120 of 120')
  })
})
