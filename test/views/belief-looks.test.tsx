/** A belief looks the same in the matrix, the space–time diagram, the panel, the table and the timeline. */
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { BELIEF_LOOKS } from '../../src/model/belief-look.ts'
import { timelineMarks } from '../../src/model/event-marks.ts'
import { eventSign } from '../../src/model/simulated/event-filter.ts'
import { describedEvents } from '../../src/model/simulated/seen-events.ts'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import { centreOf, contains } from '../../src/ui/draw/geometry.ts'
import { cellStyle, styleShapes } from '../../src/views/matrix/cell-style.ts'
import { boxOf, FIRST_CELL, fittedLayout } from '../../src/views/matrix/geometry.ts'
import { matrixLegendItems } from '../../src/views/matrix/legend-items.ts'
import { pairPicture } from '../../src/views/matrix/scene.ts'
import { MemberList } from '../../src/views/panel/member-list.tsx'
import { spanShapes } from '../../src/views/space-time/spans.ts'
import { TableView } from '../../src/views/table/table-view.tsx'
import { readMatrix } from '../support/matrix.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { markupOf, textsOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'
import { drawSpaceTime, openStory, PHONE } from '../support/space-time.ts'

const DARK = BELIEF_LOOKS.verdict.fill
const ALARM = BELIEF_LOOKS['wrong verdict'].fill
const HEALTHY = { nodes: 5, seed: 7, params: { exchange: 'push-pull', tFailMs: 1500 } }
const KILL = { at: 60, kind: 'kill', node: 3 }
/** At tick 150, n0 is right that n3 is stale, and wrong that n4 is. */
const FAILING = { ...HEALTHY, actions: [KILL, { at: 60, kind: 'freeze', node: 4 }] }
const RUMOUR = { protocol: 'rumour', nodes: 8, params: { k: 1 } }

async function open(scenario, tick) {
  const run = openLocalRun(scenarioOf(scenario))
  await drawAt(run, tick)
  run.player.draw(10_000, false)
  return run
}

/** Returns the fills and the texts in a cell of the matrix. */
function cellOf(run, row, column, width = 1010) {
  const matrix = readMatrix(run)
  const dimensions = { rows: matrix.axes.rows.length, columns: matrix.axes.columns.length }
  const viewport = { width, height: 418, scale: 1, textScale: 1, coarse: false }
  const layout = fittedLayout(dimensions, viewport, FIRST_CELL)
  const { marks } = pairPicture({ ...matrix, layout, active: null, isFocused: false })
  const box = boxOf(layout.grid, { row, column })
  return {
    fills: marks.flatMap(
      (mark) => (mark.shape === 'rect' && contains(box, centreOf(mark)) && mark.fill) || [],
    ),
    texts: marks.flatMap((mark) => (mark.shape === 'label' && contains(box, mark) ? mark.text : [])),
  }
}

const labelsIn = (part) => textsOf(part, en, /class="belief-label" data-tone="(.*?)".*?>(.*?)<\/span>/g)

describe('the matrix', () => {
  test('writes a verdict on a dark label, and says in a word that one is wrong', async () => {
    const run = await open(FAILING, 150)
    expect(cellOf(run, 0, 3)).toEqual({ fills: [DARK], texts: [expect.any(String), 'stale'] })
    expect(cellOf(run, 0, 4)).toEqual({ fills: [ALARM], texts: [expect.any(String), 'wrongly stale'] })
  })

  test('has the sign where the word does not fit', async () => {
    const { fills, texts } = cellOf(await open(FAILING, 150), 0, 4, 390)
    expect(fills).toEqual([ALARM, 'paper'])
    expect(texts.at(-1)).toBe('stale')
  })

  test.each([STALE, DEAD, REMOVED])('fills the heat map’s cell of verdict %i solidly', (belief) => {
    const groundOf = (isWrong) => styleShapes(cellStyle(belief, 0.9, isWrong), 0, 0, 24)[0]
    expect(groundOf(false)).toMatchObject({ fill: DARK, opacity: 1, width: 22 })
    expect(groundOf(true)).toMatchObject({ fill: ALARM, opacity: 1, width: 22 })
  })

  test('explains only the marks that it shows, and still lets the others be hidden', async () => {
    const run = await open(FAILING, 50)
    const names = (isWanted) =>
      matrixLegendItems(run, en).flatMap((item) => (item && isWanted(item) ? item.name : []))
    expect(names(({ isInMenu }) => !isInMenu)).toEqual(['live'])
    expect(names(({ hides }) => hides)).toEqual(['live', 'stale', 'removed'])
    await drawAt(run, 150)
    expect(names(({ isInMenu }) => !isInMenu)).toEqual(['live', 'stale', 'wrong', 'down', 'state frozen'])
  })

  test('keeps a mark in the legend until the cursor stops', async () => {
    const run = await open(FAILING, 50)
    const seen = new Set(['killed'])
    const names = () => matrixLegendItems(run, en, seen).map(({ name }) => name)
    void run.player.play()
    await expect.poll(() => run.player.store.get().playing).toBe(true)
    expect(names()).toContain('down')
    await run.player.pause()
    await drawAt(run, 50)
    expect(names()).not.toContain('down')
  })
})

