/** The conductor in a thread of its own: it carries out the page's calls. */
import { workersFor } from '../../core/shards.ts'
import { WORKER_REGISTRY } from '../browser-registry.ts'
import type { Chunk } from '../conductor/ledger.ts'
import type { Crash } from '../fleet.ts'
import { withLanguage } from '../language.ts'
import type { FromConductor, Thread, ToConductor } from '../thread/wire.ts'
import { type ConductedRun, createConductedRun } from './conducted-run.ts'
import { launcherOf } from './launch.ts'

/** Begins to listen to the page. */
export function runConductor(thread: Thread<ToConductor, FromConductor>): void {
  let run: ConductedRun
  /** Calls are carried out one after the other, in the order in which they came. */
  let last: Promise<unknown> = Promise.resolve()

  const tell = (message: FromConductor, transfer: Transferable[] = []): void =>
    thread.postMessage(message, transfer)
  const handOver = (call: number, chunks: readonly Chunk[]): void =>
    tell(
      { type: 'answer', call, answer: chunks },
      chunks.map(({ words }) => words.buffer),
    )

  const obey = async (command: ToConductor): Promise<void> => {
    switch (command.type) {
      case 'begin': {
        const { scenario, script, shards = workersFor(scenario.nodes) } = command
        const registry = await withLanguage(scenario, WORKER_REGISTRY)
        const crashed = (crash: Crash): void => tell({ type: 'crashed', crash })
        run = createConductedRun({ scenario, registry, shards, launch: launcherOf(script), crashed })
        break
      }
      case 'advance':
        handOver(command.call, await run.advance(command.round, command.calmly))
        break
      case 'recall':
        handOver(command.call, await run.recall(command.from, command.to))
        break
      case 'inspect':
        tell({ type: 'answer', call: command.call, answer: await run.inspect(command.round) })
        break
      case 'fork': {
        const answer = await run.fork(command.scenario, command.tick)
        tell({ type: 'answer', call: command.call, answer })
      }
    }
  }

  thread.onmessage = ({ data }) => {
    last = last
      .then(() => obey(data))
      .catch((error: unknown) => tell({ type: 'failed', message: String(error) }))
  }
}
