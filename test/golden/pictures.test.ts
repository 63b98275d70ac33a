/**
 * Golden pictures of seven scenarios, as text. The graph and the matrix depend only on the run and the cursor, not on how
 * the cursor got there.
 */
import { describe, expect, test } from 'vitest'
import type { Run } from '../../src/session/session.ts'
import { selectPair, setLegendItemHidden } from '../../src/session/view-state.ts'
import { sceneSvg } from '../../src/ui/draw/svg.ts'
import { wholePicture } from '../../src/views/graph/scene.ts'
import { positionOf } from '../../src/views/matrix/axes.ts'
import { FIRST_CELL, fittedLayout } from '../../src/views/matrix/geometry.ts'
import { matrixScene } from '../../src/views/matrix/picture.ts'
import { pairPicture } from '../../src/views/matrix/scene.ts'
import { slowTest } from '../support/cases.ts'
import { drawGraph } from '../support/graph.ts'
import { lightPalette } from '../support/light-palette.ts'
import { readMatrix } from '../support/matrix.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { expectGolden } from './golden-file.ts'

const size = { width: 900, height: 560 }
const palette = lightPalette()

interface Picture {
  readonly name: string
  readonly scenario: object
  readonly tick: number
  /** Applies the user's selections. */
  choose?(run: Run): void
}

const pictures: readonly Picture[] = [
  { name: 'start', scenario: { nodes: 12, seed: 7 }, tick: 34 },
  { name: 'tables', scenario: { nodes: 4, seed: 7 }, tick: 35 },
  {
    name: 'death',
    scenario: { nodes: 12, seed: 7, actions: [{ at: 160, kind: 'kill', node: 3 }] },
    tick: 351,
    choose: (run) => selectPair(run.viewState, { observer: 5, subject: 3 }),
  },
  {
    name: 'partition',
    scenario: {
      nodes: 12,
      seed: 7,
      actions: [
        { at: 160, kind: 'partition', members: '0-3,9' },
        { at: 200, kind: 'freeze', node: 6 },
      ],
    },
    tick: 404,
  },
  {
    name: 'suspicion',
    scenario: {
      protocol: 'swim',
      nodes: 12,
      seed: 7,
      actions: [
        { at: 60, kind: 'kill', node: 3 },
        { at: 250, kind: 'kill', node: 8 },
      ],
    },
    tick: 306,
  },
  {
    name: 'eyes',
    scenario: { nodes: 12, seed: 7, params: { tFailMs: 2000 }, actions: [{ at: 60, kind: 'kill', node: 3 }] },
    tick: 135,
    choose: (run) => run.viewState.set({ observer: 4 }),
  },
  {
    name: 'followed',
    scenario: { protocol: 'heartbeats', nodes: 24, seed: 3, actions: [{ at: 100, kind: 'crash', node: 20 }] },
    tick: 166,
    choose(run) {
      run.viewState.dispatch({ type: 'follow', update: { member: 2, stamp: 15 } })
      setLegendItemHidden(run.viewState, 'stale', true)
    },
  },
]

/**
 * Renders the graph at the drawn moment. Node positions depend on history, so the layout is settled afresh.
 */
async function graphOf(run: Run): Promise<string> {
  const { input } = await drawGraph(run, { area: size })
  return sceneSvg(wholePicture(input), palette, size)
}

function matrixOf(run: Run): string {
  const { nodes } = run.trace
  const matrix = readMatrix(run, 'side')
  const active = positionOf(matrix.axes, { observer: 1, subject: 2 })
  const layout = fittedLayout(
    { rows: nodes, columns: matrix.axes.columns.length },
    { ...size, scale: 1, textScale: 1, coarse: nodes > 12 },
    active ?? FIRST_CELL,
    true,
  )
  return sceneSvg(matrixScene(pairPicture({ ...matrix, layout, active, isFocused: true })), palette, size)
}

describe.each(pictures)('the picture of $name', ({ name, scenario, tick, choose }) => {
  const open = async (): Promise<Run> => {
    const run = openLocalRun(scenarioOf(scenario))
    await drawAt(run, tick)
    choose?.(run)
    return run
  }

  test.each([
    ['graph', graphOf],
    ['matrix', matrixOf],
  ] as const)('in the %s matches its golden file', async (view, draw) => {
    expectGolden(`${view}-${name}`, await draw(await open()))
  })

  slowTest('is identical however the cursor got there', async () => {
    const run = await open()
    const first = [await graphOf(run), matrixOf(run)]
    for (const away of [tick + 137, 0, tick - 15]) {
      await drawAt(run, Math.max(0, away))
      await drawAt(run, tick)
      expect([await graphOf(run), matrixOf(run)]).toEqual(first)
    }
    const other = await open()
    expect([await graphOf(other), matrixOf(other)]).toEqual(first)
  })
})
