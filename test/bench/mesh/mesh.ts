/**
 * The baseline mesh that the engine is compared with. It has the same number of workers under a coordinator
 * and the same lazily opened channels. In each lock-step round, every node sends a list of the same length to
 * one random peer, which merges it by maximum. It has no protocol module, latency or trace.
 */
import coordinatorUrl from './coordinator.worker.ts?worker&url'
import nodeUrl from './node.worker.ts?worker&url'
import type { ToCoordinator } from './wire.ts'

export interface BareMesh {
  /** Resolves when all rounds before `round` have ended. */
  advance(round: number): Promise<void>
  dispose(): void
}

/** Starts the workers immediately. */
export function createBareMesh(nodes: number): BareMesh {
  const worker = new Worker(coordinatorUrl, { type: 'module' })
  const tell = (message: ToCoordinator): void => worker.postMessage(message)
  tell({ type: 'begin', nodes, nodeUrl: new URL(nodeUrl, location.href).href })
  return {
    advance: (round) =>
      new Promise((resolve) => {
        worker.onmessage = () => resolve()
        tell({ type: 'advance', round })
      }),
    dispose: () => worker.terminate(),
  }
}
