/** Reads and writes a sweep's results file: the plan on the first line, then one line per finished block. */
import { asKeyedIn } from '../../../migrations/result-keys.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'
import { isRecord, type Registry, readEdition } from '../../../sim/core/scenario.ts'
import { type BlockResult, blocksInCell, TRIALS_PER_BLOCK } from './block.ts'
import { MAX_TOTAL_TRIALS, planKey, planText, readPlan, type SweepPlan } from './plan.ts'

export interface Results {
  /** The plan's JSON, on one line. It names its rules edition. */
  readonly text: string
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
}

/** Returns the first line of the file, given the plan's JSON. */
export function formatPlanLine(text: string): string {
  return `${JSON.stringify(JSON.parse(text))}\n`
}

/** Returns the line for a block. */
export function formatBlockLine(found: BlockResult): string {
  return `${JSON.stringify(found)}\n`
}

/** A block's line has a few hundred characters. */
const MAX_LINE_LENGTH = 10_000
/** Twice the blocks of the largest plan. */
const MAX_LINES = (2 * MAX_TOTAL_TRIALS) / TRIALS_PER_BLOCK

/** Returns the rules edition that measured a file's first block, if it has one and this version knows it. */
export function measuredEdition(text: string): number | undefined {
  const line = /\n\s*(.*)/.exec(text)?.[1] ?? ''
  const block = line.length <= MAX_LINE_LENGTH ? readJson(line) : null
  const rules = block?.ok && isFound(block.value) ? readEdition(block.value.rules) : null
  return rules?.ok ? rules.value : undefined
}

/**
 * Parses a results file. A torn last line, left by an interrupted write, is ignored. Results count ticks, so a plan
 * that names no edition is read under the one that measured it.
 */
export function readResults(text: string, registry: Registry): Result<Results> {
  const [head = '', ...lines] = text.split('\n', MAX_LINES)
  if (lines.length + 1 === MAX_LINES) return err('too-many-values')
  const raw = readJson(head)
  if (!raw.ok) return raw
  if (!isRecord(raw.value)) return err('missing', { name: 'a plan' })
  const rules = measuredEdition(text)
  const plan = readPlan({ rules, ...raw.value }, registry)
  if (!plan.ok) return plan
  const [cells, blocks] = [plan.value.cells.length, blocksInCell(plan.value)]
  const found: BlockResult[] = []
  for (const [at, line] of lines.entries()) {
    if (line.trim() === '') continue
    const one = line.length <= MAX_LINE_LENGTH ? readJson(line) : null
    if (one?.ok === false && at === lines.length - 1) break
    if (!one?.ok || !isFound(one.value) || one.value.cell >= cells || one.value.block >= blocks)
      return err('not-a-block', { line: at + 2 })
    found.push(one.value)
  }
  const { key } = plan.value
  const editions = new Set(found.map((one) => one.rules).filter((edition) => edition < RULES_EDITION))
  const former = new Map([...editions].map((edition) => [edition, keyInEdition(edition, plan.value)]))
  const current = found.map((one) => (one.plan === former.get(one.rules) ? { ...one, plan: key } : one))
  return ok({ text: planText(raw.value, rules), plan: plan.value, found: current })
}

/** Returns the key that a plan had in an edition. */
function keyInEdition(rules: number, plan: SweepPlan): string {
  const cells = plan.cells.map(({ scenario, ...cell }) => ({ ...cell, scenario: asKeyedIn(rules, scenario) }))
  return planKey({ ...plan, cells })
}

function isFound(raw: unknown): raw is BlockResult {
  if (typeof raw !== 'object' || raw === null) return false
  const { plan, rules, cell, block, values } = raw as Partial<Record<keyof BlockResult, unknown>>
  return (
    typeof plan === 'string' &&
    [rules, cell, block].every((number) => Number.isSafeInteger(number) && Number(number) >= 0) &&
    typeof values === 'object' &&
    values !== null &&
    Object.values(values).every(isMeasured)
  )
}

function isMeasured(raw: unknown): boolean {
  return (
    Array.isArray(raw) &&
    raw.length <= TRIALS_PER_BLOCK &&
    raw.every((value) => value === null || Number.isSafeInteger(value))
  )
}

/** Parses untrusted JSON. Never throws. */
function readJson(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text))
  } catch {
    return err('not-json')
  }
}
