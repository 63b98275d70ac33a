/** The fleet in workers, as the page sees it. The page's thread only passes calls on; the conductor does the work. */
import { NO_DETAILS } from '../core/inspection.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Chunk } from './conductor/ledger.ts'
import type { Fleet, FleetListener } from './fleet.ts'
import conductorScript from './mesh/conductor.worker.ts?worker&url'
import { shardScriptOf } from './shard/shard-scripts.ts'
import { portable, startWorker } from './thread/script-url.ts'
import { createWatchdog } from './thread/watchdog.ts'
import type { ConductorAnswer, FromConductor, ToConductor } from './thread/wire.ts'

/** A conductor that has said nothing for so long, not even that it is there, has not started or is lost. */
const PATIENCE_MS = 30_000

/**
 * Starts a conductor for a scenario that was checked; the workers start with the first round. In how many of them the
 * nodes run changes nothing of what happens; left out, it is the usual number.
 */
export function createWorkerFleet(scenario: Scenario, listener: FleetListener, shards?: number): Fleet {
  const worker = startWorker(conductorScript, 'conductor')
  /** Those that are not answered yet; null answers that the fleet is lost. */
  const calls = new Map<number, (answer: ConductorAnswer | null) => void>()
  let nextCall = 0
  let lost = false

  const tell = (message: ToConductor): void => worker.postMessage(message)
  /** The answer is of the kind of `nothing`, which a lost fleet answers. */
  const ask = <T extends ConductorAnswer>(make: (call: number) => ToConductor, nothing: T): Promise<T> =>
    new Promise((resolve) => {
      if (lost) {
        resolve(nothing)
        return
      }
      const call = nextCall++
      calls.set(call, (answer) => resolve((answer as T | null) ?? nothing))
      tell(make(call))
    })
  const end = (): void => {
    watchdog.rest()
    removeEventListener('pagehide', end)
    worker.terminate()
  }
  const fail = (message: string): void => {
    end()
    lost = true
    listener.failed(message)
    for (const answer of calls.values()) answer(null)
    calls.clear()
  }

  const watchdog = createWatchdog(PATIENCE_MS, () => fail('no answer'))
  watchdog.feed()
  // A page that was left may be kept with all that runs in it, and only so many workers may run at a time.
  addEventListener('pagehide', end)
  worker.onmessage = ({ data }: MessageEvent<FromConductor>) => {
    watchdog.feed()
    if (data.type === 'crashed') listener.crashed(data.crash)
    else if (data.type === 'failed') fail(data.message)
    else if (data.type === 'answer') {
      calls.get(data.call)?.(data.answer)
      calls.delete(data.call)
    }
  }
  worker.onerror = (event) => fail(event.message)
  tell({ type: 'begin', scenario, shards, script: portable(shardScriptOf(scenario)) })

  return {
    advance: (round, calmly = false) => ask((call) => ({ type: 'advance', call, round, calmly }), NO_CHUNKS),
    recall: (from, to) => ask((call) => ({ type: 'recall', call, from, to }), NO_CHUNKS),
    inspect: (round) => ask((call) => ({ type: 'inspect', call, round }), NO_DETAILS),
    fork: (next, tick) => ask<number>((call) => ({ type: 'fork', call, scenario: next, tick }), 0),
    dispose: end,
  }
}

const NO_CHUNKS: readonly Chunk[] = []
