import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '../../../../scripts/testing/find-program.mjs'
import { reservePort } from '../../../support/ports.ts'
import { type Talker, talk } from './processes.ts'

/** The path of the executable, or undefined if it is not installed. */
export const ALERTMANAGER = findProgram('alertmanager')

/** A real Alertmanager, which embeds memberlist without Serf. */
export interface Manager extends Talker {
  readonly port: number
  /** Where it reports its cluster status. */
  peers(): Promise<readonly string[]>
}

const CONFIGURATION = 'route:\n  receiver: nobody\nreceivers:\n  - name: nobody\n'

/** Starts an Alertmanager, alone or joining another's cluster. */
export async function startManager(name: string, through?: Manager): Promise<Manager> {
  const port = await reservePort()
  const web = await reservePort()
  const folder = mkdtempSync(join(tmpdir(), 'gossip-alertmanager-'))
  const configuration = join(folder, 'alertmanager.yml')
  writeFileSync(configuration, CONFIGURATION)
  const talker = talk(name, ALERTMANAGER ?? 'alertmanager', [
    `--config.file=${configuration}`,
    `--storage.path=${folder}`,
    '--log.level=debug',
    `--web.listen-address=127.0.0.1:${web}`,
    `--cluster.listen-address=127.0.0.1:${port}`,
    ...(through ? [`--cluster.peer=127.0.0.1:${through.port}`] : []),
  ])
  talker.process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  return {
    ...talker,
    port,
    async peers() {
      const answer = await fetch(`http://127.0.0.1:${web}/api/v2/status`)
      const { cluster } = (await answer.json()) as {
        readonly cluster: { readonly peers: readonly { readonly name: string }[] }
      }
      return cluster.peers.map((peer) => peer.name)
    },
  }
}
