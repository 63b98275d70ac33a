/** What the lab and the coding tasks remember in this tab: the tests' results, and the way back from a failing run. */
import { version } from '../../../../package.json'
import type { Grade } from '../../../experiments/grading/grade.ts'
import type { ScriptCheckResult } from '../../../experiments/page/script-check.ts'
import type { RunState } from '../../../session/state.ts'
import { readTabValue, writeTabValue } from '../../../session/storage/storage.ts'
import { createStore, type Store, watchPart } from '../../../session/store.ts'
import { digestOfText } from '../../../sim/core/records/digest.ts'
import { recordKey, scenarioKey } from '../../../sim/core/same-scenario.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { saveSettingsOf } from '../../../views/code/editor/custom-script.ts'
import type { Page } from '../../page.ts'

export interface Results {
  /** Identifies the script and settings that ran; null if the draft did not compile. */
  readonly subject: string | null
  /** Identifies what the editor held. */
  readonly draft: string
  /** Null until the first result. `lost` means that the worker has stopped. */
  readonly outcome: Grade | ScriptCheckResult | 'lost' | null
  readonly diagnostic: Diagnostic | null
  /** The test that the user has chosen. By default the first failure is open. */
  readonly selected: string | null
}

/** A visit to a run that fails a test or violates an invariant. */
export interface Detour {
  readonly bench: string
  /** The test or the invariant. */
  readonly name: string
  /** The user's own branch; null if the failing run came from a file. */
  readonly home: number | null
}

export interface LabState {
  /** By **bench**: a task's name, a protocol's name, or `SAVED_FAILURE`. */
  readonly results: Readonly<Record<string, Results | undefined>>
  /** By run. A detour stays after the user has left it, because Undo and the list of branches lead back to it. */
  readonly detours: Readonly<Record<string, Detour | undefined>>
  /** Whether a lesson has closed the editor. */
  readonly reopensEditor: boolean
}

/** A file of `grade --failures` has a bench of its own, so that it does not replace the user's results. */
export const SAVED_FAILURE = 'saved failure'

const KEY = 'gossip-playground-lab'
const EMPTY: LabState = { results: {}, detours: {}, reopensEditor: false }

export function labOf(page: Page): Store<LabState> {
  return page.feature(createLab)
}

export function setResults(page: Page, bench: string, results: Results): void {
  const lab = labOf(page)
  lab.set({ results: { ...lab.get().results, [bench]: results } })
}

export function changeResults(page: Page, bench: string, change: Partial<Results>): void {
  const results = labOf(page).get().results[bench]
  if (results) setResults(page, bench, { ...results, ...change })
}

type RunOnBranch = Pick<RunState, 'branch' | 'wantedScenario'>

/** The branch's number is not enough: the tab may since have opened another link, whose branches have the same ones. */
function keyOf({ branch, wantedScenario }: RunOnBranch): string {
  return `${branch} ${digestOfText(scenarioKey(wantedScenario))}`
}

/** Returns the detour that the run belongs to, or null if the run is the user's own. */
export function detourOf({ detours }: LabState, state: RunState): Detour | null {
  const detour = state.wantedScenario.code && detours[keyOf(state)]
  if (!detour) return null
  const hasWayBack =
    detour.home === null || state.branches[detour.home]?.scenario.protocol === state.wantedScenario.protocol
  return hasWayBack ? detour : null
}

export function currentDetour(page: Page): Detour | null {
  return detourOf(labOf(page).get(), page.run.store.get())
}

export function setDetour(page: Page, run: RunOnBranch, detour: Detour | undefined): void {
  const lab = labOf(page)
  lab.set({ detours: { ...lab.get().detours, [keyOf(run)]: detour } })
}

function createLab(page: Page): Store<LabState> {
  const { run, route, editor } = page
  const lab = createStore(readLab())
  lab.watch(() => writeTabValue(KEY, JSON.stringify({ version, state: lab.get() }, writeInfinity)))
  watchPart(run.store, 'wantedScenario', saveSettingsOf)

  let lesson = route.get().lesson
  watchPart(route, 'lesson', (next) => {
    if (lesson === null && editor.get().line !== null) lab.set({ reopensEditor: true })
    lesson = next
  })

  let last = run.store.get()
  run.store.watch(() => {
    const [before, now] = [last, run.store.get()]
    last = now
    if (now.wantedScenario === before.wantedScenario || !continuesRun(before, now)) return
    const detour = detourOf(lab.get(), before)
    if (detour && !detourOf(lab.get(), now)) setDetour(page, now, detour)
  })
  return lab
}

/** Whether a change only gives the run another fault or setting, so that a failing run still has the test's faults. */
function continuesRun(before: RunState, now: RunState): boolean {
  const [old, next] = [before.wantedScenario, now.wantedScenario]
  if (next.code?.text !== old.code?.text) return false
  if (now.branch < before.branches.length) return now.branch === before.branch
  return now.branches[now.branch]?.parent === before.branch || keepsFaults(old, next)
}

function keepsFaults(old: Scenario, next: Scenario): boolean {
  if (old.actions.length === 0) return next.actions.length === 0 && next.nodes === old.nodes
  const faults = new Set(old.actions.map(recordKey))
  return next.actions.some((action) => faults.has(recordKey(action)))
}

/** Another version may have other tests, so its results are not read. */
function readLab(): LabState {
  try {
    const stored = JSON.parse(readTabValue(KEY) ?? '', readInfinity)
    if (stored.version !== version) return EMPTY
    const state: LabState = { ...EMPTY, ...stored.state }
    const results = Object.entries(state.results).map(([bench, one]) => [bench, one && interrupted(one)])
    return { ...state, results: Object.fromEntries(results) }
  } catch {
    return EMPTY
  }
}

/** A reload ends the tests that were running. */
function interrupted(results: Results): Results | undefined {
  const { outcome } = results
  if (outcome === null || outcome === 'lost') return undefined
  if ('broken' in outcome) return outcome.isOver ? results : undefined
  const tests = outcome.tests.map((test) =>
    test.status === 'pending' ? ({ ...test, status: 'skipped' } as const) : test,
  )
  return { ...results, outcome: { ...outcome, tests } }
}

/** JSON has no infinite numbers, and a finding has one for an absent timestamp. */
function writeInfinity(_key: string, value: unknown): unknown {
  return typeof value === 'number' && !Number.isFinite(value) ? { infinite: Math.sign(value) } : value
}

function readInfinity(_key: string, value: unknown): unknown {
  const { infinite } = Object(value)
  return typeof infinite === 'number' ? infinite * Number.POSITIVE_INFINITY : value
}
