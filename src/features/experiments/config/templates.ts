/** Finds the places where a template may write whole settings, whose names are then not in the text. */
import type { System } from '../advisor/systems.ts'
import { lineAt, PLACEHOLDER, withoutComments, withPlaceholders } from './clean.ts'
import type { Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'

const INCLUDE = /\{%[-+]? *include\b.{0,200}?%\}/g
/** Ansible's heading is a comment. */
const HEADING = /\{\{ *ansible_managed\b.{0,200}?\}\}/g
/** A placeholder in the place of a key. */
const AS_KEY = new RegExp(String.raw`(?<=(?:^|[{,])[ \t]{0,200}"?)${PLACEHOLDER}`, 'gm')
const BRACED_BLOCK = /(?<![\w-])(gossip_[lw]an|failure-detector)["\\]*\s*[=:]?\s*$/
const YAML_BLOCK = /^\s*(memberlist(Config)?|extraMemberlistConfig):\s*$/
/** Lines of the files that have their settings at the top level. */
const FLAT_LINES: Readonly<Record<string, RegExp>> = {
  redis: /^\s*cluster-[a-z-]+ /,
  cassandra: /^\s*(phi_convict_threshold|cluster_name|endpoint_snitch|seed_provider):/,
}
/** Each place costs a pass over the text. */
const MAX_PLACES = 200

const indentOf = (line: string): number => line.search(/\S/)

/** Returns the name of the detector's block, if that is the innermost one that is open at the end of `before`. */
function bracedBlockAt(before: string): string | undefined {
  const open: number[] = []
  for (const { 0: brace, index } of before.matchAll(/[{}]/g))
    if (brace === '{') open.push(index)
    else open.pop()
  const start = open.at(-1) ?? 0
  return BRACED_BLOCK.exec(before.slice(Math.max(0, start - 100), start))?.[1]
}

/** Helm's `nindent` and `indent` decide where the output lands. */
function outputIndentOf(line: string): number {
  const [, onNewLine, width] = /\b(n?)indent (\d+)/.exec(line) ?? []
  return (onNewLine ? 0 : indentOf(line)) + Number(width ?? 0)
}

/** Reports the first place that may supply or override a setting, for each of Consul's pools separately. */
export function findTemplated(
  systems: readonly System[],
  written: readonly Written[],
  original: string,
): readonly ConfigError[] {
  const marked = withoutComments(
    withPlaceholders(original.replace(HEADING, '').replace(INCLUDE, PLACEHOLDER)),
  )
  const [lines, sources] = [marked.split('\n'), original.split('\n')]
  const isLiteral = (text: string): boolean => /\S/.test(text) && !text.trimStart().startsWith(PLACEHOLDER)
  const parentOf = (index: number, indent: number): number =>
    lines.slice(0, index).findLastIndex((text) => isLiteral(text) && indentOf(text) < indent)

  /** A chart's values may be given together with the template that passes them on. */
  function hasValues(index: number, parent: number): boolean {
    const name = /.*\.Values(?:\.(\w+))+/s.exec(sources.slice(parent, index + 1).join('\n'))?.[1]
    return lines.some((text, at) => at !== parent && name && text.trimStart().startsWith(`${name}:`))
  }

  function mayOverride({ id, settings }: System, index: number, indent: number): boolean {
    // If the text has no setting of Consul's, their whole block may come from the template.
    if (id.startsWith('consul')) return indent === 0 && written.length === 0
    const sibling = lines.findIndex((text) => FLAT_LINES[id]?.test(text))
    if (sibling < 0 || indentOf(lines[sibling] ?? '') !== indent) return false
    const later = written.filter(({ entries }) =>
      entries.some(({ line, spelling }) => line > index + 1 || spelling?.name.startsWith('-')),
    )
    const isOpen = settings.some((setting) => later.every((one) => one.setting !== setting))
    return isOpen && parentOf(sibling, indent) === parentOf(index, indent)
  }

  const errors = new Map<string | undefined, ConfigError>()
  for (const place of [...marked.matchAll(AS_KEY)].slice(0, MAX_PLACES)) {
    const line = lineAt(marked, place.index)
    const index = line - 1
    const block = bracedBlockAt(marked.slice(0, place.index))
    const indent = outputIndentOf(sources[index] ?? '')
    const parent = parentOf(index, indent)
    const isInYaml = YAML_BLOCK.test(lines[parent] ?? '') && !hasValues(index, parent)
    const matters =
      block !== undefined ||
      (!isLiteral(lines[index] ?? '') && (isInYaml || systems.some((one) => mayOverride(one, index, indent))))
    const pool = { gossip_lan: 'consul', gossip_wan: 'consul-wan' }[block ?? '']
    if (matters && !errors.has(pool)) errors.set(pool, { code: 'template', line, pool })
  }
  return [...errors.values()]
}
