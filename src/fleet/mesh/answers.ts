import type { HostSnapshot } from '../node/host.ts'
import { type CalledShard, unpackReports } from '../shard/parcel.ts'
import type { Account } from '../tick-window.ts'

/** What the shards answer in a window, whoever is quicker, and how many blocks of messages they have posted to one another. */
export interface Answers {
  /** Takes a shard's report, and answers with those that it dialled, in the order of the ports that came along. */
  report(parcel: Uint32Array): readonly CalledShard[]
  /** Takes copies of nodes. */
  copy(hosts: ReadonlyMap<number, HostSnapshot>): void
  /** How many blocks were posted to a shard in the windows that are over, since its worker began or was put back. */
  posted(shard: number): number
  /** Nothing was posted yet to a shard whose worker begins, or is put back. */
  begin(shard: number): void
  /** The window is over, and these are the accounts of its nodes. */
  takeAccounts(): readonly Account[]
  takeCopies(): ReadonlyMap<number, HostSnapshot>
}

/** For so many shards, none of which has answered yet. */
export function createAnswers(shards: number): Answers {
  const posted: number[] = Array.from({ length: shards }, () => 0)
  let accounts: Account[] = []
  let calls: CalledShard[] = []
  let copies = new Map<number, HostSnapshot>()
  return {
    report(parcel) {
      const report = unpackReports(parcel)
      accounts.push(...report.accounts)
      calls.push(...report.calls)
      return report.calls.filter(({ isFirst }) => isFirst)
    },
    copy(hosts) {
      for (const [node, host] of hosts) copies.set(node, host)
    },
    posted: (shard) => posted[shard] as number,
    begin(shard) {
      posted[shard] = 0
    },
    takeAccounts() {
      for (const { shard } of calls) posted[shard] = (posted[shard] as number) + 1
      const taken = accounts
      accounts = []
      calls = []
      return taken
    },
    takeCopies() {
      const taken = copies
      copies = new Map()
      return taken
    },
  }
}
