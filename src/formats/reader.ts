/**
 * The reader of files, which the page, the command and the library share. It decodes bytes, parses text,
 * detects the kind of the content and validates it. `docs/files.md` states the rules and the limits.
 */

import { LESSON_KEYS, readWrittenLesson, type WrittenLesson } from '../features/course/lesson-file.ts'
import { readWrittenPlan, type WrittenPlan } from '../features/experiments/plan-file.ts'
import { MAX_PLAN_SIZE, PLAN_KEYS } from '../features/experiments/sweep/plan.ts'
import { measuredEdition, type Results, readResults } from '../features/experiments/sweep/results.ts'
import { readWrittenIncident } from '../features/logs/incident-file.ts'
import { rootBranch } from '../session/branches.ts'
import { MAX_FILE_LENGTH, type SavedRun } from '../session/share/file.ts'
import { err, type FileKind, type InputError, type Result } from '../sim/core/result.ts'
import { isRecord, type Registry, type Scenario } from '../sim/core/scenario.ts'
import type { Incident } from '../sim/trace/incident.ts'
import { EARLIER_EDITIONS, readQuietly, readRules } from './editions.ts'
import { decodeLossily, decodeText } from './encoding.ts'
import { attempt, check, childOf, type Field, fieldNamed, Rejection, reject, rootField } from './field.ts'
import { parseJson } from './json.ts'
import { matchName } from './names.ts'
import { readWrittenRun } from './saved-run.ts'
import { cleanAction, readWrittenScenario, WRITTEN_SCENARIO_KEYS, warnOfFormerScenario } from './scenario.ts'

/** What a file holds. A bare scenario is a run with one branch, and `scenario` is that of the current branch. */
export type Content = { readonly warnings: readonly InputError[] } & (
  | { readonly kind: 'scenario' | 'run'; readonly scenario: Scenario; readonly run: SavedRun }
  | ({ readonly kind: 'lesson'; readonly written: object } & WrittenLesson)
  | ({ readonly kind: 'plan'; readonly written: object } & WrittenPlan)
  | ({ readonly kind: 'results' } & Results)
  | { readonly kind: 'incident'; readonly incident: Incident }
)

export type Kind = Content['kind']
export type ContentOf<K extends Kind> = Content & { readonly kind: K }

export const ALL_KINDS = ['scenario', 'run', 'lesson', 'plan', 'results', 'incident'] as const

/** No character takes more than three bytes per UTF-16 unit, so a larger file is too long in any encoding. */
export const MAX_FILE_BYTES = 3 * MAX_FILE_LENGTH
/** The results of the largest plan fit, and so does their text in a JavaScript string. */
export const MAX_RESULTS_BYTES = 500_000_000
export const TOO_LONG = err('too-long', { maximum: MAX_FILE_LENGTH })

interface Options {
  readonly registry: Registry
  /** The registry for scenarios and saved runs, if they can be larger than those of lessons and plans. */
  readonly runRegistry?: Registry
  /** The names of the page's views. Without them, a view's name is not checked. */
  readonly views?: readonly string[]
}

/**
 * Reads the bytes of a file, its text, or its parsed JSON, which must be of one of the `kinds`. Never throws,
 * whatever the file holds.
 */
export function readFile<K extends Kind>(
  input: unknown,
  kinds: readonly K[],
  options: Options,
): Result<ContentOf<K>> {
  return attempt(() => {
    const root = rootField(input)
    const text = textOf(root, kinds)
    const content = text === null ? readJson(root, kinds, options) : readText(text, root, kinds, options)
    return content as ContentOf<K>
  })
}

/** Reads the scenario of any input that has one. */
export function readScenarioFile(input: unknown, registry: Registry): Result<ContentOf<'scenario' | 'run'>> {
  // A word is not an attempt at JSON.
  if (typeof input === 'string' && !input.includes('{')) return err('not-a-scenario')
  return readFile(input, ['scenario', 'run'], { registry })
}

/** Converts the spellings of an action for this scenario to the clean form. It is validated when it is applied. */
export function readActionInput(input: unknown, { params }: Scenario, { faults }: Registry): Result<unknown> {
  return attempt(() => cleanAction(rootField(input), faults, () => params))
}

/** Whether the start of a file shows that it holds results, which may be longer than other files. */
export function startsLikeResults(start: Uint8Array): boolean {
  return decodeLossily(start.subarray(0, MAX_PLAN_SIZE)).includes('}\n{"plan":"')
}

