/**
 * Exports a range of rounds as an animation. A copy of each run plays it frame by frame, so the user's run stays where
 * it is and no frame is dropped on a slow machine. The page draws the frames, and a worker encodes them.
 */
import type { Messages } from '../../../locales/index.ts'
import { comparisonManagerOf } from '../../../model/race/comparison-manager.ts'
import { createComparedRun } from '../../../model/race/divergence.ts'
import { describePairing } from '../../../model/race/pairing.ts'
import { readCluster } from '../../../model/read.ts'
import { type Comparison, msPerTick } from '../../../session/comparison/comparison.ts'
import { openComparisonRun } from '../../../session/comparison/comparison-run.ts'
import { startEncoder } from '../../../session/exports/animation/encoder.ts'
import { openSecondRun } from '../../../session/second-run.ts'
import type { Run } from '../../../session/session.ts'
import type { Size } from '../../../ui/draw/geometry.ts'
import { readPalette } from '../../../ui/draw/palette.ts'
import type { Scene } from '../../../ui/draw/shape.ts'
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
import { footerHeight, layOutPicture, MARGIN, type Panel } from './picture-layout.ts'
import { type PictureText, readPictureText, readRaceText } from './picture-text.ts'

interface AnimationRequest extends AnimationRange {
  readonly format: AnimationFormat
  readonly t: Messages
  /** Stops the export and its workers. Its promise may then never settle. */
  readonly signal: AbortSignal
  /** Gets the share that is done, from 0 to 1. */
  onProgress(share: number): void
}

type AnimationFailure = 'unsupported' | 'tooLarge' | 'failed'

/** A frame is laid out for a small screen and then enlarged, so that its text can be read on a slide. */
const SINGLE_FRAME = { width: 1024, height: 576, footerLines: 3 }
const RACE_FRAME = { width: 1280, height: 720, footerLines: 10 }

/** The runs that are played for the animation. */
interface Copies {
  readonly run: Run
  /** Null unless the stage shows a comparison. */
  readonly compared: { readonly run: Run; readonly comparison: Comparison } | null
}

export async function exportAnimation(
  first: Run,
  request: AnimationRequest,
): Promise<Blob | AnimationFailure> {
  const { signal } = request
  const encoder = startEncoder(request.format)
  const { comparison, otherRun, isChoosing } = comparisonManagerOf(first).store.get()
  const { run, dispose: closeRun } = openSecondRun(first, first.store.get().scenario)
  run.viewState.set({ view: 'graph', beside: null })
  const other = otherRun && !isChoosing ? openComparisonRun(run, otherRun.store.get().wantedScenario) : null
  const dispose = (): void => {
    encoder.dispose()
    other?.end()
    closeRun()
  }
  signal.addEventListener('abort', dispose)
  try {
    const compared = other && comparison && { run: other.run, comparison }
    return await encodeFrames({ run, compared }, encoder, request)
  } finally {
    signal.removeEventListener('abort', dispose)
    dispose()
  }
}

async function encodeFrames(
  copies: Copies,
  encoder: ReturnType<typeof startEncoder>,
  request: AnimationRequest,
): Promise<Blob | AnimationFailure> {
  const { signal, fromTick, onProgress } = request
  const { mime, ...format } = ANIMATION_FORMATS[request.format]
  const { width, height, framesPerSecond } = format
  const isStarted = await encoder.call('start', format)
  if (!isStarted) return isStarted === null ? 'failed' : 'unsupported'

  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
  const runs = runsOf(copies)
  for (const run of runs) {
    await run.player.seek(fromTick * tickRatio(copies.run, run))
    run.player.draw(0, false)
    run.player.playThrough()
  }
  const paint = createFramePainter(canvas, copies, request)
  const positions = framePositions(request, framesPerSecond)
  for (const [index, position] of positions.entries()) {
    for (const run of runs)
      if (!(await playTo(run, position * tickRatio(copies.run, run), signal))) return 'failed'
    await paint()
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

function runsOf({ run, compared }: Copies): Run[] {
  return compared ? [run, compared.run] : [run]
}

/** Returns how many ticks of `other` pass in one tick of `run`. */
function tickRatio(run: Run, other: Run): number {
  return msPerTick(run.store.get().scenario) / msPerTick(other.store.get().scenario)
}

/** Returns a function that paints the runs at their drawn positions, side by side. */
function createFramePainter(
  canvas: HTMLCanvasElement,
  copies: Copies,
  { t, format, ticksPerSecond }: AnimationRequest,
): () => Promise<void> {
  const { run, compared } = copies
  const runs = runsOf(copies)
  const frame = compared ? RACE_FRAME : SINGLE_FRAME
  const palette = { ...readPalette(document.body), textScale: 1 }
  const names = compared && describePairing(run, compared.comparison, t)?.fullNames
  const readText = (): PictureText =>
    readPictureText(run, compared && readRaceText([run, compared.run], compared.comparison, t), t)
  const panelsOf = (size: Size, scenes: readonly Scene[]) =>
    runs.map((one, side): Panel => {
      const heading = side === 0 ? names?.here : names?.there
      const caption = readCluster(one, t)?.caption().text
      return { run: one, view: 'graph', scene: scenes[side] ?? [], palette, size, heading, caption }
    }) as [Panel, ...Panel[]]

  // The scenes get the room that the headings and the footer leave.
  const width = (frame.width - (runs.length - 1) * MARGIN) / runs.length
  const top = layOutPicture(panelsOf({ width, height: 0 }, []), readText(), t).panels[0]?.y ?? 0
  const size = { width, height: frame.height - top - footerHeight(frame.footerLines) }
  const frameMs = 1000 / ANIMATION_FORMATS[format].framesPerSecond
  const graphs = runs.map((one, side) => {
    const roundsPerSecond = (ticksPerSecond * tickRatio(run, one)) / one.trace.ticksPerRound
    const other = runs[1 - side]
    return createOffscreenGraph(
      one,
      size,
      t,
      frameMs,
      roundsPerSecond,
      other ? createComparedRun(one, other) : null,
    )
  })
  return async () => {
    const scenes = await Promise.all(graphs.map((sceneNow) => sceneNow()))
    paintFrame(canvas, panelsOf(size, scenes), readText(), frame.height, t)
  }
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
