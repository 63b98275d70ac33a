/** The commands that begin and end a visit. */

import { sameScenario } from '../../sim/core/same-scenario.ts'
import { readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { rootBranch } from '../branches.ts'
import { areSame } from '../equality.ts'
import { replaceView } from '../page-parts.ts'
import { closingIncident, type RunState, type Visit } from '../state.ts'
import type { ViewState } from '../view-state.ts'
import { visitOf, visitsAfter } from '../visits.ts'
import { openBranches, openScenario, switchTo } from './branch-commands.ts'
import type { CommandContext } from './reconciler.ts'

export interface VisitCommands {
  /** Begins a visit, and resolves to whether the user is still there. One that follows another of its kind has the same home. */
  visit(request: VisitRequest): Promise<boolean>
  /**
   * Returns home, if such a visit is under way. A lesson's branches are discarded if all have one of its `scenarios`.
   * Other visits stay, because Undo and the list of branches lead back to them. Redo is kept if no run was changed.
   */
  leave(kind: Visit['kind'], scenarios?: readonly Scenario[]): Promise<void>
}

interface VisitRequest extends Pick<Visit, 'kind' | 'name' | 'bench'> {
  /** A lesson opens its own runs. Any other visit without a scenario is to the run that a file has just opened. */
  readonly scenario?: Scenario
  readonly tick?: number
}

/** The session as a visit found it. A reload does not keep this. */
interface Departure extends RunState {
  readonly view: Partial<ViewState>
  readonly roundsPerSecond: number
  /** The runs that `visit` has opened since. */
  readonly visited: Scenario[]
}

/** Visits of one kind can have different homes, and the list of branches leads back to any of them. */
const departureKey = (kind: Visit['kind'], home: Visit['home']): string => `${kind} ${home}`

export function createVisitCommands(parts: CommandContext): VisitCommands {
  const { loadRegistry, store, viewState, cursor, commands, wanted, reportError } = parts
  const departures = new Map<string, Departure>()

  let last = store.get()
  store.watch(() => {
    const before = last
    last = store.get()
    if (last.branches.length !== before.branches.length) store.set({ visits: visitsAfter(before, last) })
  })

  const visit: VisitCommands['visit'] = async ({ kind, scenario, tick, ...labels }) => {
    const state = store.get()
    const current = visitOf(state, kind)
    let home = current ? current.home : state.branch
    const key = departureKey(kind, home)
    if (!current || !departures.has(key)) {
      // After a reload, the view may be the visit's own, with its comparison.
      const view = home === state.branch ? viewState.get() : {}
      const { roundsPerSecond } = cursor.store.get()
      departures.set(key, { ...state, branches: wanted.branches, view, roundsPerSecond, visited: [] })
    }
    if (scenario) {
      const read = reportError(readScenario(scenario, loadRegistry))
      if (!read.ok) return false
      const isShown = current && sameScenario(wanted.scenario, read.value)
      const opening = { tick, isUndoable: true }
      if (!isShown && !openBranches(parts, [rootBranch(0, read.value)], 0, opening).ok) return false
      // The comparison belongs to the run that was left.
      if (!isShown) viewState.set({ twin: null })
      departures.get(key)?.visited.push(read.value)
    } else if (kind !== 'lesson') home = null
    const now = store.get()
    const branches = kind === 'lesson' ? [] : [now.branch]
    const others = now.visits.filter((one) => one.kind !== kind || !areSame(one.branches, branches))
    store.set({ ...closingIncident(now), visits: [...others, { kind, home, branches, ...labels }] })
    if (scenario) await wanted.caughtUp()
    return visitOf(store.get(), kind) !== undefined
  }

  const leave: VisitCommands['leave'] = async (kind, scenarios = []) => {
    const { visits, branch, branches, replay } = store.get()
    const current = visitOf(store.get(), kind)
    if (!current) return
    const key = departureKey(kind, current.home)
    const departure = departures.get(key)
    // A lesson's own logs are not worth reopening.
    if (kind === 'lesson' && replay !== departure?.replay) store.set({ replay: null })
    const home = current.home === null ? undefined : branches[current.home]
    if (!home) {
      void openScenario(parts, { ...wanted.scenario, actions: [] })
      // If the visited run had no faults, this one has been taken for its continuation.
      store.set({ visits })
    } else if (home.id !== branch) void switchTo(parts, home)
    // The user goes on debugging in the view that they have chosen for it.
    if (kind !== 'failure') replaceView(parts, departure?.view ?? {})
    if (kind === 'lesson') {
      store.set({ visits: visits.filter((one) => one.kind !== kind) })
      if (departure) undoLesson(parts, departure, scenarios)
    }
    if (departure) {
      if (isUnchanged(parts, departure)) store.set({ undone: departure.undone })
      // If the visit is entered and left again, these steps may have been redone already.
      departures.set(key, { ...departure, undone: [] })
    }
    await wanted.caughtUp()
  }

  return {
    visit: (request) => commands.run(() => visit(request)),
    leave: (kind, scenarios) => commands.run(() => leave(kind, scenarios)),
  }
}

/** Whether the user is back on the branch that they left, and has changed neither their own runs nor a visited one. */
function isUnchanged({ store, wanted }: CommandContext, before: Departure): boolean {
  if (store.get().branch !== before.branch) return false
  return wanted.branches.every(({ id, scenario }) => {
    const own = before.branches[id]
    const expected = own ? [own.scenario] : before.visited
    return expected.some((one) => sameScenario(one, scenario))
  })
}

/** Takes back what a lesson changes besides the run and its view. */
function undoLesson(
  { store, cursor }: CommandContext,
  before: Departure,
  scenarios: readonly Scenario[],
): void {
  const { branch, branches, history, closedReplay } = store.get()
  cursor.store.set({ roundsPerSecond: before.roundsPerSecond })
  store.set({ protocolSettings: before.protocolSettings })
  if (closedReplay && closedReplay === before.replay) store.set({ replay: closedReplay, closedReplay: null })

  const count = before.branches.length
  const isLessons = (scenario: Scenario): boolean => scenarios.some((one) => sameScenario(one, scenario))
  if (branch >= count || !branches.slice(count).every((one) => isLessons(one.scenario))) return
  const steps = history.slice(0, before.history.length).filter((step) => step.branch < count)
  store.set({ branches: branches.slice(0, count), history: steps, undone: [] })
}
