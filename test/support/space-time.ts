import { en } from '../../src/locales/en.ts'
import type { Scope } from '../../src/model/history.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { tracedHistory } from '../../src/model/traced/history.ts'
import type { Run } from '../../src/session/session.ts'
import type { StoryOptions } from '../../src/session/view-state.ts'
import { annotations } from '../../src/views/space-time/annotations.ts'
import { readDiagram, readLanes } from '../../src/views/space-time/diagram.ts'
import { diagramLayout } from '../../src/views/space-time/layout.ts'
import { cursorLayer, staticLayer } from '../../src/views/space-time/scene.ts'
import { drawAt, openLocalRun } from './open-run.ts'
import { scenarioOf } from './play.ts'

/** About the room that the diagram has at 1366×650 and at 390×664. */
export const LAPTOP = { width: 980, height: 440 }
export const PHONE = { width: 374, height: 345 }

/** Draws the space–time diagram at the cursor, in its default range. */
export function drawSpaceTime(
  run: Run,
  { size = LAPTOP, scope = 'member' as Scope, t = en, textScale = 1 } = {},
) {
  run.player.draw(0, false)
  const history = tracedHistory(run, t, run, null, scope)
  const cluster = readTracedCluster(run, t)
  const lanes = readLanes(history, cluster, { size, textScale, scroll: 0, allLanes: false })
  const diagram = readDiagram(
    history,
    cluster,
    diagramLayout(lanes, history.following(size.width / textScale)),
  )
  const scene = [...staticLayer(diagram), ...cursorLayer(diagram), ...annotations(diagram)]
  const labels = scene.filter((shape) => shape.shape === 'label')
  return { ...diagram, cluster, scene, labels, texts: labels.map(({ text }) => text) }
}

/** Opens a run on a member's story, and waits for the timer that the picture fetches. */
export async function openStory(scenario: object, tick: number, focus: number, story: StoryOptions | null) {
  const run = openLocalRun(scenarioOf({ ...scenario }))
  await drawAt(run, tick)
  run.viewState.load({ focus, story })
  await run.details.idle()
  drawSpaceTime(run)
  await run.details.idle()
  return run
}
