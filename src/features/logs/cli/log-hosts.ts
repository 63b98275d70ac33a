/** The names by which the options of `logs` can refer to a host. */

import { resolve } from 'node:path'
import { groupBy } from '../../../sim/core/lists.ts'
import { buildIncident, type Corrections, isEndOfPath } from '../incident.ts'
import { hostIdOf } from '../members/attribute.ts'
import { redisHostNames } from '../members/identify.ts'
import type { Logs } from '../read.ts'
import { ZONE_NAMES } from '../time/zones.ts'

export interface HostNames {
  ids(): string[]
  /** A member's name may stand for several ids, such as the files of two days. Any other name has to stand for one. */
  find(name: string): { readonly ids: readonly string[]; readonly isAmbiguous: boolean }
  /** Returns the shortest name that stands for this host alone. */
  shortest(id: string): string
}

interface Host {
  readonly id: string
  /** The member that the report takes it for. */
  readonly names: readonly string[]
  readonly files: readonly string[]
}

export function createHostNames(logs: Logs, corrections: Pick<Corrections, 'pool' | 'writers'>): HostNames {
  let known: readonly Host[] | undefined
  // Finding the members' names builds an incident, which most calls of the command can do without.
  const hosts = (): readonly Host[] => (known ??= hostsOf(logs, corrections))
  const idsWhere = (matches: (host: Host) => boolean): string[] =>
    hosts().flatMap((host) => (matches(host) ? host.id : []))

  function find(name: string): ReturnType<HostNames['find']> {
    const exact = idsWhere(({ id }) => id === name)
    const named = exact.length > 0 ? exact : idsWhere(({ names }) => names.includes(name))
    if (named.length > 0) return { ids: named, isAmbiguous: false }
    const isMeant = (path: string): boolean => isEndOfPath(name, path) || resolve(name) === resolve(path)
    // With its extension, a name tells a.log from a.log.1, and a host's own file from a merged one.
    const ids =
      [
        idsWhere(({ id }) => isMeant(id)),
        idsWhere(({ files }) => files.some(isMeant)),
        idsWhere(({ files }) => files.flatMap(spellingsOf).some(isMeant)),
      ].find((found) => found.length > 0) ?? []
    return { ids, isAmbiguous: ids.length > 1 }
  }

  function shortest(id: string): string {
    const { names = [], files = [] } = hosts().find((host) => host.id === id) ?? {}
    const works = (name: string): boolean => {
      const { ids } = find(name)
      return ids.length === 1 && ids[0] === id && !ZONE_NAMES.includes(name)
    }
    const candidates = [...names, id, ...files.flatMap(spellingsOf).flatMap(endsOf)]
    return candidates.sort((a, b) => a.length - b.length).find(works) ?? id
  }

  return { ids: () => idsWhere(() => true), find, shortest }
}

function hostsOf(logs: Logs, corrections: Corrections): Host[] {
  const { incident, summary } = buildIncident(logs, corrections)
  const redisNames = redisHostNames(logs.writers)
  const withEvents = groupBy(logs.events, hostIdOf)
  const logging = [...withEvents].map(([id, events]) => {
    const host = summary.hosts.find((one) => one.id === id)
    const member = host && incident.members[host.member]
    const name =
      corrections.writers?.get(id) ?? host?.inferred ?? (member?.unnamed ? undefined : member?.name)
    return {
      id,
      names: [name, redisNames.get(id)].filter((one) => one !== undefined),
      files: [...new Set(events.flatMap(({ line, log }) => [line.file, log]))],
    }
  })
  const quoted = summary.zoneless.filter(({ id }) => !withEvents.has(id) && !ZONE_NAMES.includes(id))
  return [...logging, ...quoted.map((host) => ({ ...host, names: [] }))]
}

/** A path as it is, without `.gz`, and without its extension. */
function spellingsOf(path: string): string[] {
  const unzipped = path.replace(/\.gz$/i, '')
  return [path, unzipped, unzipped.replace(/(?<=[^/\\])\.[a-z]+(\.\d+)?$/i, '')]
}

/** A path, and what remains of it after each of its folders. */
function endsOf(path: string): string[] {
  return [path, ...[...path.matchAll(/[/\\]/g)].map(({ index }) => path.slice(index + 1))]
}
