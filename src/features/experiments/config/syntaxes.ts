/** Where each system's settings are written: in a block of its file, or under a full name anywhere. */
import type { Setting, System } from '../advisor/systems.ts'
import { lineAt } from './clean.ts'
import type { Entry } from './entries.ts'

interface Syntax {
  /** Matches the path of a setting up to its key. */
  readonly parent: RegExp
  /** What precedes the key in a flag or a variable. */
  readonly prefix: string
  /** Identifies a file that leaves all settings at their defaults. */
  readonly marker: RegExp
  /** Other keys of the settings' block, which show where it is if none of the settings is there. */
  readonly neighbours?: readonly string[]
}

const LOKI: Syntax = {
  // Loki's Helm chart has memberlistConfig and extraMemberlistConfig.
  parent: /(^|memberlist(_?config)?\.)$/i,
  prefix: 'memberlist.',
  neighbours: ['join_members', 'cluster_label', 'bind_port', 'bind_addr', 'join'],
  marker: /memberlist(Config)?"?:|\b(join_members|memberlist\.join|schema_?config|auth_enabled)/i,
}

/** By the systems' ids. A bare key, as in an excerpt, belongs to every system that has it. */
const SYNTAXES: Readonly<Record<string, Syntax>> = {
  consul: {
    parent: /(^|(^|\.)gossip_lan\.)$/,
    prefix: 'gossip_lan.',
    marker:
      /\b(gossip_lan|retry_join|bootstrap_?[eE]xpect|gossipEncryption|ui_config|client_addr|data_dir|datacenter(":|\s*=)|encrypt"?\s*[=:])/,
  },
  'consul-wan': { parent: /(^|\.)gossip_wan\.$/, prefix: 'gossip_wan.', marker: /\bgossip_wan\b/ },
  loki: LOKI,
  tempo: LOKI,
  alertmanager: {
    parent: /((^|\.)(extraArgs|args)\.|alertmanager[._])cluster\.$/,
    prefix: 'cluster.',
    neighbours: ['peer', 'listen-address', 'advertise-address'],
    marker: /--cluster\.(peer|listen-address|advertise-address)|\balertmanagerSpec:|\bkind: Alertmanager$/m,
  },
  cassandra: {
    parent: /(^|\.)$/,
    prefix: '',
    neighbours: ['num_tokens', 'endpoint_snitch', 'commitlog_sync'],
    marker: /\b(seed_provider|endpoint_snitch|num_tokens|commitlog_sync|cassandraYaml|CASSANDRA_SEEDS)\b/,
  },
  redis: {
    parent: /(^|\.)$/,
    prefix: '',
    neighbours: ['cluster-enabled', 'cluster-config-file', 'appendonly'],
    marker:
      /\b(kind: (Redis|Valkey)Cluster|cluster-enabled|cluster-config-file|appendonly|(redis|valkey)-cluster|(REDIS|VALKEY)_(NODES|CLUSTER_\w+))\b|-cli --cluster\b/,
  },
  akka: {
    parent: /(^|\.)akka\.cluster\.failure-detector\.$/,
    prefix: 'akka.cluster.failure-detector.',
    marker: /(^|[\s"]|-D)akka["\s]*[.{:=]|\.akka(\.| ?\{[\s\S]{0,2000}?\b)cluster\b/,
  },
  pekko: {
    parent: /(^|((^|\.)pekko\.cluster\.|^cluster\.|^)failure-detector\.)$/,
    prefix: 'pekko.cluster.failure-detector.',
    marker: /(^|[\s"]|-D)pekko["\s]*[.{:=]|\.pekko(\.| ?\{[\s\S]{0,2000}?\b)cluster\b/,
  },
}

/** Whether the text has something typical of the system. */
export function isMarked(id: string, code: string): boolean {
  return SYNTAXES[id]?.marker.test(code) ?? false
}

export const isAkkaOrPekko = ({ id }: System): boolean => id === 'akka' || id === 'pekko'

export const neighboursOf = ({ id }: System): readonly string[] => SYNTAXES[id]?.neighbours ?? []

/** Spells a key of Loki's `memberlist` block as its flag does. */
export const flagKeyOf = (key: string): string => key.replace('pull_push', 'pullpush').replaceAll('_', '-')

/** Returns a pattern for a name with any separators between its words, or none. Match it without regard to case. */
export const anySpellingOf = (name: string): string => name.replace(/[._-]/g, '[._-]?')

export function isEntryOf({ id }: System, { key }: Pick<Setting, 'key'>, { path }: Entry): boolean {
  return path.endsWith(key) && (SYNTAXES[id]?.parent.test(path.slice(0, -key.length)) ?? false)
}

/** What may stand between a name and its value. */
const SEPARATORS = [
  /[ \t]*[=:][ \t]*/,
  // A pair in a map of Scala.
  / *-> */,
  // The next item of a list.
  /,\s*|\s+- +/,
  // A pair of `name` and `value`, as in Kubernetes and Terraform.
  /\s+value *[=:] */,
  // The reply to Redis's CONFIG GET.
  /\s+2\) |\n(?=\d+$)/,
  // A command that YAML folds between a flag and its value.
  /(?<=\s--[\w.-]{1,200})[ \t]*\n[ \t]+(?=[^\s-])/,
  /[ \t]+(?:\\\n\s*)?/,
].map(({ source }) => source)
/** HOCON allows a space before the unit. */
const VALUE = /[^\s"'`\],;\\})&]+(?: (?:[mnu]?s|[mhd]|milli\w*|seconds?|minutes?)\b)?/.source
/** The rest of `5 * 1000`, `15,000` or `15 000`. With it, the value is refused instead of being cut short. */
const REST = /,\d+| \d{3}\b| +[-+*/] +[\w(]| +\*[\w(]/.source
/** Finding a match's line takes a pass over the text. */
const MAX_MATCHES = 10
/** How far to look back for the start of a name, and for what precedes it. */
const LOOKBEHIND = 200

/**
 * Finds a setting by its full name in any spelling: `--cluster.probe-interval=2s`, `clusterProbeInterval: 2s`,
 * `REDIS_CLUSTER_NODE_TIMEOUT=5000` or `-Dakka.cluster.failure-detector.threshold=12`.
 */
export function findByName({ id }: System, { key }: Pick<Setting, 'key'>, code: string): readonly Entry[] {
  const syntax = SYNTAXES[id]
  // Akka and Pekko have a cluster.gossip-interval too.
  if (!syntax || (id === 'alertmanager' && (isMarked('akka', code) || isMarked('pekko', code)))) return []
  return findEnding(syntax.prefix + key, code).map((entry) => ({ ...entry, path: key }))
}

/** Finds the values of all names that end in `path`, in any spelling. */
export function findEnding(path: string, code: string): readonly Entry[] {
  const name = anySpellingOf(path)
  const pattern = `(?<=^|[^a-z]|-D|\\\\n)${name}(?=["']?(${SEPARATORS.join('|')})["']?(${VALUE}(?:${REST})?)?)`
  const matches = [...code.matchAll(new RegExp(pattern, 'gim'))].filter(
    ([, , text]) => text !== undefined && !text.startsWith('${?'),
  )
  // An earlier value that differs must not be lost.
  const differing = matches.findLast(([, , text]) => text !== matches.at(-1)?.[2])
  return matches
    .filter((match, index) => match === differing || index >= matches.length - MAX_MATCHES)
    .map(({ 0: end, 1: separator = '', 2: text = '', index }) => {
      const preceding = code.slice(Math.max(0, index - LOOKBEHIND), index).replaceAll('\\n', '\n')
      const start = preceding.search(/[\w.-]*$/)
      const spelling = { before: preceding.slice(0, start), name: preceding.slice(start) + end, separator }
      return { path, text, line: lineAt(code, index), spelling }
    })
}
