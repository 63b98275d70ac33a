/**
 * Runs the real coordinator and shard code on this thread, with every message cloned and delivered asynchronously. Each
 * channel keeps its order; the caller may choose which channel delivers next.
 */
import { vi } from 'vitest'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { runCoordinator } from '../../src/sim/engine/workers/coordinator/coordinator-thread.ts'
import { withScriptCompiler } from '../../src/sim/engine/workers/script-compiler.ts'
import { runShard } from '../../src/sim/engine/workers/shard/shard-thread.ts'

export interface LocalWorker {
  readonly name: string
  onerror: ((event: { message: string; preventDefault(): void }) => void) | null
}

/** The part of a message event that the threads use. */
interface Heard {
  readonly data: unknown
  readonly ports: readonly object[]
}

type Hear = (event: Heard) => void

/** Stubs the page's events. Returns a function that leaves the page, which shuts down what it owns. */
export function stubPage(): () => void {
  const page = new EventTarget()
  for (const name of ['addEventListener', 'removeEventListener'] as const)
    vi.stubGlobal(name, page[name].bind(page))
  return () => void page.dispatchEvent(new Event('pagehide'))
}

/** Runs the workers until all are terminated. `pick` chooses the next channel; the default is round-robin. */
export function stubWorkers(pick: (count: number) => number = () => 0): {
  readonly workers: readonly LocalWorker[]
  end(): void
} {
  const workers: LocalWorker[] = []
  /** The ports with pending messages. */
  let waiting: Port[] = []
  let isPumping = false

  const pump = (): void => {
    isPumping = waiting.length > 0
    if (!isPumping) return
    waiting.splice(pick(waiting.length), 1)[0]?.hear()
    // Let pending promises settle first.
    setImmediate(pump)
  }

  /** Buffers messages until a listener is attached. */
  class Port {
    other: Port = this
    private listener: Hear | null = null
    private readonly underWay: Heard[] = []
    get onmessage(): Hear | null {
      return this.listener
    }
    set onmessage(listener) {
      this.listener = listener
      this.wait()
    }
    postMessage(message: unknown, transfer: readonly (Port | ArrayBuffer)[] = []): void {
      const ports = transfer.filter((one) => one instanceof Port)
      const data = structuredClone(message, { transfer: transfer.filter((one) => !(one instanceof Port)) })
      this.other.underWay.push({ data, ports })
      this.other.wait()
    }
    hear(): void {
      const event = this.underWay.shift()
      this.wait()
      if (event) this.listener?.(event)
    }
    close(): void {
      for (const { underWay } of [this, this.other]) underWay.length = 0
      for (const port of [this, this.other]) port.onmessage = null
    }
    private wait(): void {
      if (this.underWay.length === 0 || this.listener === null || waiting.includes(this)) return
      waiting.push(this)
      if (!isPumping) setImmediate(pump)
      isPumping = true
    }
  }

  class Channel {
    readonly port1 = new Port()
    readonly port2 = new Port()
    constructor() {
      this.port1.other = this.port2
      this.port2.other = this.port1
    }
  }

  class Stub implements LocalWorker {
    onmessage: Hear | null = null
    onerror: LocalWorker['onerror'] = null
    readonly name: string
    private readonly here: Port
    constructor(_url: string, { name }: { name: string }) {
      this.name = name
      workers.push(this)
      const { port1: here, port2: there } = new Channel()
      this.here = here
      here.onmessage = (event) => this.onmessage?.(event)
      const thread = { onmessage: null as Hear | null, postMessage: there.postMessage.bind(there) }
      there.onmessage = (event) => {
        try {
          thread.onmessage?.(event)
        } catch (error) {
          this.onerror?.({ message: String(error), preventDefault: () => undefined })
        }
      }
      if (name === 'coordinator') runCoordinator(thread as never)
      else
        runShard(thread as never, (scenario) =>
          scenario.code ? withScriptCompiler(scenario, WORKER_REGISTRY) : WORKER_REGISTRY,
        )
    }
    postMessage(message: unknown, transfer: readonly (Port | ArrayBuffer)[] = []): void {
      this.here.postMessage(message, transfer)
    }
    terminate(): void {
      this.here.close()
    }
  }

  vi.stubGlobal('Worker', Stub)
  vi.stubGlobal('MessageChannel', Channel)
  vi.stubGlobal('location', { href: 'http://here/' })
  vi.stubGlobal('origin', 'http://here')
  const leave = stubPage()
  return {
    workers,
    end() {
      leave()
      vi.unstubAllGlobals()
      waiting = []
    },
  }
}
