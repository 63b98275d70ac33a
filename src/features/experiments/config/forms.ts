/** Works out where and how a configuration writes each setting, so that the advice can be written in the same way. */
import type { System } from '../advisor/systems.ts'
import { chartPathOf } from './charts.ts'
import { PLACEHOLDER } from './clean.ts'
import type { Entry, Spelling } from './entries.ts'
import { namesValkey } from './redis.ts'
import { findByName, findEnding, flagKeyOf, isAkkaOrPekko, isEntryOf, neighboursOf } from './syntaxes.ts'

/** A key in nested mappings. */
interface KeyForm {
  readonly kind: 'yaml' | 'json'
  readonly parents: readonly string[]
  readonly name: string
  /** Whether even a number is written as a string. */
  readonly isQuoted: boolean
}

/** A flag or a variable. */
interface ArgumentForm {
  readonly kind: 'argument'
  readonly name: string
  /** The text before the name, between the name and the value, and after the value. */
  readonly around: readonly [string, string, string]
  /** The text between two arguments. */
  readonly joiner: string
}

/** `native` is the syntax of the system's own file. `within` is the path of an enclosing list or string. */
export type Form = (KeyForm | ArgumentForm | { readonly kind: 'native' }) & { readonly within?: string }

/** A configuration's text without comments, and its entries. */
interface Source {
  readonly code: string
  /** The text with its templates. */
  readonly original: string
  readonly entries: readonly Entry[]
}

type Layout = Pick<ArgumentForm, 'around' | 'joiner'>

const NAME_AND_VALUE: Layout = { around: ['- name: ', '\n  value: "', '"'], joiner: '\n' }

/**
 * Returns the form of each of the system's settings, by key. A setting in force keeps its form, since a value
 * elsewhere might not override it. Any other goes beside a related one, or else where its chart takes it.
 */
export function formsOf(
  system: System,
  inForce: ReadonlyMap<string, Entry>,
  source: Source,
): Readonly<Record<string, Form>> {
  const known = new Map([...inForce].map(([key, entry]) => [key, formOf(system, key, entry, source)]))
  const chartPath = chartPathOf(system, source.entries, source.original)
  for (const key of neighboursOf(system)) {
    const entry =
      source.entries.findLast((one) => isEntryOf(system, { key }, one)) ??
      findByName(system, { key }, source.code).at(-1)
    const form = entry && formOf(system, key, entry, source)
    // Only a few of Cassandra's and Tempo's settings have a flag.
    if (['cassandra', 'tempo'].includes(system.id) && form?.kind === 'argument') continue
    // A chart's own place is better than its template, or than the flags of one of its components.
    if (form && !(chartPath && form.within)) known.set(key, form)
  }
  const formFor = (key: string): Form =>
    known.get(key) ??
    [...known].map(([other, form]) => renamed(system, form, other, key)).find(Boolean) ??
    (chartPath ? formInChart(system, key, chartPath, source.entries) : nativeForm(system, source))
  return Object.fromEntries(system.settings.map(({ key }) => [key, formFor(key)]))
}

/** Nothing in the text shows the place. Redis's syntax does not either, so its file is named. */
function nativeForm({ id }: System, { code, original }: Source): Form {
  if (id !== 'redis') return { kind: 'native' }
  return { kind: 'native', within: namesValkey(code, original) ? 'valkey.conf' : 'redis.conf' }
}

function formOf(system: System, key: string, entry: Entry, { code, entries }: Source): Form {
  if (entry.mapping) {
    const isExcerpt = entry.mapping.keys.length === 1
    // HOCON that is written with colons is also YAML.
    const isHocon = isAkkaOrPekko(system) && entry.mapping.syntax === 'yaml' && code.includes('{')
    // Consul's JSON may have a list around the block, which the native form names itself.
    if (/^gossip_[lw]an$/.test(entry.within ?? '')) return { kind: 'native' }
    return isExcerpt || isHocon ? { kind: 'native', within: entry.within } : keyFormOf(entry)
  }
  const { line } = entry
  const spelling = entry.spelling ?? findEnding(key, code).find((one) => one.line === line)?.spelling
  // Consul reports its settings under names that it does not read.
  if (!spelling || /^Gossip[LW]AN/.test(spelling.name)) return { kind: 'native', within: entry.within }
  const { name } = spelling
  const onLine = entries.filter(
    (one) => one.mapping && one.line <= line && line <= (one.lastLine ?? one.line),
  )
  const asKey = onLine.find(({ mapping }) => mapping?.keys.at(-1) === name)
  if (asKey) return keyFormOf(asKey)
  const holder = onLine.find(({ text }) => text.includes(name))
  const within = entry.within ?? (holder?.text === name ? holder.within : holder?.path)
  const layout = layoutOf(spelling)
  return layout ? { kind: 'argument', name, ...layout, within } : { kind: 'native', within }
}

