import { afterEach, beforeEach, vi } from 'vitest'
import type { RpcRequest } from '../../src/sim/engine/workers/rpc.ts'

/** A fake worker that records the messages it receives and emits what the test tells it to. */
export class DummyWorker {
  readonly told: unknown[] = []
  isEnded = false
  onmessage: ((event: MessageEvent) => void) | null = null
  onerror: ((event: object) => void) | null = null
  throws: (message: string | undefined) => void = (message) => this.onerror?.({ message })
  postMessage(message: unknown): void {
    this.told.push(message)
  }
  terminate(): void {
    this.isEnded = true
  }
  onFatalError(hear: DummyWorker['throws']): void {
    this.throws = hear
  }
  /** The first argument of each RPC request so far. */
  get requests(): unknown[] {
    return this.told.map((request) => (request as RpcRequest).args[0])
  }
  /** Resolves the latest RPC request, and lets its caller continue. */
  async responds(value: unknown): Promise<void> {
    this.says({ type: 'result', id: (this.told.at(-1) as RpcRequest).id, value })
    await turn()
  }
  says(data: unknown, ports: readonly object[] = []): void {
    this.onmessage?.({ data, ports } as MessageEvent)
  }
}

/** Replaces workers with fakes in every test of a file. Returns a function that finds the latest one. */
export function withDummyWorkers(): () => DummyWorker {
  let latest: DummyWorker
  class Noted extends DummyWorker {
    constructor() {
      super()
      latest = this
    }
  }
  beforeEach(() => {
    vi.stubGlobal('Worker', Noted)
    vi.stubGlobal('location', { href: 'http://here/' })
    vi.stubGlobal('origin', 'http://here')
  })
  afterEach(() => {
    vi.unstubAllGlobals()
  })
  return () => latest
}

/** Flushes pending promises. */
export const turn = (): Promise<void> => new Promise((done) => setImmediate(done))
