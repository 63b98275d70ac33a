/** What the lab and the coding tasks remember in this tab: the tests' results, and whether to reopen the editor. */
import { version } from '../../../../package.json'
import type { Page } from '../../../app/page.ts'
import { migrateLabResults } from '../../../migrations/lab-results.ts'
import type { RunState, Visit } from '../../../session/state.ts'
import { readTabValue, writeTabValue } from '../../../session/storage/storage.ts'
import { createStore, type Store, watchPart } from '../../../session/store.ts'
import { visitOf } from '../../../session/visits.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { saveSettingsOf } from '../../../views/code/editor/custom-script.ts'
import type { Grade } from '../grading/grade.ts'
import type { ScriptCheckResult } from '../worker/script-check.ts'

export interface Results {
  /** Identifies the script and settings that ran; null if the draft did not compile. */
  readonly tested: string | null
  /** Identifies what the editor held. */
  readonly draft: string
  /** Null until the first result. `lost` means that the worker has stopped. */
  readonly outcome: Grade | ScriptCheckResult | 'lost' | null
  readonly diagnostic: Diagnostic | null
  /** The test that the user has chosen. By default the first failure is open. */
  readonly selected: string | null
}

export interface LabState {
  /** By **bench**: a task's name, a protocol's name, or `SAVED_FAILURE`. */
  readonly results: Readonly<Record<string, Results | undefined>>
  /** Whether a lesson has closed the editor. */
  readonly reopensEditor: boolean
}

/** A file of `grade --failures` has a bench of its own, so that it does not replace the user's results. */
export const SAVED_FAILURE = 'saved failure'

const KEY = 'gossip-playground-lab'
const EMPTY: LabState = { results: {}, reopensEditor: false }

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

/** Returns the visit to a failing run, or null if the run is the user's own. A script cannot go home to another protocol. */
export function failureVisitOf(state: RunState): Visit | null {
  const visit = visitOf(state, 'failure')
  if (!visit || visit.home === null) return visit ?? null
  return state.branches[visit.home]?.scenario.protocol === state.wantedScenario.protocol ? visit : null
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
  return lab
}

/** Every stored `version` so far has the same tests. */
function readLab(): LabState {
  try {
    const state: LabState = JSON.parse(readTabValue(KEY) ?? '', readInfinity).state
    const results = Object.entries(state.results).map(([bench, one]) => [
      bench,
      one && interrupted(migrateLabResults(one)),
    ])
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
