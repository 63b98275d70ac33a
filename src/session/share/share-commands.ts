/** The commands for links, files and exports. */

import { mayDifferSince } from '../../migrations/corrections.ts'
import { scheduleOf } from '../../sim/core/actions/schedule.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import { RULES_EDITION } from '../../sim/core/records/digest.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import { rootBranch } from '../branches.ts'
import { openBranches } from '../commands/branch-commands.ts'
import type { CommandContext } from '../commands/reconciler.ts'
import { comparisonMayDiffer } from '../comparison/corrected-comparison.ts'
import { type ExportFormat, writeExport } from '../exports/export.ts'
import { recordingKindOf } from '../recording/recording.ts'
import { type Device, megabytesToConfirm } from '../samples/limits.ts'
import type { ViewState } from '../view-state.ts'
import { renumberVisit } from '../visits.ts'
import { type FailedTest, type SavedRun, serializeRunFile, withoutOtherScripts } from './file.ts'
import {
  checkSharedDigest,
  MAXIMUM_CHARACTERS,
  type SharedRun,
  type Stepping,
  steppingOf,
  writeFragment,
} from './link.ts'

export interface ShareCommands {
  /**
   * Returns the fragment that opens this run at its cursor, with optional overrides. Fails if it is too long
   * to be read back.
   */
  fragment(overrides?: Partial<SharedRun>): Result<string>
  /** Returns the run with all branches, as the browser stores it. */
  saved(): SavedRun
  /** Returns the text of a file to send, which has no script but the one shown. Shows an error if it is too long to open again. */
  fileText(failedTest?: FailedTest): Result<string>
  /**
   * Opens a parsed file and adds its branches, if the user agrees to the memory that it needs. With `instead`,
   * it restores the tab's own session: nobody is asked, and it replaces a run that has no undo history.
   */
  openSaved(saved: SavedRun, instead?: boolean): Promise<Result<SavedRun>>
  /** Opens a parsed link beside the current run. */
  openLink(shared: SharedRun): Promise<Result<SavedRun>>
  /** Shows the step that a link or a playlist's stop was made at, if any, provided that the cursor is at its `tick`. */
  resumeStepping(tick: number, stepping: Stepping | undefined): void
  /** Exports the trace up to the cursor, in parts. Without a full trace it shows an error and returns none. */
  export(to: ExportFormat): Promise<string[]>
}

/**
 * Creates the commands, and `openShared`, which applies the rest of a link whose scenario and position are wanted
 * already. `isOpening` says that the page chose the first run, which is then not worth keeping until it is used.
 */
