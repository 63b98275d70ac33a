/** Picks the parser for a text, and for each file that is embedded in it. */
import { SYSTEMS } from '../advisor/systems.ts'
import { PLACEHOLDER, TEMPLATE_LINE, withIndentationOf } from './clean.ts'
import { type Entry, type Parsed, parseBlocks, parseJson, parseYaml } from './entries.ts'
import { isEntryOf } from './syntaxes.ts'

/** Text without any of these has no setting that needs a parser. */
const KEYWORDS =
  /gossip_|probe[_-]|_mult|retransmit_|pull_push_|_reclaim_|rejoin_|memberlist|phi_convict|failure-detector|heartbeat-pause|\b(?:akka|pekko)(?: ?\{|\.cluster)|alertmanager_cluster|cluster\.\w+-\w+: /

function hasSetting({ entries }: Parsed): boolean {
  return entries.some((entry) =>
    SYSTEMS.some((system) => system.settings.some((setting) => isEntryOf(system, setting, entry))),
  )
}

/** A ConfigMap or a Helm chart's values hold the real file in a string, sometimes within another. */
const MAX_EMBEDDING = 3
/** HOCON's `billing: ${common} { … }`, which YAML would read as a string. */
const INHERITING_BLOCK = new RegExp(String.raw`^[\w.-]+:(?: \$\{[^}\n]*\}| ${PLACEHOLDER})+ ?\{`)
const NOTHING: Parsed = { entries: [], errorLine: null }
export const YAML_START = /^(---|- |["']?[\w./-]+["']?:(\s|$))/

/** Parses `text`, which is `original` without its templates. */
export function parseConfig(text: string, original: string): Parsed {
  const parsed = parseAny(text, 0)
  if (parsed.errorLine === null || text === original) return parsed
  // The file may be no template itself, but valid YAML with templates in its strings.
  const retried = parseAny(withIndentationOf(original, text), 0)
  return retried.errorLine === null || retried.errorLine > parsed.errorLine ? retried : parsed
}

/** Returns the entries of YAML or JSON whose settings need no parser. They show where the advice belongs. */
export function parseOutline(code: string): readonly Entry[] {
  const start = code.trimStart()
  if (start.startsWith('{')) return parseSafely(parseJson, code).entries
  return YAML_START.test(start) ? parseSafely(parseYaml, code).entries : []
}

function parseAny(text: string, depth: number): Parsed {
  if (depth > MAX_EMBEDDING || !KEYWORDS.test(text)) return NOTHING
  const withEmbedded = (parse: (text: string) => Parsed): Parsed => {
    const outer = parseSafely(parse, text)
    let { errorLine } = outer
    const entries = outer.entries.flatMap((entry) => {
      const embedded = entry.text.replaceAll(TEMPLATE_LINE, '')
      const inner = /[\n{]/.test(embedded) ? parseAny(embedded, depth + 1) : NOTHING
      const lineOf = (line: number): number => entry.line + (entry.isEscaped ? 0 : line - 1)
      // A template need not be valid with all of its branches at once.
      if (inner.errorLine !== null && embedded === entry.text) errorLine ??= lineOf(inner.errorLine)
      return [
        entry,
        ...inner.entries.map((one) => ({
          ...one,
          line: lineOf(one.line),
          lastLine: lineOf(one.lastLine ?? one.line),
          within: entry.path,
        })),
      ]
    })
    return { entries, errorLine }
  }
  const code = text.replace(/^[ \t]*(#|\/\/).*/gm, '').trimStart()
  // A template's placeholders need not be valid JSON.
  if (/^\{\s*"/.test(code)) return withEmbedded(code.includes(PLACEHOLDER) ? parseBlocks : parseJson)
  // An excerpt of JSON, without the outer braces.
  if (/^"gossip_[lw]an"/.test(code)) return withEmbedded(parseBlocks)
  if (INHERITING_BLOCK.test(code)) return withEmbedded(parseBlocks)
  // HCL and HOCON fail as YAML or come out as one long string, so YAML gets the first try if it starts like it.
  const yaml = YAML_START.test(code) ? withEmbedded(parseTabbedYaml) : null
  if (yaml?.errorLine === null) return yaml
  const isYamlSystem = /^[ \t]*(memberlist|phi_convict_threshold):/m.test(code)
  if (yaml && (isYamlSystem || (hasSetting(yaml) && !code.includes('failure-detector')))) return yaml
  const blocks = withEmbedded(parseBlocks)
  return yaml && !hasSetting(blocks) && !/--cluster\.|cluster-node-timeout/.test(code) ? yaml : blocks
}

const TAB_WIDTHS = [8, 2, 4]

/** Tabs remain an error, but the nesting that they show decides whose setting a key is. */
function parseTabbedYaml(text: string): Parsed {
  const parsed = parseYaml(text)
  if (parsed.errorLine === null || !/^ *\t/m.test(text)) return parsed
  for (const width of TAB_WIDTHS) {
    const spaced = parseYaml(
      text.replace(/^[ \t]+/gm, (indent) => indent.replaceAll('\t', ' '.repeat(width))),
    )
    if (spaced.errorLine === null) return { ...parsed, entries: spaced.entries }
  }
  return parsed
}

function parseSafely(parse: (text: string) => Parsed, text: string): Parsed {
  try {
    return parse(text)
  } catch {
    // The text is nested too deeply for the stack.
    return { entries: [], errorLine: 1 }
  }
}