describe('the space–time diagram', () => {
  test('tells the beliefs apart by their strokes, without colour', () => {
    const forms = [LIVE, SUSPECT, STALE, DEAD, REMOVED].map((belief) =>
      JSON.stringify(spanShapes(belief, []).map(({ width, dash }) => [width, dash])),
    )
    expect(new Set(forms).size).toBe(5)
  })

  test.each([
    [3, 'n3 stale', DARK],
    [4, 'n4 wrongly stale', ALARM],
  ])('labels the verdict on n%i “%s”, in the colour of its line', async (member, text, ink) => {
    const { scene, labels } = drawSpaceTime(await openStory(FAILING, 150, member, null))
    const label = labels.find((each) => each.text === text)
    expect(scene.findLast((mark) => mark.shape === 'rect' && contains(mark, label)).fill).toBe(ink)
    const thick = scene.filter(({ shape, width }) => shape === 'strokes' && width === 7)
    expect(new Set(thick.map((stroke) => stroke.ink))).toEqual(new Set([ink]))
  })

  test('does not call a verdict wrong when its member restarts', async () => {
    const actions = [KILL, { at: 150, kind: 'restart', node: 3 }]
    const { window, texts } = drawSpaceTime(await openStory({ ...HEALTHY, actions }, 170, 3, null))
    expect(window.lanes.flatMap(({ spans }) => spans.filter(({ isWrong }) => isWrong))).toEqual([])
    expect(texts.join(' ')).not.toContain('wrong')
  })

  test('gives a wrong verdict the sign where no label says so', async () => {
    // The verdicts come too fast for each to have a label.
    const run = await openStory({ ...HEALTHY, nodes: 8, params: { tFailMs: 750 } }, 170, 3, null)
    const { scene, texts } = drawSpaceTime(run, { size: PHONE })
    expect(scene).toContainEqual(
      expect.objectContaining({ shape: 'rect', fill: ALARM, width: 11, height: 11 }),
    )
    expect(texts.join(' ')).toContain('!: wrong.')
  })

  test('explains the cross only while a lost message is in view', async () => {
    const keyAt = async (tick) => drawSpaceTime(await openStory(FAILING, tick, 3, null)).texts.join(' ')
    expect(await keyAt(50)).toContain('Purple arrows: news of n3. Other messages')
    expect(await keyAt(150)).toContain('×: lost.')
  })
})

test('the panel and the table have the same labels', async () => {
  const run = await open(FAILING, 150)
  expect(labelsIn(<MemberList run={run} observer={0} />)).toEqual([
    'verdict = stale',
    'wrong verdict = wrongly stale',
  ])
  expect(labelsIn(<TableView run={run} />)).toEqual(['verdict = 3', 'wrong verdict = 3'])
})

test.each([
  ['timestamps', 'verdict', 'stale'],
  ['swim', 'suspicion', 'suspect'],
])('with %s, the first to notice a failure is marked as a %s', async (protocol, look, belief) => {
  const run = await open({ protocol, nodes: 5, actions: [{ ...KILL, at: 200 }] }, 600)
  const marks = timelineMarks(describedEvents(run, run.events), en, run.schedule.timeBase)
  const first = marks.find(({ event }) => event.kind === 'first-noticed')
  expect(first.look).toBe(look)
  expect(eventSign(first.event)).toEqual({ belief })
})

test('a node that has stopped spreading a rumour gets no verdict’s label', async () => {
  const run = await open(RUMOUR, 200)
  const node = run.frame.up.findIndex(
    (_, each) => each > 0 && readMatrix(run).cluster.lists.row(each, 0).belief === REMOVED,
  )
  expect(cellOf(run, node, 0).texts).toContain(en.lists.phases[2])
  expect(cellOf(run, node, 0).fills).not.toContain(DARK)
  expect(markupOf(<MemberList run={run} observer={node} />, en)).not.toContain('belief-label')
})