export function createShareCommands(
  parts: CommandContext,
  device: Device,
  isOpening: boolean,
): ShareCommands & {
  openShared(shared: SharedRun): Promise<void>
} {
  const { registry, store, viewState, cursor, commands, wanted, reportError } = parts
  /** Returns the followed member if the link of a large cluster would show another, since it samples only one. */
  const hiddenFollowed = (
    scenario: Scenario,
    { followed, focus, selected }: Partial<ViewState>,
  ): number | null => {
    if (!followed || recordingKindOf(scenario, registry) !== 'samples') return null
    return (focus ?? selected ?? followed.member) === followed.member ? null : followed.member
  }
  const share = (overrides: Partial<SharedRun> = {}): SharedRun => {
    const { cursorTick, roundsPerSecond: speed } = cursor.store.get()
    const {
      scenario = wanted.scenario,
      tick = wanted.isPending ? wanted.tick : cursorTick,
      viewState: view = viewState.get(),
    } = overrides
    const stepping = tick === cursorTick && steppingOf(cursor.store.get())
    return {
      scenario,
      tick,
      ...(stepping && { stepping }),
      speed,
      digest: wanted.isPending ? null : cursor.digest(),
      rules: RULES_EDITION,
      ...overrides,
      // The goal belongs to the challenge, which is not shared.
      viewState: { ...view, focus: hiddenFollowed(scenario, view) ?? view.focus ?? null, goal: null },
    }
  }
  const saved = (): SavedRun => ({ ...share(), branches: wanted.branches, branch: store.get().branch })
  const resumeStepping: ShareCommands['resumeStepping'] = (tick, stepping) => {
    if (stepping && cursor.store.get().cursorTick === tick)
      cursor.store.set({ lastMove: 'message', followsFocus: stepping === 'topic' })
  }
  const openShared = async (shared: SharedRun): Promise<void> => {
    viewState.open(shared.viewState)
    if (hiddenFollowed(shared.scenario, viewState.get()) !== null)
      viewState.dispatch({ type: 'follow', update: null })
    if (shared.speed !== undefined) cursor.store.set({ roundsPerSecond: shared.speed })
    await wanted.caughtUp()
    resumeStepping(shared.tick, shared.stepping)
    resolveFollowedRound()
    const checked = reportError(checkSharedDigest(share(), shared))
    if (checked.ok && comparisonMayDiffer(shared.rules, shared.scenario, viewState.get().twin, registry))
      reportError(err('corrected-rules'))
  }
  /** A link may name an update by its round, but a trace is searched by stamp. */
  const resolveFollowedRound = (): void => {
    const { followed } = viewState.get()
    const { kind, trace } = cursor.recording
    if (kind !== 'trace' || followed?.round === undefined || followed.round > trace.rounds) return
    const { member, round } = followed
    if (trace.missing({ from: round, to: round + 1 })) return
    const before = frameAt(trace, round * trace.ticksPerRound).stamps[member * trace.nodes + member] ?? ABSENT
    if (before !== ABSENT)
      viewState.dispatch({ type: 'follow', update: { member, stamp: before + 1, next: true } })
  }
  /** Resolves to false if the user declines, or changes the run instead of answering. */
  const askForMemory = (nodes: number, megabytes: number): Promise<boolean> =>
    new Promise((resolve) => {
      const { wantedScenario: scenario, question: earlier } = store.get()
      earlier?.answer(false)
      const answer = (opens: boolean): void => {
        unwatch()
        store.set({ question: null })
        resolve(opens)
      }
      const unwatch = store.watch(() => wanted.scenario !== scenario && answer(false))
      store.set({ question: { nodes, megabytes, answer } })
    })
  const openSaved: ShareCommands['openSaved'] = async (saved, instead) => {
    const { scenario } = saved.branches[saved.branch] ?? saved
    const megabytes = instead ? null : megabytesToConfirm(scenario, registry, device)
    if (megabytes !== null && !(await askForMemory(scenario.nodes, megabytes))) return err('no-cluster')
    return commands.run(async () => {
      const opening = { tick: saved.tick, instead: instead || (isOpening && !store.get().isUsed) }
      const opened = openBranches(parts, saved.branches, saved.branch, opening)
      if (!opened.ok) return opened
      const { branch, visits } = store.get()
      const resumed = saved.visits?.map((visit) => renumberVisit(visit, branch - saved.branch))
      if (resumed) store.set({ visits: [...visits, ...resumed] })
      await openShared({ ...saved, scenario })
      // The digest vouches only for the branch that is shown.
      const others = saved.branches.filter((other) => other.scenario !== scenario)
      if (!store.get().error && others.some((other) => mayDifferSince(saved.rules, other.scenario)))
        reportError(err('corrected-rules'))
      return ok(saved)
    })
  }
  const exportTrace = async (to: ExportFormat): Promise<string[]> => {
    if (cursor.recording.kind !== 'trace') {
      reportError(err('needs-trace'))
      return []
    }
    const { scenario } = store.get()
    const protocol = scenarioDeclaration(scenario, registry)
    const { faults } = registry
    const { undeclaredKinds } = cursor.recording.trace
    const writer = to.open({
      scenario,
      protocol,
      faults,
      schedule: scheduleOf(scenario, faults),
      ...(undeclaredKinds.length > 0 && { undeclaredKinds }),
    })
    return writeExport(cursor.recording, writer, cursor.store.get().cursorTick)
  }
  return {
    openShared,
    fragment(overrides) {
      const fragment = writeFragment(share(overrides), registry)
      return fragment.length > MAXIMUM_CHARACTERS ? err('too-long-for-link') : ok(fragment)
    },
    saved,
    resumeStepping,
    fileText: (failedTest) => reportError(serializeRunFile({ ...withoutOtherScripts(saved()), failedTest })),
    openSaved,
    openLink: (shared) => openSaved({ ...shared, branches: [rootBranch(0, shared.scenario)], branch: 0 }),
    export: (to) => commands.hold(() => wanted.read(() => exportTrace(to))),
  }
}
