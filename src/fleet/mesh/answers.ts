import type { HostSnapshot } from '../node/host.ts'
import { type BlockRecipient, unpackReports } from '../shard/parcel.ts'
import type { WindowReport } from '../tick-window.ts'

/**
 * Collects the shards' responses in a window, in any order, and counts the message blocks that they sent to
 * each other.
 */
export interface ShardResponses {
  /**
   * Stores a shard's report. Returns the shards to which it opened a channel, in the order of the attached
   * ports.
   */
  report(parcel: Uint32Array): readonly BlockRecipient[]
  /** Stores node snapshots. */
  copy(hosts: ReadonlyMap<number, HostSnapshot>): void
  /** The blocks sent to a shard in completed windows since its worker started or was restored. */
  posted(shard: number): number
  /** Resets the block count of a shard whose worker starts or is restored. */
  begin(shard: number): void
  /** Ends the window and returns its nodes' reports. */
  takeAccounts(): readonly WindowReport[]
  takeCopies(): ReadonlyMap<number, HostSnapshot>
}

export function createShardResponses(shards: number): ShardResponses {
  const posted: number[] = Array.from({ length: shards }, () => 0)
  let accounts: WindowReport[] = []
  let calls: BlockRecipient[] = []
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
