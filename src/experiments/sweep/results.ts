/** Reads and writes a sweep's results file: the plan on the first line, then one line per finished block. */
import { err, ok, type Result } from '../../sim/core/result.ts'
import type { Registry } from '../../sim/core/scenario.ts'
import type { BlockResult } from './block.ts'
import { readPlan, type SweepPlan } from './plan.ts'

export interface Results {
  /** The plan's JSON, on one line. */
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

/** Parses a results file. An unterminated last line, left by an interrupted write, is ignored. */
export function readResults(text: string, registry: Registry): Result<Results> {
  const [head = '', ...lines] = text.split('\n').slice(0, -1)
  const raw = readJson(head)
  if (!raw.ok) return raw
  const plan = readPlan(raw.value, registry)
  if (!plan.ok) return plan
  const found: BlockResult[] = []
  for (const [at, line] of lines.entries()) {
    const one = readJson(line)
    if (!one.ok || !isFound(one.value)) return err('not-json', { line: at + 2 })
    found.push(one.value)
  }
  return ok({ text: head, plan: plan.value, found })
}

function isFound(raw: unknown): raw is BlockResult {
  if (typeof raw !== 'object' || raw === null) return false
  const { plan, rules, cell, block, values } = raw as Partial<Record<keyof BlockResult, unknown>>
  return (
    typeof plan === 'string' &&
    [rules, cell, block].every((number) => Number.isSafeInteger(number)) &&
    typeof values === 'object' &&
    values !== null &&
    Object.values(values).every(isMeasured)
  )
}

function isMeasured(raw: unknown): boolean {
  return Array.isArray(raw) && raw.every((value) => value === null || Number.isSafeInteger(value))
}

/** Parses untrusted JSON. Never throws. */
function readJson(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text))
  } catch {
    return err('not-json')
  }
}
