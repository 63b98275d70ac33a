/** Reads a saved run that may have been edited by hand, and reports what the page would overlook. */

import { editionIn } from '../migrations/editions.ts'
import { MAXIMUM_BRANCHES } from '../session/branches.ts'
import { readSavedRun, type SavedRun } from '../session/share/file.ts'
import { compactViewState, VIEW_STATE_KEYS } from '../session/view-state.ts'
import { sameScenario } from '../sim/core/same-scenario.ts'
import { type Registry, readAction } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'
import { check, childOf, entriesOf, type Field, itemsOf, objectOf, reject, warn } from './field.ts'
import { matchName } from './names.ts'
import {
  checkScenario,
  cleanAction,
  cleanScenario,
  readWrittenScenario,
  warnOfFormerScenario,
} from './scenario.ts'
import { cleanNumber, cleanSwitch, readChoice, readVersion } from './values.ts'

type Json = Readonly<Record<string, unknown>>

const KEYS = [
  'format',
  'version',
  'scenario',
  'tick',
  'stepping',
  'speed',
  'digest',
  'rules',
  'take',
  'takes',
  'failedTest',
]
/** The first files also had `original`, which nothing reads any more. */
const BRANCH_KEYS = [
  'id',
  'parent',
  'cause',
  'change',
  'name',
  'scenario',
  'cursorTick',
  'seenTick',
  'original',
]

/** Reads and validates a saved run. `views` are the names of the page's views, if they are known. */
export function readWrittenRun(field: Field, registry: Registry, views?: readonly string[]): SavedRun {
  const entries = entriesOf(field, [...KEYS, ...VIEW_STATE_KEYS], { isOpen: true })
  const entry = (key: string): Field => entries.get(key) ?? childOf(field, key)
  if (entries.has('format')) readChoice(entry('format'), ['gossip-playground'])
  readVersion(entry('version'))
  const edition = editionIn({ digest: entry('digest').value, rules: cleanNumber(entry('rules')) })
  const { clean: scenario, scenario: copy } = readWrittenScenario(entry('scenario'), registry, edition)
  if (edition === undefined) warnOfFormerScenario(entry('scenario'), registry)
  const raw = objectOf(entries, (part, key) => cleanRunValue(part, key, copy.params, views))
  const list = entry('takes')
  if (Array.isArray(list.value) && list.value.length > MAXIMUM_BRANCHES)
    reject(list, 'too-many-branches', { maximum: MAXIMUM_BRANCHES })
  const items = entries.has('takes') ? itemsOf(list, 1, MAXIMUM_BRANCHES) : [childOf(list, 0, { scenario })]
  const takes = items.map((item) => cleanBranch(item, registry, edition))
  const { take = 0 } = raw
  if (!takes.some((_, index) => index === take))
    reject(entry('take'), 'not-a-choice', { choices: takes.length > 1 ? `0–${takes.length - 1}` : '0' })
  const read = readSavedRun({ ...raw, scenario, take, takes }, registry)
  if (!read.ok) for (const [at, item] of items.entries()) checkBranch(item, takes[at] ?? {}, registry)
  const run = check(list, read)

  const { viewState, tick, stepping, speed, digest, rules } = run
  const isShown = (name: unknown): boolean => !name || !views || views.includes(name as string)
  const given = {
    ...compactViewState(raw),
    tick: raw.tick,
    stepping: raw.stepping,
    speed: raw.speed,
    digest: raw.digest,
    rules: raw.rules,
  }
  warnOfChanges(field, given, {
    ...viewState,
    tick,
    stepping,
    speed: raw.speed === 'top' ? 'top' : speed,
    digest,
    rules,
  })
  for (const key of ['view', 'beside'])
    if (key in viewState && !isShown(raw[key])) warn(entry(key), 'ignored-value')
  for (const [at, item] of items.entries()) {
    const { parent, change, name, cursorTick, seenTick } = takes[at] ?? {}
    warnOfChanges(item, { parent, change, name, cursorTick, seenTick }, { ...run.branches[at] })
  }
  // The run that opens is the current branch, so an edit of the copy at the top has no effect.
  const current = run.branches[run.branch]
  if (!current || !sameScenario(run.scenario, current.scenario))
    warn(entry('scenario'), 'other-branch', { branch: run.branch + 1 })
  return run
}

function cleanRunValue(
  field: Field,
  key: string,
  timeBase: TimeBase,
  views: readonly string[] = [],
): unknown {
  const { value } = field
  if (key === 'tick') return cleanNumber(field, { unit: 'ticks', timeBase })
  if (key === 'speed') return value === 'top' ? value : cleanNumber(field, { fractional: true })
  if (key === 'take' || key === 'rules') return cleanNumber(field)
  if (['selected', 'observer', 'focus'].includes(key)) return cleanNumber(field, { unit: 'member' })
  if (key === 'present' || key === 'hideTruth') return cleanSwitch(value)
  if (typeof value !== 'string') return value
  if (key === 'view' || key === 'beside') return matchName(value, views) ?? value.toLowerCase()
  return key === 'caption' ? value.trim() || null : value.toLowerCase()
}

function cleanBranch(field: Field, registry: Registry, rules?: number): Json {
  const entries = entriesOf(field, BRANCH_KEYS, { isOpen: true })
  if (!entries.has('scenario')) reject(childOf(field, 'scenario'), 'missing-key')
  const clean = objectOf(entries, (part, key) => {
    if (key === 'scenario') return cleanScenario(part, registry, {}, rules)
    if (key === 'cause') return cleanAction(part, registry.faults, () => undefined)
    return ['id', 'parent', 'cursorTick', 'seenTick'].includes(key) ? cleanNumber(part) : part.value
  })
  if (rules === undefined) warnOfFormerScenario(entries.get('scenario') as Field, registry)
  return { cause: null, ...clean }
}

/** Finds the place of an error in a branch. */
function checkBranch(field: Field, { scenario, cause }: Json, registry: Registry): void {
  const { nodes } = checkScenario(childOf(field, 'scenario'), scenario as RawScenario, registry)
  const context = { faults: registry.faults, nodes, maxNodes: registry.maximumNodes }
  if (cause !== null) check(childOf(field, 'cause'), readAction(cause, context))
}

/** Warns of each value that the run's own reader dropped, clamped or cut. */
function warnOfChanges(parent: Field, given: Json, read: Json): void {
  for (const [key, value] of Object.entries(given)) {
    const isKept =
      typeof value === 'object' ? value === null || key in read : value === undefined || value === read[key]
    if (!isKept) warn(childOf(parent, key), 'ignored-value')
  }
}
