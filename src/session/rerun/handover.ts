/**
 * An engine that begins as a preview, on one thread, and hands over to the real mesh of workers once that has
 * reached the same round with the same digest.
 */
import { digestHex } from '../../sim/core/records/digest.ts'
import type { Engine } from '../../sim/engine/engine.ts'
import { createCommandQueue } from '../commands/command-queue.ts'
import { BATCH_ROUNDS, type StartEngine } from '../recording/recording.ts'

/**
 * The mesh starts this long after the preview's first rounds or its last change. The picture is drawn by then, and a
 * slider in motion starts no workers.
 */
export const HANDOVER_DELAY_MS = 700

export function withHandover(startPreview: StartEngine, startMesh: StartEngine): StartEngine {
  return (first, listener) => {
    let scenario = first
    const preview = startPreview(scenario, listener)
    let current = preview
    let mesh: Follower | null = null
    let timer: ReturnType<typeof setTimeout> | undefined
    let isDisposed = false
    /** The digest after each round that the preview has settled. */
    const digests: string[] = []
    // The engines are exchanged between two calls, never during one.
    const enqueue = createCommandQueue()

    const isPreviewing = (): boolean => current === preview && !isDisposed
    const ensureMesh = (): Follower => {
      clearTimeout(timer)
      mesh ??= createFollower(
        startMesh(scenario, {
          // A crash in a round that has been shown already changes the digest, which `handOver` reports.
          crashed: (crash) => current !== preview && listener.crashed(crash),
          failed: (message) => listener.failed(message),
        }),
        digests,
      )
      return mesh
    }
    const handOver = async (): Promise<void> => {
      if (!isPreviewing()) return
      const { engine, catchUp } = ensureMesh()
      const isSame = await catchUp(false)
      current = engine
      preview.dispose()
      if (!isSame) listener.failed('the workers did not reproduce the preview')
    }
    const handOverInBackground = async (): Promise<void> => {
      // Starting workers would slow down the rounds that the picture is waiting for.
      const started = await enqueue(async () => (isPreviewing() ? ensureMesh() : null))
      if (started === null) return
      // Playback goes on meanwhile. It only has to wait once the mesh gets no closer.
      let gap = Number.POSITIVE_INFINITY
      while (mesh === started && started.roundsBehind() < gap) {
        gap = started.roundsBehind()
        await started.catchUp(true)
      }
      await enqueue(async () => mesh === started && handOver())
    }
    const cancelHandover = (): void => {
      clearTimeout(timer)
      timer = undefined
      mesh?.engine.dispose()
      mesh = null
    }

    return {
      advance: (round, inBackground) =>
        enqueue(async () => {
          const chunks = await current.advance(round, inBackground)
          if (isPreviewing()) {
            digests.push(...chunks.map(({ digest }) => digestHex(digest)))
            timer ??= setTimeout(handOverInBackground, HANDOVER_DELAY_MS)
          }
          return chunks
        }),
      fork: (next, tick) =>
        enqueue(async () => {
          if (current !== preview) return current.fork(next, tick)
          scenario = next
          cancelHandover()
          digests.length = await preview.fork(next, tick)
          return digests.length
        }),
      replay: (from, to) => enqueue(() => current.replay(from, to)),
      inspect: (round) => enqueue(() => current.inspect(round)),
      handOver: async () => (isPreviewing() ? enqueue(handOver) : undefined),
      dispose() {
        isDisposed = true
        cancelHandover()
        preview.dispose()
      },
    }
  }
}

/** An engine that repeats the rounds of another. */
interface Follower {
  readonly engine: Engine
  roundsBehind(): number
  /** Resolves to whether all rounds so far had the expected digests. */
  catchUp(inBackground: boolean): Promise<boolean>
}

/** `digests` grows as the other engine advances. */
function createFollower(engine: Engine, digests: readonly string[]): Follower {
  const enqueue = createCommandQueue()
  let rounds = 0
  let isSame = true
  return {
    engine,
    roundsBehind: () => digests.length - rounds,
    catchUp: (inBackground) =>
      enqueue(async () => {
        const target = digests.length
        while (rounds < target) {
          rounds = Math.min(target, rounds + BATCH_ROUNDS)
          const chunks = await engine.advance(rounds, inBackground)
          isSame &&= chunks.every(({ round, digest }) => digestHex(digest) === digests[round])
        }
        return isSame
      }),
  }
}
