import { afterEach, beforeEach, vi } from 'vitest'

/** A worker that does nothing by itself: what it is told is kept, and what it says the test says. */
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
  says(data: unknown, ports: readonly object[] = []): void {
    this.onmessage?.({ data, ports } as MessageEvent)
  }
}

/** Each test of a file starts dummies for workers; the answer finds the latest. */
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

/** Lets all go on that waits for nothing but promises. */
export const turn = (): Promise<void> => new Promise((done) => setImmediate(done))
