/** Reads and writes a sweep's results file: the plan on the first line, then one line per finished block. */
import { err, ok, type Result } from '../../sim/core/result.ts'
import { type Registry, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { type BlockResult, blocksInCell, TRIALS_PER_BLOCK } from './block.ts'
import { MAX_TOTAL_TRIALS, readPlan, type SweepPlan } from './plan.ts'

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

/** A block's line has a few hundred characters. */
const MAX_LINE_LENGTH = 10_000
/** Twice the blocks of the largest plan. */
const MAX_LINES = (2 * MAX_TOTAL_TRIALS) / TRIALS_PER_BLOCK

/** Parses a results file. A torn last line, left by an interrupted write, is ignored. */
export function readResults(text: string, registry: Registry): Result<Results> {
  const [head = '', ...lines] = text.split('\n', MAX_LINES)
  if (lines.length + 1 === MAX_LINES) return err('too-many-values')
  const raw = readJson(head)
  if (!raw.ok) return raw
  const plan = readPlan(raw.value, registry)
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
  const editions = [4, 5, 6].filter((rules) => found.some((one) => one.rules === rules && one.plan !== key))
  const former = new Map(editions.map((rules) => [rules, keyInEdition(rules, raw.value, registry)]))
  const current = found.map((one) => (one.plan === former.get(one.rules) ? { ...one, plan: key } : one))
  return ok({ text: head.trim(), plan: plan.value, found: current })
}

/** By protocol and parameter, the edition that added it. */
const ADDED_IN: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  swim: {
    reapLeft: 5,
    conflictVote: 5,
    coordinates: 5,
    tcpPackets: 6,
    rejoinMs: 6,
    reconnectAll: 6,
    leftTimeoutMs: 6,
  },
  phi: { monitors: 5, seedGossip: 6, digestExchange: 6, rememberRemoved: 6 },
  redis: { redisVersion: 6 },
}

/** Returns the key that a plan had in an edition. A key covers every parameter, so a new default changes it. */
function keyInEdition(rules: number, raw: unknown, registry: Registry): string | null {
  const protocols = registry.protocols.map((protocol) => ({
    ...protocol,
    presets: protocol.presets?.map(({ name, params, former }) => ({
      name,
      params: { ...params, ...former?.(rules) },
    })),
  }))
  const plan = readPlan(raw, { ...registry, protocols }, (written) => {
    const read = readScenario(written, registry, rules)
    if (!read.ok) return read
    const added = ADDED_IN[read.value.protocol] ?? {}
    const params = Object.entries(read.value.params).filter(([name]) => (added[name] ?? 0) <= rules)
    return ok({ ...read.value, params: Object.fromEntries(params) as Scenario['params'] })
  })
  return plan.ok ? plan.value.key : null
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
