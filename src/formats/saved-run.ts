/** Reads a saved run that may have been edited by hand, and reports what the page would overlook. */

import { MAXIMUM_BRANCHES } from '../session/branches.ts'
import { readSavedRun, type SavedRun } from '../session/share/file.ts'
import { compactViewState, VIEW_STATE_KEYS } from '../session/view-state.ts'
import { type Registry, readScenario } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'
import { check, childOf, entriesOf, type Field, itemsOf, objectOf, reject, warn } from './field.ts'
import { matchName } from './names.ts'
import { checkScenario, cleanAction, cleanScenario } from './scenario.ts'
import { cleanNumber, cleanSwitch, readChoice, readVersion } from './values.ts'

const KEYS = ['format', 'version', 'scenario', 'tick', 'speed', 'digest', 'rules', 'take', 'takes']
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
  readChoice(entry('format'), ['gossip-playground'])
  readVersion(entry('version'))
  /** Each scenario and its place, to find the one that is invalid. */
  const scenarios: [Field, RawScenario][] = []
  const clean = (scenario: Field): RawScenario => {
    const cleaned = cleanScenario(scenario, registry)
    scenarios.push([scenario, cleaned])
    return cleaned
  }
  const scenario = clean(entry('scenario'))
  const { params: timeBase } = checkScenario(entry('scenario'), scenario, registry)
  const branches = entry('takes')
  if (Array.isArray(branches.value) && branches.value.length > MAXIMUM_BRANCHES)
    reject(branches, 'too-many-branches', { maximum: MAXIMUM_BRANCHES })
  const takes = itemsOf(branches, 1, MAXIMUM_BRANCHES).map((branch) => {
    const parts = entriesOf(branch, BRANCH_KEYS, { isOpen: true })
    if (!parts.has('scenario')) reject(childOf(branch, 'scenario'), 'missing-key')
    const cleaned = objectOf(parts, (part, key) => {
      if (key === 'scenario') return clean(part)
      if (key === 'cause') return cleanAction(part, registry.faults, () => undefined)
      return ['id', 'parent', 'cursorTick', 'seenTick'].includes(key) ? cleanNumber(part) : part.value
    })
    return { cause: null, ...cleaned }
  })
  const raw = objectOf(entries, (part, key) => {
    if (key === 'tick') return cleanNumber(part, { unit: 'ticks', timeBase })
    if (key === 'speed') return part.value === 'top' ? 'top' : cleanNumber(part, { fractional: true })
    if (['take', 'rules'].includes(key)) return cleanNumber(part)
    if (['selected', 'observer', 'focus'].includes(key)) return cleanNumber(part, { unit: 'member' })
    if (['view', 'beside'].includes(key)) return matchName(part.value, views ?? []) ?? lowerCase(part.value)
    return key === 'present' ? cleanSwitch(part.value) : part.value
  })
  if (!takes.some((_, index) => index === raw.take))
    reject(entry('take'), 'not-a-choice', { choices: takes.length > 1 ? `0–${takes.length - 1}` : '0' })
  const read = readSavedRun({ ...raw, scenario, takes }, registry)
  if (!read.ok) for (const [place, one] of scenarios) checkScenario(place, one, registry)
  const run = check(branches, read)

  const isShown = (name: unknown): boolean => !name || !views || views.includes(name as string)
  const ignored = [
    ...Object.keys(compactViewState(raw)).filter((key) => raw[key] !== null && !(key in run.looks)),
    ...['view', 'beside'].filter((key) => key in run.looks && !isShown(raw[key])),
    ...(raw.tick !== undefined && raw.tick !== run.tick ? ['tick'] : []),
    ...(raw.speed !== undefined && run.speed === undefined ? ['speed'] : []),
  ]
  for (const key of ignored) warn(entry(key), 'ignored-value')
  // The run that opens is the current branch, so an edit of the copy at the top would have no effect.
  const current = run.branches[run.branch]?.scenario ?? run.scenario
  const copy = readScenario(scenario, registry)
  if (copy.ok && JSON.stringify(copy.value) !== JSON.stringify(current))
    warn(entry('scenario'), 'other-branch', { branch: run.branch + 1 })
  return run
}

function lowerCase(value: unknown): unknown {
  return typeof value === 'string' ? value.toLowerCase() : value
}
