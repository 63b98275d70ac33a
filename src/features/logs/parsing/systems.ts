/** The systems whose logs can be read: how to recognise each, and which preset simulates it. */
import type { LoggedSystem } from '../../../sim/trace/incident.ts'

/** Systems that write the same messages. */
export type Family = 'memberlist' | 'redis' | 'cassandra' | 'akka'

interface System {
  /** The product's name, which is not translated. */
  readonly name: string
  readonly family: Family
  /** Matches lines that only this system writes. Member names alone must not match. */
  readonly signature?: RegExp
  /** The setting under which it logs changes of membership. */
  readonly logLevel: string
  readonly model?: readonly [protocol: string, preset: string]
}

const memberlist = (name: string, preset: string, logLevel: string, signature?: RegExp): System => ({
  name,
  family: 'memberlist',
  model: ['swim', preset],
  logLevel,
  signature,
})

export const LOG_SYSTEMS: Readonly<Record<LoggedSystem, System>> = {
  nomad: memberlist(
    'Nomad',
    'nomad',
    'log_level = "INFO"',
    /\bnomad(?:\[\d{1,9}\]|\.\w{1,12})?: |"nomad[."]|Nomad agent|\d:4648(?![\d/])/,
  ),
  consul: memberlist(
    'Consul',
    'consul',
    'log_level = "info"',
    /\bconsul(?:\[\d{1,9}\])?: |\bagent\.(?:server|client)\b|Consul agent|agent: \([LW]AN\)|\d:830[12]\b/,
  ),
  'consul-wan': memberlist('Consul WAN', 'consul-wan', 'log_level = "info"'),
  loki: memberlist(
    'Loki / Mimir / Tempo',
    'loki',
    '-log.level=info',
    /(?:memberlist_logger|memberlist_client|tcp_transport|module_service)\.go|Starting (?:Loki|Tempo|Grafana Mimir)/,
  ),
  alertmanager: memberlist(
    'Alertmanager',
    'alertmanager',
    '--log.level=debug',
    /component(?:=|":")cluster\b|Starting Alertmanager/,
  ),
  swarm: memberlist(
    'Docker Swarm',
    'lan',
    '--log-level info',
    /\bdockerd(?:\[\d{1,9}\])?: |\bdocker\[\d{1,9}\]: time="|NetworkDB|NodeActive/,
  ),
  serf: memberlist('Serf', 'serf', '-log-level=info', /Serf agent|\bserf\[\d/),
  memberlist: memberlist('memberlist', 'lan', 'INFO'),
  valkey: {
    name: 'Valkey Cluster',
    family: 'redis',
    signature: /\bValkey |\bvalkey(?:-server)?\[|\brole=(?:primary|replica)\b/,
    logLevel: 'loglevel notice',
    model: ['redis', 'standard'],
  },
  redis: {
    name: 'Redis Cluster',
    family: 'redis',
    signature: /\d:[MSCX] \d\d [A-Z][a-z]{2} |\bredis(?:-server)?\[\d/,
    logLevel: 'loglevel notice',
    model: ['redis', 'standard'],
  },
  // ScyllaDB no longer uses Cassandra's failure detector, so it has no preset to simulate it.
  scylla: {
    name: 'ScyllaDB',
    family: 'cassandra',
    signature: /\[shard {1,3}\d/,
    logLevel: '--logger-log-level gossip=info',
  },
  cassandra: {
    name: 'Cassandra',
    family: 'cassandra',
    signature:
      /(?:Gossiper|CassandraDaemon|StorageService|GCInspector|ColumnFamilyStore)\.java|org\.apache\.cassandra/,
    logLevel: 'org.apache.cassandra.gms INFO',
    model: ['phi', 'cassandra'],
  },
  pekko: {
    name: 'Pekko',
    family: 'akka',
    signature: /\bpekko[.:]/,
    logLevel: 'pekko.loglevel = INFO',
    model: ['phi', 'pekko'],
  },
  akka: {
    name: 'Akka',
    family: 'akka',
    signature: /\bakka[.:]/,
    logLevel: 'akka.loglevel = INFO',
    model: ['phi', 'pekko'],
  },
}

type Files = readonly { readonly namesValkey?: boolean }[]

/** A pool with the identifier `redis` may be Valkey, which writes the same lines. */
export function productOf(pool: LoggedSystem, files: Files): LoggedSystem {
  return pool === 'redis' && files.some(({ namesValkey }) => namesValkey) ? 'valkey' : pool
}

export function poolName(pool: LoggedSystem, files: Files = []): string {
  // A saved incident does not record which of the two wrote its logs.
  if (pool === 'redis' && files.length === 0) return 'Redis/Valkey Cluster'
  return LOG_SYSTEMS[productOf(pool, files)].name
}

/** Loki sends all gossip over TCP, even the packets that memberlist's messages call UDP. */
export const usesUdp = (system: LoggedSystem): boolean =>
  LOG_SYSTEMS[system].family === 'memberlist' && system !== 'loki'

const SYSTEM_IDS = Object.keys(LOG_SYSTEMS) as LoggedSystem[]

/** The first system, of `family` if given, whose signature is in the line. */
export function systemOf(line: string, family?: Family): LoggedSystem | undefined {
  return SYSTEM_IDS.find((id) => {
    const system = LOG_SYSTEMS[id]
    return (family ?? system.family) === system.family && system.signature?.test(line)
  })
}

/** Returns the most specific of the systems that were recognised. Valkey's lines, for example, also match Redis. */
export function mostSpecific(
  seen: Iterable<LoggedSystem | undefined>,
  family?: Family,
): LoggedSystem | undefined {
  const all = new Set(seen)
  return SYSTEM_IDS.find((id) => all.has(id) && (family ?? LOG_SYSTEMS[id].family) === LOG_SYSTEMS[id].family)
}
