/**
 * Exports a range of rounds as an animation. A second run plays it frame by frame, so the user's run stays where
 * it is and no frame is dropped on a slow machine. The page draws the frames, and a worker encodes them.
 */
import type { Messages } from '../../../locales/index.ts'
import { readTracedCluster } from '../../../model/traced/cluster.ts'
import { startEncoder } from '../../../session/exports/animation/encoder.ts'
import { openSecondRun } from '../../../session/second-run.ts'
import type { Run } from '../../../session/session.ts'
import { readPalette } from '../../../ui/draw/palette.ts'
import { createOffscreenGraph } from '../../../views/graph/offscreen.ts'
import {
  ANIMATION_FORMATS,
  type AnimationFormat,
  type AnimationRange,
  END_SECONDS,
  framePositions,
  MAX_MEGABYTES,
} from './animation-plan.ts'
import { paintFrame } from './picture-export.ts'
import { FOOTER_HEIGHT } from './picture-layout.ts'

interface AnimationRequest extends AnimationRange {
  readonly format: AnimationFormat
  readonly t: Messages
  /** Stops the export and its workers. Its promise may then never settle. */
  readonly signal: AbortSignal
  /** Gets the share that is done, from 0 to 1. */
  onProgress(share: number): void
}

type AnimationFailure = 'unsupported' | 'tooLarge' | 'failed'

/** The graph is laid out for a small screen and then enlarged, so that its text can be read on a slide. */
const LAYOUT = { width: 1024, height: 576 - FOOTER_HEIGHT }

export async function exportAnimation(
  first: Run,
  request: AnimationRequest,
): Promise<Blob | AnimationFailure> {
  const { signal } = request
  const encoder = startEncoder(request.format)
  const second = openSecondRun(first, first.store.get().scenario)
  const dispose = (): void => {
    encoder.dispose()
    second.dispose()
  }
  signal.addEventListener('abort', dispose)
  const { caption } = first.viewState.get()
  try {
    return await encodeFrames(second.run, encoder, request, caption)
  } finally {
    signal.removeEventListener('abort', dispose)
    dispose()
  }
}

async function encodeFrames(
  run: Run,
  encoder: ReturnType<typeof startEncoder>,
  request: AnimationRequest,
  caption: string | null,
): Promise<Blob | AnimationFailure> {
  const { t, signal, fromTick, onProgress } = request
  const { mime, ...format } = ANIMATION_FORMATS[request.format]
  const { width, height, framesPerSecond } = format
  const isStarted = await encoder.call('start', format)
  if (!isStarted) return isStarted === null ? 'failed' : 'unsupported'

  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
  const palette = { ...readPalette(document.body), textScale: 1 }
  run.viewState.set({ view: 'graph', beside: null })
  await run.player.seek(fromTick)
  run.player.draw(0, false)
  run.player.playThrough()
  const roundsPerSecond = request.ticksPerSecond / run.trace.ticksPerRound
  const sceneNow = createOffscreenGraph(run, LAYOUT, t, 1000 / framesPerSecond, roundsPerSecond)
  const positions = framePositions(request, framesPerSecond)
  for (const [index, position] of positions.entries()) {
    if (!(await playTo(run, position, signal))) return 'failed'
    const scene = await sceneNow()
    paintFrame(canvas, t, {
      run,
      view: 'graph',
      scene,
      palette,
      size: LAYOUT,
      caption: caption ?? readTracedCluster(run, t).caption().text,
    })
    const frames = index === positions.length - 1 ? END_SECONDS * framesPerSecond : 1
    // Waiting for the worker also lets the page respond between frames.
    const bytes = await encoder.call('add', context.getImageData(0, 0, width, height).data, frames)
    if (bytes === null) return 'failed'
    if (bytes > MAX_MEGABYTES * 1e6) return 'tooLarge'
    onProgress((index + 1) / positions.length)
  }
  const file = await encoder.call('finish')
  return file === null ? 'failed' : new Blob([file], { type: mime })
}

/** One step of playback at a speed that covers any distance between two frames, and prefetches little. */
const STEP_MS = 100
const ROUNDS_PER_SECOND = 16

/** Plays on to a position, waiting for rounds to be computed. Returns false if the run stops before it. */
async function playTo(run: Run, position: number, signal: AbortSignal): Promise<boolean> {
  const { player } = run
  player.setSpeed(ROUNDS_PER_SECOND)
  player.await(position)
  while (!signal.aborted && run.store.get().status !== 'failed') {
    player.draw(STEP_MS, true)
    // A position at the end of the computed rounds would lack the messages that are sent there.
    if (run.shownTick >= position && run.trace.rounds * run.trace.ticksPerRound > position) return true
    if (player.storm && run.shownTick >= player.end) return run.shownTick >= position
    await new Promise((resolve) => setTimeout(resolve))
  }
  return false
}
