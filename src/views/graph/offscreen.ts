/** Builds the graph's scene for a run that is not on screen, at a size of the caller's choice. */
import type { Messages } from '../../locales/index.ts'
import type { ComparedRun } from '../../model/compared-run.ts'
import { readCluster } from '../../model/read.ts'
import type { Run } from '../../session/session.ts'
import type { Size } from '../../ui/draw/geometry.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { NO_ZOOM } from './layout/projection.ts'
import { publishMarks } from './marks.ts'
import { wholePicture } from './scene.ts'
import { sceneInputOf } from './scene-input.ts'
import { AT_ONCE, createStage } from './stage.ts'

/**
 * Returns a function that builds the scene at the run's drawn position. In the first scene the nodes are at rest.
 * Each later scene advances their animation by `frameMs`.
 */
export function createOffscreenGraph(
  run: Run,
  size: Size,
  t: Messages,
  frameMs: number,
  roundsPerSecond: number,
  compared: ComparedRun | null,
): () => Promise<Scene> {
  const viewport = { size, plotArea: { x: 0, y: 0, ...size }, textScale: 1, zoom: NO_ZOOM }
  const context = { t, compared, pointed: null, sideA: null, roundsPerSecond }
  const stage = createStage()
  let elapsedMs = AT_ONCE
  return async () => {
    // Reading the cluster starts fetching any missing message contents and timers. Wait for them and read
    // again, until a read fetches nothing new.
    for (let reads = 1; ; reads++) {
      const { version, capacity } = run.details
      const cluster = readCluster(run, t)
      if (cluster === null) return []
      const state = { ...run.viewState.get(), isRacing: compared !== null }
      const staging = stage.step(cluster, state, viewport, elapsedMs)
      const input = sceneInputOf(run, cluster, staging, context)
      const scene = wholePicture(input)
      publishMarks(run, input)
      if (elapsedMs !== AT_ONCE) elapsedMs = 0
      await run.details.idle()
      if (run.details.version !== version && reads <= capacity) continue
      elapsedMs = frameMs
      return scene
    }
  }
}
