/** Writes settings in the form of the user's configuration, or else in the system's own syntax. */
import { Document } from 'yaml'
import { changedSettings, type Setting, type Settings, type System } from '../advisor/systems.ts'
import type { Form } from './forms.ts'
import { YAML_START } from './parse.ts'
import { type Config, NO_CONFIG, readingOf } from './read.ts'
import { wrap } from './wrappers.ts'

/** Formats a value as the system's configuration has it, without quotes. */
export function formatValue({ id }: System, { unit }: Setting, value: number): string {
  if (unit !== 'ms' || id === 'redis') return String(value)
  if (value > 0 && value % 3_600_000 === 0) return `${value / 3_600_000}h`
  return value % 1000 === 0 ? `${value / 1000}s` : `${value}ms`
}

/** Settings that belong in one place. */
export interface Block {
  readonly text: string
  /** The settings in it that change. */
  readonly keys: readonly string[]
  /** The list or string to edit. It is not part of `text`, because merging that would replace all of its contents. */
  readonly within?: string
}

/**
 * Writes every setting that differs from the current or the default value, and the timeout in any case. If anything
 * changes, the blocks in which nothing does are left out.
 */
export function writeConfig(
  system: System,
  settings: Settings,
  current: Settings,
  defaults: Settings,
  config: Config = NO_CONFIG,
): readonly Block[] {
  const { found = [], forms = {} } = readingOf(config, system) ?? {}
  const changed = changedSettings(system, current, settings)
  const notable = [...changed, ...changedSettings(system, defaults, settings)]
  const main = system.timeoutParam ?? system.settings[0]?.param
  // Without the defaults that are Tempo's own, its block would be read back with Loki's.
  const always = [main, ...Object.keys(system.defaults ?? {})]
  const relevant = system.settings.filter((one) => notable.includes(one) || always.includes(one.param))
  // A setting that stays must not be rounded.
  const unchanged = found.filter(({ setting, value }) => settings[setting.param] === value)
  const values = { ...settings }
  for (const { setting, value, exact } of unchanged) values[setting.param] = exact ?? value

  const formOf = ({ key }: Setting): Form => forms[key] ?? { kind: 'native' }
  const ids = relevant.map((one) => blockIdOf(formOf(one)))
  const blocks = [...new Set(ids)].map((id) => {
    const group = relevant.filter((_, index) => ids[index] === id)
    const { kind, within } = formOf(group[0] as Setting)
    const pairs = group.map(
      (one) => [formOf(one), formatValue(system, one, Number(values[one.param]))] as const,
    )
    const text = kind === 'native' ? writeNative(system, group, values, config) : writeForms(pairs)
    return { text, keys: group.filter((one) => changed.includes(one)).map(({ key }) => key), within }
  })
  return changed.length > 0 ? blocks.filter(({ keys }) => keys.length > 0) : blocks
}

/** Joins the blocks into one text that can be read back. In YAML, each has to be a document of its own. */
export function joinBlocks(blocks: readonly Block[]): string {
  const texts = blocks.map(({ text }) => text)
  const yaml = texts.filter((text) => YAML_START.test(text))
  if (yaml.length === 0) return texts.join('\n\n')
  return [...yaml, ...texts.filter((text) => !yaml.includes(text))].join('\n---\n')
}

function blockIdOf(form: Form): string {
  return JSON.stringify([form.kind, form.within, form.kind === 'argument' && form.joiner])
}

/** Writes values whose forms are all of one kind. */
function writeForms(pairs: readonly (readonly [Form, string])[]): string {
  const document = new Document()
  const words: string[] = []
  for (const [form, value] of pairs) {
    if (form.kind === 'argument') {
      const [before, between, after] = form.around
      words.push(before + form.name + between + value + after)
    } else if (form.kind !== 'native') {
      const isString = form.isQuoted || Number.isNaN(Number(value))
      document.setIn([...form.parents, form.name], isString ? value : Number(value))
    }
  }
  const first = pairs[0]?.[0]
  if (first?.kind === 'argument') return words.join(first.joiner)
  return first?.kind === 'json' ? JSON.stringify(document.toJS(), null, 2) : document.toString().trimEnd()
}

function writeNative(
  system: System,
  written: readonly Setting[],
  settings: Settings,
  { isJson, wrapper }: Config,
): string {
  const lines = (line: (key: string, value: string, isTime: boolean) => string, separator = '\n'): string =>
    written
      .map((one) => line(one.key, formatValue(system, one, Number(settings[one.param])), one.unit === 'ms'))
      .join(separator)
  const { id, preset } = system
  switch (id) {
    case 'consul':
    case 'consul-wan': {
      const block = id === 'consul' ? 'gossip_lan' : 'gossip_wan'
      const quoted = (value: string, isTime: boolean): string => (isTime ? `"${value}"` : value)
      if (isJson) {
        const body = lines((key, value, isTime) => `    "${key}": ${quoted(value, isTime)}`, ',\n')
        return `{\n  "${block}": {\n${body}\n  }\n}`
      }
      const width = Math.max(...written.map(({ key }) => key.length))
      const body = lines((key, value, isTime) => `  ${key.padEnd(width)} = ${quoted(value, isTime)}`)
      return `${block} {\n${body}\n}`
    }
    case 'loki':
    case 'tempo':
      return `memberlist:\n${lines((key, value) => `  ${key}: ${value}`)}`
    case 'alertmanager':
      return lines((key, value) => `--cluster.${key}=${value}`, ' \\\n')
    case 'cassandra':
      return lines((key, value) => `${key}: ${value}`)
    case 'redis':
      return lines((key, value) => `${key} ${value}`)
    case 'pekko':
    case 'akka':
      return wrap(
        `${id}.cluster.failure-detector {\n${lines((key, value) => `  ${key} = ${value}`)}\n}`,
        wrapper,
      )
    default: {
      const profile = { wan: 'WAN', local: 'Local' }[preset] ?? 'LAN'
      const fields = written.map(
        ({ key, param, unit }) =>
          `config.${key} = ${settings[param]}${unit === 'ms' ? ' * time.Millisecond' : ''}`,
      )
      const serf =
        id === 'serf' ? ['serfConfig := serf.DefaultConfig()', 'serfConfig.MemberlistConfig = config'] : []
      return [`config := memberlist.Default${profile}Config()`, ...fields, ...serf].join('\n')
    }
  }
}
