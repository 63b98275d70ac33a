/**
 * The run file format: versioned JSON with everything that a link holds, plus the branches. Files are
 * untrusted input.
 */
import { readStoredScenario } from '../../migrations/scenarios.ts'
import { abbreviateValue, err, ok, type Result } from '../../sim/core/result.ts'
import { type Action, isRecord, type Registry, readAction } from '../../sim/core/scenario.ts'
import { type Branch, CHANGE_KINDS, MAXIMUM_BRANCHES } from '../branches.ts'
import { writeSpeed } from '../player/player-state.ts'
import type { Visit } from '../state.ts'
import { readPosition, readShared, type SharedRun } from './link.ts'

/** A file's contents. */
export interface SavedRun extends SharedRun {
  readonly branches: readonly Branch[]
  /** The current branch. */
  readonly branch: number
  readonly failedTest?: FailedTest | undefined
  /** Stored beside the file of a tab or a frame, and never in one. */
  readonly visits?: readonly Visit[]
}

/** The test whose failure was saved, by `grade` or from the lab. The page runs it again, so the file need not be believed. */
export interface FailedTest {
  readonly name: string
  /** The coding task that the test belongs to. */
  readonly task?: string
}

const FORMAT = 'gossip-playground'
const VERSION = 1
/** In characters. */
export const MAX_FILE_LENGTH = 20_000_000
const MAXIMUM_NAME_CHARACTERS = 80

/**
 * Leaves out the branches that have another script than the current one. A file is sent to others, and must not give
 * away text that its sender does not see.
 */
export function withoutOtherScripts(run: SavedRun): SavedRun {
  const shown = run.scenario.code?.text
  const kept = run.branches.filter(({ scenario: { code } }) => !code || code.text === shown)
  const newIds = new Map(kept.map(({ id }, index) => [id, index]))
  const branches = kept.map((branch, id): Branch => {
    const parent = newIds.get(branch.parent ?? -1) ?? null
    return { ...branch, id, parent, cause: parent === null ? null : branch.cause }
  })
  return { ...run, branches, branch: newIds.get(run.branch) as number }
}

/**
 * Serialises a run, or fails if the file would be too long to open again. The length is checked branch by
 * branch, since JavaScript strings have a maximum. For compatibility, the format calls a branch a "take".
 */
export function serializeRunFile({
  branches,
  branch: take,
  viewState,
  speed,
  ...shared
}: SavedRun): Result<string> {
  const rest = { format: FORMAT, version: VERSION, ...shared, speed: writeSpeed(speed), ...viewState, take }
  const opening = `${JSON.stringify(rest).slice(0, -1)},"takes":[`
  const closing = ']}\n'
  const parts: string[] = []
  // The first branch has no comma before it.
  let length = opening.length + closing.length - 1
  for (const one of branches) {
    const part = JSON.stringify(one)
    length += part.length + 1
    if (length > MAX_FILE_LENGTH) return err('too-long-for-file', { maximum: MAX_FILE_LENGTH })
    parts.push(part)
  }
  return ok(`${opening}${parts.join(',')}${closing}`)
}

/**
 * Parses what `serializeRunFile` wrote, such as the tab's snapshot. Never throws. Files that people may have
 * edited go through `src/formats`.
 */
export function parseRunFile(text: string, registry: Registry): Result<SavedRun> {
  if (text.length > MAX_FILE_LENGTH) return err('too-long', { maximum: MAX_FILE_LENGTH })
  let raw: unknown
  try {
    raw = JSON.parse(text)
  } catch {
    return err('not-json')
  }
  if (!isRecord(raw)) return err('not-a-scenario')
  if (raw.format !== FORMAT) return err('not-a-scenario')
  if (raw.version !== VERSION) return err('unknown-version', { value: abbreviateValue(raw.version) })
  return readSavedRun(raw, registry)
}

/** Validates the JSON of a saved run, given in the clean form. */
export function readSavedRun(raw: Readonly<Record<string, unknown>>, registry: Registry): Result<SavedRun> {
  const shared = readShared(raw, registry)
  if (!shared.ok) return shared
  const branches = readBranches(raw.takes, registry, shared.value.rules)
  if (!branches.ok) return branches
  const branch = branches.value.findIndex(({ id }) => id === raw.take)
  if (branch < 0) return err('not-a-scenario')
  const failedTest = readFailedTest(raw.failedTest)
  return ok({ ...shared.value, branches: branches.value, branch, ...(failedTest && { failedTest }) })
}

function readFailedTest(raw: unknown): FailedTest | null {
  if (!isRecord(raw) || typeof raw.name !== 'string') return null
  return { name: raw.name, ...(typeof raw.task === 'string' && { task: raw.task }) }
}

function readBranches(raw: unknown, registry: Registry, rules?: number): Result<readonly Branch[]> {
  if (!Array.isArray(raw)) return err('not-a-scenario')
  if (raw.length > MAXIMUM_BRANCHES) return err('too-many-branches', { maximum: MAXIMUM_BRANCHES })
  const branches: Branch[] = []
  for (const item of raw) {
    const branch = readBranch(item, branches, registry, rules)
    if (!branch.ok) return branch
    branches.push(branch.value)
  }
  return ok(branches)
}

/** A parent must precede its children, which rules out cycles. */
function readBranch(
  raw: unknown,
  earlier: readonly Branch[],
  registry: Registry,
  rules?: number,
): Result<Branch> {
  if (!isRecord(raw)) return err('not-a-scenario')
  const scenario = readStoredScenario(raw.scenario, registry, rules)
  if (!scenario.ok) return scenario
  let cause: Action | null = null
  if (raw.cause !== null) {
    const action = readAction(raw.cause, {
      faults: registry.faults,
      nodes: scenario.value.nodes,
      // The cause may be a removed join, whose node is no longer in the scenario.
      maxNodes: registry.maximumNodes,
    })
    if (!action.ok) return action
    cause = action.value
  }
  const parent = earlier.find(({ id }) => id === raw.parent)?.id ?? null
  const name = typeof raw.name === 'string' ? raw.name.slice(0, MAXIMUM_NAME_CHARACTERS) : null
  const cursorTick = readPosition(raw.cursorTick, 0)
  return ok({
    id: earlier.length,
    parent,
    cause,
    change: CHANGE_KINDS.find((change) => change === raw.change) ?? 'act',
    scenario: scenario.value,
    cursorTick,
    seenTick: readPosition(raw.seenTick, cursorTick),
    name,
  })
}
