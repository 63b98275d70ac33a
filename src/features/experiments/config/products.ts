/** Tells the supported systems from other products whose configurations look the same. */
import type { System } from '../advisor/systems.ts'
import type { Entry } from './entries.ts'
import type { Guess } from './problems.ts'
import { lacksClusterMode } from './redis.ts'

/** Only Nomad has blocks of these names. */
const NOMAD = /^[ \t]*(server|client|server_join)[ \t]*\{|"(server|client)": *\{\s*"enabled"/m
/** Serf's agent shares `retry_join` with Consul, but not these keys. */
const SERF_AGENT =
  /"(encrypt_key|event_handlers|snapshot_path|rpc_addr)"\s*:|"profile"\s*:\s*"(lan|wan|local)"/
/** Grafana Alloy shares `--cluster.advertise-address` with Alertmanager, but not these flags. */
const ALLOY = /--cluster\.(enabled|join-addresses|discover-peers)\b/
/** ScyllaDB's own keys, folders, images and resources. Its other settings are named as Cassandra's are. */
const SCYLLA =
  /\b(failure[_-]detector[_-]timeout[_-]in[_-]ms|murmur3_partitioner_ignore_msb_bits|consistent_cluster_management|developer[_-]mode|api_(ui|doc)_dir|ScyllaCluster|SCYLLA_ARGS)\b|\/scylla(db)?(?![\w.-])|\bscylladb\/|\bscylla\.yaml\b/
/** The heading of its stock file, or the file's name above an excerpt. */
const SCYLLA_HEADING = /^(#|\$ (sudo )?cat|==>) *(\S{0,200}scylla\.yaml\b|Scylla(DB)? storage config)/im
const REDIS_NAME = /redis|valkey|sentinel/i
/** Keys of Alertmanager's routing tree. In a Helm chart's values, `route` configures a gateway instead. */
const ALERT_ROUTE = /^route\.(receiver|routes|group_(by|wait|interval)|repeat_interval)\b/

interface Evidence {
  /** The text as it was given, and without its comments. */
  readonly input: string
  readonly code: string
  readonly entries: readonly Entry[]
  /** The systems that the text identifies, or else the one that the user chose. */
  readonly systems: readonly System[]
  readonly hasSettings: boolean
}

/** Returns the unsupported product that would otherwise be simulated as one of the systems. */
export function guessProduct({ input, code, entries, systems, hasSettings }: Evidence): Guess | null {
  const passesFor = (name: string): boolean => systems.every(({ id }) => id.startsWith(name))
  if (passesFor('cassandra') && (SCYLLA.test(code) || SCYLLA_HEADING.test(input))) return 'scylla'
  const isRedis = passesFor('redis') && (systems.length > 0 || REDIS_NAME.test(code))
  if (isRedis && lacksClusterMode(code, hasSettings)) return 'sentinel'
  if (hasSettings) return null
  if (passesFor('consul') && NOMAD.test(code)) return 'nomad'
  if ((passesFor('consul') || passesFor('serf')) && SERF_AGENT.test(code)) return 'serf-agent'
  if (!passesFor('alertmanager') || code.includes('--cluster.peer')) return null
  if (ALLOY.test(code)) return 'alloy'
  return entries.some(({ path }) => ALERT_ROUTE.test(path)) ? 'alertmanager-file' : null
}

/** Tempo's chart, images, files, services and keys. */
const TEMPO = new RegExp(
  [
    /^(tempo|metricsGenerator):|\bgrafana\/(tempo|enterprise-traces)\b|\btempo\.ya?ml\b/,
    /\btempo[\w-]{0,40}-(gossip|memberlist)|\bjoin_members:[\s["'-]{1,40}(dns\w*\+)?tempo/,
    /\b(metrics_generator|block_retention|trace_idle_period|stream_over_http_enabled)"?:/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'm',
)
const TEMPO_BLOCK = /(^|\.)(storage\.trace|distributor\.receivers|compactor\.compaction)(\.|$)/
const TEMPO_HEADING = /^(#|\$ (sudo )?cat|==>) *\S{0,200}tempo\.ya?ml\b/m
const LOKI_OR_MIMIR = /^(loki|mimir):|\bgrafana\/(loki|mimir)\b|\b(schema_config|blocks_storage)"?:/m
/** Names, keys and flags of the products with Loki's defaults. A text about Tempo may mention them too. */
const LOKI_HINT =
  /loki|mimir|cortex|pyroscope|\b(auth_enabled|(limits|storage)_config|schemaConfig|deploymentMode|singleBinary)"?:|\bmemberlist\.join\b/i
const LOKI_HEADING = /^(#|\$ (sudo )?cat|==>) *\S{0,200}(loki|mimir)[\w/-]{0,40}\.ya?ml\b/m
const TEMPO_NAME = /tempo(?!ra)/i

/** Tempo has the settings of Loki and Mimir, with other defaults. A text may show both, or neither. */
export function grafanaProductsIn(input: string, code: string, entries: readonly Entry[]) {
  const hasBlock = entries.some(({ path }) => TEMPO_BLOCK.test(path))
  const hasTempo = hasBlock || TEMPO.test(code) || TEMPO_HEADING.test(input)
  const hintsAtLoki = LOKI_HINT.test(code) && !hasTempo && !TEMPO_NAME.test(code)
  return { hasTempo, hasLoki: hintsAtLoki || LOKI_OR_MIMIR.test(code) || LOKI_HEADING.test(input) }
}

/** Returns the id of the system that an entry's place names, as in the values of an umbrella chart. */
export function grafanaOwnerOf({ path, within = '', spelling }: Entry): 'loki' | 'tempo' | null {
  // Tempo has no flags for these settings.
  if (spelling || /loki|mimir/i.test(within + path)) return 'loki'
  return TEMPO_NAME.test(within + path) ? 'tempo' : null
}