function keyFormOf({ mapping, within }: Entry): Form {
  if (!mapping || mapping.keys.some((key) => key.includes(PLACEHOLDER))) return { kind: 'native', within }
  const { syntax, keys, isQuoted } = mapping
  return { kind: syntax, parents: keys.slice(0, -1), name: keys.at(-1) ?? '', isQuoted, within }
}

/** Returns null if the name is neither a flag nor a variable. */
function layoutOf({ before, name, separator }: Spelling): Layout | null {
  if (/value *:/.test(separator)) return NAME_AND_VALUE
  if (/value *=/.test(separator)) return { around: ['name  = "', '"\nvalue = "', '"'], joiner: '\n\n' }
  if (/--set ["']?$/.test(before)) return { around: ['--set ', '=', ''], joiner: ' \\\n' }
  const sign = separator.includes('=') ? '=' : ' '
  const isFlag = name.startsWith('-')
  if (!isFlag && !/^[A-Z\d]+_\w+$/.test(name)) return null
  if (separator.includes('-')) return { around: ['- ', '\n- "', '"'], joiner: '\n' }
  if (separator.includes(',')) return { around: ['"', '", "', '"'], joiner: ', ' }
  if (separator.includes(':')) return { around: ['', ': "', '"'], joiner: '\n' }
  if (/(^|\s)- +["']?$/.test(before)) return { around: ['- ', sign, ''], joiner: '\n' }
  if (/[[,]\s*["']?$/.test(before)) return { around: ['"', sign, '"'], joiner: ', ' }
  if (isFlag) return { around: ['', sign, ''], joiner: ' \\\n' }
  return { around: [/\b(export|ENV) $/.exec(before)?.[0] ?? '', sign, ''], joiner: '\n' }
}

/** Adapts one key's form to another key. Returns null for a variable or a chart's field: the other may not exist. */
function renamed(system: System, form: Form, from: string, to: string): Form | null {
  if (form.kind === 'native') return form
  const isLokiFlag = system.id === 'loki' && /^-*memberlist\.[a-z-]+$/.test(form.name)
  const [old, next] = isLokiFlag ? [flagKeyOf(from), flagKeyOf(to)] : [from, to]
  const prefix = form.name.slice(0, -old.length)
  if (!form.name.endsWith(old) || !/^-*$|\.$/.test(prefix)) return null
  const name = prefix + next
  if (form.kind === 'argument') return { ...form, name }
  // Quotes around a duration do not mean that a count may have them. To Redis, all values are strings.
  return { ...form, name, isQuoted: form.isQuoted && system.id === 'redis' }
}

function formInChart({ id }: System, key: string, path: string, entries: readonly Entry[]): Form {
  if (path === 'extraArgs') return { kind: 'yaml', parents: [path], name: `cluster.${key}`, isQuoted: false }
  if (id === 'alertmanager')
    return { kind: 'argument', name: `cluster.${key}`, ...NAME_AND_VALUE, within: path }
  if (id === 'consul' || id === 'consul-wan') {
    const parents = [id === 'consul' ? 'gossip_lan' : 'gossip_wan']
    return { kind: 'json', parents, name: key, isQuoted: false, within: path }
  }
  // The path may lead through a list or a string, which a mapping must not replace.
  const ancestors = entries.filter((one) => one.mapping && `${path}.`.startsWith(`${one.path}.`))
  const holder = ancestors.sort((a, b) => a.path.length - b.path.length).at(-1)
  const rest = path
    .slice(holder?.path.length ?? 0)
    .split('.')
    .filter(Boolean)
  const parents = [...(holder?.mapping?.keys ?? []), ...rest]
  return { kind: 'yaml', parents, name: key, isQuoted: id === 'redis', within: holder?.within }
}