/** Returns the input's text, or null if it is already parsed. */
function textOf(root: Field, kinds: readonly Kind[]): string | null {
  const input = root.value instanceof ArrayBuffer ? new Uint8Array(root.value) : root.value
  if (typeof input === 'string')
    return input.length > MAX_FILE_LENGTH ? check(root, TOO_LONG) : input.replace(/^\ufeff/, '')
  if (!(input instanceof Uint8Array)) return null
  if (input.length > MAX_FILE_LENGTH && kinds.includes('results') && startsLikeResults(input))
    return check(root, decodeText(input))
  if (input.length > MAX_FILE_BYTES) return check(root, TOO_LONG)
  return textOf({ ...root, value: check(root, decodeText(input)) }, kinds)
}

/** Blanks a Markdown code fence around the text, which comes along from a chat or a README. Lines keep their numbers. */
function withoutFence(text: string): string {
  const end = text.trimEnd().length - '```'.length
  const isFenced = text.trimStart().startsWith('```') && text.startsWith('```', end)
  return isFenced ? text.slice(0, end).replace(/```\w*/, '') : text
}

function readText(written: string, root: Field, kinds: readonly Kind[], options: Options): Content {
  const unfenced = withoutFence(written)
  const text = unfenced.includes('\n') ? unfenced : unfenced.replaceAll('\r', '\n')
  if (text.trim() === '') reject(root, 'empty-file')
  const parse = (json: string): Field => ({ ...root, value: check(root, parseJson(json)) })
  const embedded = planInExport(text)
  if (embedded !== null) {
    expectKind(root, 'table', kinds.includes('plan'))
    return readJson(parse(embedded), kinds, options)
  }
  if (/^round,time_ms,|^n\d+ [{"]/.test(text)) expectKind(root, 'export', false)
  // JSON Lines: the first line is a whole object, and another follows.
  const start = text.length - text.trimStart().length
  const end = text.indexOf('\n', start)
  const head = text.slice(0, Math.max(0, end)).trim()
  const rest = text.slice(end + 1).trimStart()
  // A sweep that has not finished a block yet has written only its plan.
  const isOnlyLine = rest === '' && kinds.includes('results') && !kinds.includes('plan')
  const first = head.endsWith('}') && (/^[{[]/.test(rest) || isOnlyLine) ? parseJson(head) : null
  if (first?.ok && isRecord(first.value)) {
    const { rules, scenario, events } = first.value
    // The export of a trace starts with the scenario that produced it.
    if (isRecord(scenario) && events && kinds.includes('scenario'))
      return readJson({ ...root, value: { rules, ...scenario } }, kinds, options)
    if (scenario && events) expectKind(root, 'export', false)
    if (kindOf(first.value, kinds) === 'plan') {
      expectKind(root, 'results', kinds.includes('results'))
      const asWritten = readResults(text.slice(start), options.registry)
      if (asWritten.ok) return { kind: 'results', ...asWritten.value, warnings: [] }
      // The plan may have been edited, and its own reader names the place of an error.
      const plan = readWrittenPlan(
        { ...root, value: first.value },
        options.registry,
        measuredEdition(text.slice(start)),
      )
      const results = check(root, readResults(plan.text + text.slice(end), options.registry))
      return { kind: 'results', ...results, warnings: root.source.warnings }
    }
  }
  return readJson(parse(text), kinds, options)
}

/** Returns the plan that an experiment's CSV has on its last line, or its SVG chart in its metadata. */
function planInExport(text: string): string | null {
  if (text.startsWith('<svg')) {
    const [start, end] = [text.indexOf('<metadata>{'), text.indexOf('</metadata>')]
    if (start < 0 || end < start) return null
    const escaped = text.slice(start + '<metadata>'.length, end)
    return escaped.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&')
  }
  if (!/^(sep=.\s+)?"?line"?[,;\t]"?across\b/.test(text)) return null
  const last = text.trimEnd().slice(text.trimEnd().lastIndexOf('\n') + 1)
  const json = last.slice(last.indexOf('{'), last.lastIndexOf('}') + 1)
  if (last.startsWith('"# {')) return json.replaceAll('""', '"')
  return last.startsWith('# {') ? json : null
}

/** If a file that names no edition is valid only under an earlier one, its error says so. */
function readJson(field: Field, kinds: readonly Kind[], options: Options): Content {
  const read = attempt(() => readContent(field, kinds, options))
  if (read.ok) return read.value
  const { code, values } = read.error
  if (isRecord(field.value) && fieldNamed(field, 'rules').value === undefined) {
    const { value } = field
    const validEdition = EARLIER_EDITIONS.findLast((rules) =>
      readQuietly({ ...field, value: { ...value, rules } }, (quiet) => readContent(quiet, kinds, options)),
    )
    if (validEdition) throw new Rejection({ code, values: { ...values, validEdition } })
  }
  throw new Rejection(read.error)
}

function readContent(
  field: Field,
  kinds: readonly Kind[],
  { registry, runRegistry = registry, views }: Options,
): Content {
  const { warnings } = field.source
  const found = kindOf(field.value, kinds)
  const kind = found === 'table' ? 'plan' : found
  expectKind(field, found, kinds.includes(kind as Kind))
  if (found === 'table') {
    const plan = childOf(field, 'plan', (field.value as { plan: unknown }).plan)
    const rules = readQuietly(fieldNamed(field, 'rules'), readRules) ?? undefined
    return {
      kind: 'plan',
      ...readWrittenPlan(plan, registry, rules),
      written: plan.value as object,
      warnings,
    }
  }
  const written = field.value as object
  if (kind === 'plan') return { kind, ...readWrittenPlan(field, registry), written, warnings }
  if (kind === 'incident') return { kind, incident: readWrittenIncident(field), warnings }
  if (kind === 'lesson') return { kind, ...readWrittenLesson(field, registry, views), written, warnings }
  if (kind === 'run') {
    const run = readWrittenRun(field, runRegistry, views)
    return { kind, scenario: run.branches[run.branch]?.scenario ?? run.scenario, run, warnings }
  }
  const { scenario } = readWrittenScenario(field, runRegistry)
  warnOfFormerScenario(field, runRegistry)
  const run = {
    scenario,
    tick: 0,
    viewState: {},
    digest: null,
    branches: [rootBranch(0, scenario)],
    branch: 0,
  }
  return { kind: 'scenario', scenario, run, warnings }
}

function expectKind(root: Field, kind: FileKind, isAccepted: boolean): void {
  if (!isAccepted) reject(root, 'wrong-kind', { kind })
}

/** An object with more keys than this is rejected for one of the first. */
const MAX_KEYS = 100

/** For each report that the command prints, a key that no other file has. */
const REPORT_KEYS = [
  'inFlight', // run
  'firstSuspicion', // detect
  'quantiles', // spread and theory
  'tLast', // rumour
  'share', // stale
  'roundsNeeded', // mistake
  'happened', // storm
  'isWhole', // follow
  'verdict', // advise
  ...['lesson', 'cells', 'blocks', 'incident'], // check
]

/** Detects the kind by the keys that only it has, or else by the most keys in common. */
function kindOf(value: unknown, expected: readonly Kind[]): FileKind {
  const written = isRecord(value) ? Object.keys(value).slice(0, MAX_KEYS) : []
  const count = (...keys: readonly string[]): number => written.filter((key) => matchName(key, keys)).length
  if (count('takes') > 0 || count('format', 'scenario') === 2) return 'run'
  if (count('questions', 'question') > 0) return 'lesson'
  if (isRecord(value) && value.plan && value.rows) return 'table'
  if (count('measure', 'across') > 0) return 'plan'
  // This is what a link holds.
  if (count('scenario') > 0 && count(...PLAN_KEYS) === count('scenario', 'version', 'rules')) return 'run'
  if (count('rules') > 0 && count(...REPORT_KEYS) > 0) return 'report'
  if (count('events', 'findings') === 2) return 'report'
  if (count('system', 'members', 'events') >= 2) return 'incident'
  const scores = {
    scenario: count(...WRITTEN_SCENARIO_KEYS),
    plan: count(...PLAN_KEYS),
    lesson: count(...LESSON_KEYS),
  }
  const best = Math.max(...Object.values(scores))
  const likely = (['scenario', 'plan', 'lesson'] as const).filter((kind) => scores[kind] === best)
  return likely.find((kind) => expected.includes(kind)) ?? (best > 0 ? likely[0] : undefined) ?? 'other'
}
