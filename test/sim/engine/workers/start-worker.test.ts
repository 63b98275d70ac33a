/** The page's auxiliary workers: where their scripts come from, and what callers see when one is lost. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { SampleRequest } from '../../../../src/sim/engine/workers/large-cluster/cluster-thread.ts'
import { startClusterWorkers } from '../../../../src/sim/engine/workers/large-cluster/start-cluster.ts'
import { absoluteScript, startWorker, trustedUrl } from '../../../../src/sim/engine/workers/start-worker.ts'
import { startTrials } from '../../../../src/sim/engine/workers/trials.ts'
import { scenarioOf } from '../../../support/play.ts'

/** A stub worker that responds on demand. */
class Silent {
  static all: Silent[] = []
  readonly heard: unknown[] = []
  isEnded = false
  onmessage: (event: { data: unknown }) => void = () => undefined
  onerror: (event: { preventDefault(): void }) => void = () => undefined
  readonly url: string
  readonly options: object
  constructor(url: string, options: object) {
    this.url = url
    this.options = options
    Silent.all.push(this)
  }
  postMessage(message: unknown): void {
    this.heard.push(message)
  }
  terminate(): void {
    this.isEnded = true
  }
}

const started = (): Silent => Silent.all.at(-1) as Silent

beforeEach(() => {
  Silent.all = []
  vi.stubGlobal('Worker', Silent)
  vi.stubGlobal('location', { href: 'https://here.test/page/' })
  vi.stubGlobal('origin', 'https://here.test')
})
afterEach(() => void vi.unstubAllGlobals())

describe('a worker', () => {
  test('runs a named module of its own origin, and no foreign script', () => {
    startWorker('assets/a.js', 'trials')
    expect(started()).toMatchObject({
      url: 'https://here.test/page/assets/a.js',
      options: { type: 'module', name: 'trials' },
    })
    expect(() => trustedUrl('https://there.test/a.js')).toThrow('its own page')
    expect(() => trustedUrl('data:text/javascript,1')).toThrow('its own page')
    vi.stubGlobal('origin', 'null')
    expect(() => trustedUrl('data:text/javascript,1'), 'in a page that is a file').toThrow('its own page')
    expect(trustedUrl('file:///a.js')).toBe('file:///a.js')
  })

  test('can be given its script as a blob, usable from any thread', () => {
    const script = new Blob(['1'])
    expect([absoluteScript(script), absoluteScript('a.js')]).toEqual([script, 'https://here.test/page/a.js'])
  })
})

test('a trial resolves to no rounds when its worker is lost', async () => {
  const trials = startTrials()
  const trial = { scenario: scenarioOf({}), rounds: 3 } as Parameters<typeof trials.run>[0]
  const told = trials.run(trial)
  started().onmessage({ data: { type: 'result', id: 0, value: ['rounds'] } })
  expect([await told, started().heard]).toEqual([['rounds'], [{ id: 0, method: 'run', args: [trial] }]])
  const none = trials.run(trial)
  started().onerror({ preventDefault: () => undefined })
  expect(await none).toEqual([])
  trials.dispose()
  expect(started().isEnded).toBe(true)
})

test('a large cluster reports its lost worker without raising a page error', async () => {
  const crowd = startClusterWorkers()
  const order: SampleRequest = { scenario: scenarioOf({}), rounds: 3, member: 1, close: null, block: null }
  const told = crowd.run(order)
  started().onmessage({ data: { round: 3 } })
  expect([await told, started().heard]).toEqual([{ round: 3 }, [order]])
  const gossipMode = { exchange: 'push', fanout: 1 } as const
  const reckoned = crowd.computeTheory(9, gossipMode)
  expect(started().heard.at(-1)).toEqual({ nodes: 9, gossipMode })
  const preventDefault = vi.fn()
  started().onerror({ preventDefault })
  expect(await reckoned).toBe(null)
  expect(preventDefault).toHaveBeenCalledOnce()
  crowd.dispose()
  expect(started().isEnded).toBe(true)
})

test('a shard lost between two requests ends the others and is reported on the next', async () => {
  const crowd = startClusterWorkers(3)
  for (const lost of [1, 2]) Silent.all[lost]?.onerror({ preventDefault: () => undefined })
  expect(Silent.all.map(({ isEnded }) => isEnded)).toEqual([true, true, true])
  const order: SampleRequest = { scenario: scenarioOf({}), rounds: 3, member: 1, close: null, block: null }
  expect(await crowd.run(order)).toEqual({ shard: 1, shards: 3 })
})
