/** Works out how few members and outages an incident may have, since an unidentified host may be a member that is already counted. */
import type { Incident } from '../../../sim/trace/incident.ts'
import { PROBE_LAG_MS } from '../findings/accusations.ts'
import type { Outage } from '../findings/outages.ts'

export interface Unmatched {
  /** Hosts with a label, such as a container's, that may stand for a member which the lines name otherwise. */
  readonly labels: readonly string[]
  /** The lowest possible number of members, if every host that could be a member under another name is one. */
  readonly fewestMembers: number
}

export function unmatchedHosts({ members, events }: Incident): Unmatched {
  const all = [...members.keys()]
  const open = all.filter((member) => members[member]?.unnamed || members[member]?.labelled)
  // A host cannot be one of the members that it accuses.
  const accused = new Map(open.map((member) => [member, new Set<number | null>()]))
  const withLog = new Set<number>()
  for (const { kind, observer, subject } of events) {
    withLog.add(observer)
    if (kind === 'suspect' || kind === 'dead') accused.get(observer)?.add(subject)
  }
  const named = all.filter((member) => !accused.has(member))
  const silent = named.filter((member) => !withLog.has(member))
  const mayBeAmong = (kind: 'labelled' | 'unnamed', candidates: readonly number[]): number[] =>
    open.filter(
      (member) => members[member]?.[kind] && candidates.some((one) => !accused.get(member)?.has(one)),
    )
  const labels = mayBeAmong('labelled', silent).map((member) => members[member]?.name ?? '')
  // A file without a name may also be a second file of a host.
  const doubles = Math.min(labels.length, silent.length) + mayBeAmong('unnamed', named).length
  return { labels, fewestMembers: members.length - doubles }
}

/** Returns the outages that may be counted twice: an unidentified host that refutes may be the member accused just then. */
export function possibleDuplicates({ members }: Incident, outages: readonly Outage[]): ReadonlySet<Outage> {
  const isOpen = ({ member }: Outage): boolean =>
    Boolean(members[member]?.unnamed || members[member]?.labelled)
  const waiting = outages.filter((outage) => !isOpen(outage) && outage.worst !== 'left').reverse()
  let current: Outage[] = []
  const doubles = outages.filter(isOpen).filter(({ startMs: atMs, reporters }) => {
    while ((waiting.at(-1)?.startMs ?? Infinity) <= atMs + PROBE_LAG_MS) current.push(waiting.pop() as Outage)
    current = current.filter(
      ({ startMs, lastMs, durationMs = lastMs - startMs }) => atMs <= startMs + durationMs + PROBE_LAG_MS,
    )
    return current.some(({ member }) => !reporters.includes(member))
  })
  return new Set(doubles)
}
