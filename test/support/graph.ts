/** Renders the graph without a page. */
import { en } from '../../src/locales/en.ts'
import { readCluster } from '../../src/model/read.ts'
import { NO_ZOOM } from '../../src/views/graph/layout/projection.ts'
import { graphScene } from '../../src/views/graph/scene.ts'
import { sceneInputOf } from '../../src/views/graph/scene-input.ts'
import { AT_ONCE, createStage } from '../../src/views/graph/stage.ts'

/** The room that the graph has, and its text size, on the screens that the page is made for. */
export const SCREENS = {
  laptop: { area: { width: 1057, height: 623 }, textScale: 1 },
  'small laptop': { area: { width: 1002, height: 491 }, textScale: 1 },
  presentation: { area: { width: 1900, height: 780 }, textScale: 2 },
  phone: { area: { width: 382, height: 372 }, textScale: 1 },
}

export function viewportOf(view = {}) {
  const { area, textScale, zoom = NO_ZOOM } = { ...SCREENS.laptop, ...view }
  return { size: area, plotArea: { x: 0, y: 0, ...area }, textScale, zoom }
}

/** Draws a cluster at rest. With a `stage` of its own, the caller keeps the layout's history. */
export function drawCluster(
  run,
  cluster,
  { t = en, stage = createStage(), viewport = viewportOf(), ...context } = {},
) {
  const staging = stage.step(cluster, run.viewState.get(), viewport, AT_ONCE)
  const input = sceneInputOf(run, cluster, staging, {
    t,
    compared: null,
    pointed: null,
    sideA: null,
    ...context,
  })
  return { input, scene: graphScene(input) }
}

/** Draws the current moment, once the layout has settled and the messages' contents have loaded. */
export async function drawGraph(run, view = {}, t = en, options = {}) {
  const kept = { t, stage: createStage(), viewport: viewportOf(view), ...options }
  for (let fetches = 0; fetches <= run.details.capacity; fetches++) {
    const { version } = run.details
    const picture = drawCluster(run, readCluster(run, t), kept)
    await run.details.idle()
    if (run.details.version === version) return picture
  }
  throw new Error('the graph keeps fetching details')
}

export const labelsOf = (shapes) => shapes.filter(({ shape }) => shape === 'label')
export const textsOf = (shapes) => labelsOf(shapes).map(({ text }) => text)

/** Returns the text that belongs to a node. A group without a label has only the node's name. */
export function labelsAt({ scene }, node) {
  const isOwn = ({ label, shapes }) =>
    label === null ? textsOf(shapes).includes(`n${node}`) : label.startsWith(`n${node}’`)
  return scene.groups.find((group) => group.kind === 'list' && isOwn(group))?.shapes ?? []
}

/** Returns the text of each group of shapes of these kinds, kind by kind. */
export const textsIn = ({ scene }, ...kinds) =>
  kinds
    .flatMap((wanted) => scene.groups.filter(({ kind }) => kind === wanted))
    .map(({ shapes }) => textsOf(shapes).join(' ').replaceAll('\u00a0', ' '))

/** Returns a room in which the run's graph has each level of detail that it can have. */
export function areasByLevel(run) {
  const areas = new Map()
  for (let height = 2400; height > 60; height /= 1.07) {
    const area = { width: 1.5 * height, height }
    const { level } = createStage().step(
      readCluster(run, en),
      { arrange: 'links' },
      viewportOf({ area }),
      AT_ONCE,
    )
    if (!areas.has(level)) areas.set(level, area)
  }
  return areas
}
