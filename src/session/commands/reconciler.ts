/**
 * Commands say which scenario and position they want, and the reconciler brings the recording there. Each change
 * aborts the pass under way and starts another, which does whatever is still missing.
 */

import { err, type Result } from '../../sim/core/result.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { type Branch, pushUndoStep, type UndoStep, updateBranch } from '../branches.ts'
import { comparisonScenario, readComparison } from '../comparison/comparison.ts'
import type { Cursor } from '../player/cursor.ts'
import type { PlayerState } from '../player/player-state.ts'
import type { Recorder } from '../recording/recorder.ts'
import { recordSeenRounds } from '../recording/seen-rounds.ts'
import type { RunState } from '../state.ts'
import type { Store } from '../store.ts'
import { topicStateOf } from '../topic/topic-reducer.ts'
import type { ViewStateStore } from '../view-state.ts'
import { type Commands, createCommandQueue, type Enqueue } from './command-queue.ts'

/** The parts of a session that its commands use. */
export interface CommandContext {
  readonly registry: Registry
  readonly loadRegistry: Registry
  readonly store: Store<RunState>
  readonly viewState: ViewStateStore
  readonly cursor: Cursor
  readonly commands: Commands
  readonly wanted: Wanted
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
}

/** A change of the wanted state. What it leaves out stays as it is. */
export interface Change extends Partial<Pick<RunState, 'branch' | 'branches' | 'history' | 'undone'>> {
  readonly scenario?: Scenario
  /** Defaults to the same point of the same round. */
  readonly tick?: number
  /** How far the branch has been shown, if it is another one. */
  readonly seenTick?: number
  readonly twin?: object | null
  /** `open` drops the picture and the selection at once, and `rerun` keeps them. The default is to fork. */
  readonly transition?: 'open' | 'rerun' | undefined
  readonly lastMove?: PlayerState['lastMove']
  /** Set if `tick` is just past the faults of this tick. Any other move ends that instant. */
  readonly instantTick?: number | null
  /** Picks a position within the last tick to rest at, once that is recorded. Commands still count from `tick`. */
  refine?(): number
}

/** The run as the commands have left it. The recording may be behind. */
export interface Wanted {
  readonly scenario: Scenario
  readonly tick: number
  /** The tick for an action without a time. */
  readonly nowTick: number
  /** The tick of the faults that the paused run has just advanced to show; null once it has moved on. */
  readonly instantTick: number | null
  readonly seenTick: number
  /** The branches, with the current one brought up to date. */
  readonly branches: readonly Branch[]
  /** Whether the recording has yet to catch up. */
  readonly isPending: boolean
  /** Returns an undo step that leads back to this state. With `isLeaving`, it also keeps what leaving a run clears. */
  undoStep(isLeaving?: boolean): UndoStep
  /** Applies a change at once. Resolves when the recording has caught up with it, and with any later ones. */
  set(change: Change): Promise<void>
  /** Like `set`, as one undo step. */
  push(
    change: Change,
    step?: Pick<Partial<UndoStep>, 'change' | 'isRerun' | 'raced' | 'gesture' | 'isSwitch'>,
  ): Promise<void>
  /** Gives up a move that has not arrived. A position that came with a scenario, as a link's does, stays wanted. */
  stop(): void
  /** Resolves when the recording has caught up. */
  caughtUp(): Promise<void>
  /** Like `caughtUp`, but resolves to a command's result, or to an error if its change had to be rolled back. */
  confirm<T>(result: Result<T>): Promise<Result<T>>
  /** Runs work that uses the engine, once the recording has caught up. */
  readonly read: Enqueue
}

/** Creates the wanted state of a run that opens at `firstTick`. Its nodes start after `after`. */
export function createReconciler(
  { registry, store, viewState }: Pick<CommandContext, 'registry' | 'store' | 'viewState'>,
  recorder: Recorder,
  firstTick: number,
  after: unknown,
): Wanted {
  const { cursor } = recorder
  const snapshot = (): Change => {
    const { branch, branches, history, undone } = store.get()
    const { scenario, tick, seenTick } = wanted
    const { twin } = viewState.get()
    return { branch, branches, history, undone, scenario, tick, seenTick, twin }
  }
  const rollback = createRollback(snapshot, (change) => void wanted.set(change))
  const passes = createPasses(store, recorder, rollback)
  const { enqueue, caughtUp } = passes
  let instantTick: number | null = null
  /** A comparison is stored as changes to its own run, which another run may not accept. */
  const breaksComparison = (scenario: Scenario): boolean => {
    const comparison = readComparison(viewState.get().twin, registry)
    return comparison !== null && !comparisonScenario(scenario, comparison, registry).ok
  }

  const wanted: Wanted = {
    get scenario() {
      return store.get().wantedScenario
    },
    get tick() {
      return passes.wantedTick()
    },
    get nowTick() {
      return wanted.tick === cursor.store.get().cursorTick ? cursor.nowTick : Math.ceil(wanted.tick)
    },
    get instantTick() {
      const hasMoved = cursor.store.get().playing || !passes.isInPlace() || cursor.seenTick > wanted.tick
      return hasMoved ? null : instantTick
    },
    get seenTick() {
      const isAhead = wanted.isPending || wanted.tick !== cursor.store.get().cursorTick
      return Math.max(cursor.seenTick, isAhead ? wanted.tick : 0)
    },
    get branches() {
      const { branches, branch } = store.get()
      const { scenario, tick, seenTick } = wanted
      return updateBranch(branches, branch, { scenario, cursorTick: tick, seenTick })
    },
    get isPending() {
      return passes.isPending()
    },
    undoStep(isLeaving) {
      const { scenario, tick } = wanted
      const { twin, caption, observer, hideTruth } = viewState.get()
      return {
        branch: store.get().branch,
        scenario,
        cursorTick: tick,
        instantTick: wanted.instantTick,
        twin,
        change: null,
        topic: topicStateOf(viewState.get()),
        returnPlace: cursor.store.get().returnPlace,
        ...(isLeaving && { cleared: { caption, observer, hideTruth } }),
      }
    },
    set(change) {
      const {
        scenario = wanted.scenario,
        tick,
        seenTick,
        instantTick: nextInstant = null,
        twin,
        transition,
        lastMove,
        refine,
        ...rest
      } = change
      if (wanted.scenario === store.get().scenario) rollback.keep()
      const fromTick = wanted.tick
      const kept = rescale(fromTick, wanted.scenario, scenario)
      const target = tick === undefined ? kept : recorder.restingTick(scenario, tick)
      instantTick = tick === undefined && target === fromTick ? wanted.instantTick : nextInstant
      cursor.seenTick = seenTick ?? wanted.seenTick
      passes.start(target, change)
      // A stamp means nothing in another protocol.
      const isOtherProtocol = scenario.protocol !== wanted.scenario.protocol
      if (isOtherProtocol) viewState.dispatch({ type: 'follow', update: null })
      if (scenario.nodes < wanted.scenario.nodes) viewState.fit(scenario.nodes)
      // The way back outlasts a change of a setting, but no other change of the run.
      const isSetting = transition === 'rerun' && !isOtherProtocol && target === fromTick
      if (scenario !== wanted.scenario && !isSetting) cursor.store.set({ returnPlace: null })

      const state = {
        ...rest,
        wantedScenario: scenario,
        isUsed: true,
        ...(change.scenario && { error: null }),
      }
      if (transition === 'open') recorder.open(scenario, target, state)
      else store.set(state)
      if (twin !== undefined) viewState.set({ twin })
      else if ((transition === 'open' || isOtherProtocol) && breaksComparison(scenario))
        viewState.set({ twin: null })
      return caughtUp()
    },
    push(change, step) {
      const back = wanted.undoStep(change.transition === 'open')
      const history = pushUndoStep(store.get().history, { ...back, ...step })
      return wanted.set({ ...change, history, undone: [] })
    },
    stop: passes.stop,
    caughtUp,
    confirm: (result) => rollback.confirm(result, caughtUp()),
    async read(work) {
      while (wanted.isPending) await caughtUp()
      return enqueue(work)
    },
  }
  void enqueue(async () => after)
  passes.start(recorder.restingTick(wanted.scenario, firstTick), { scenario: wanted.scenario })
  return wanted
}

/** Runs the passes, each of which records the wanted scenario and then moves the cursor to the wanted position. */
function createPasses(store: Store<RunState>, recorder: Recorder, rollback: Rollback) {
  const { cursor } = recorder
  const enqueue = createCommandQueue()
  let pass = new AbortController()
  /** The wanted position; null once the cursor is there. */
  let destination: number | null = null
  /** The position that came with the wanted scenario; null once the cursor has arrived in that scenario. */
  let openingTick: number | null = null
  let refinedTick: number | null = null
  /** Where the last pass has left the cursor. */
  let arrivalTick: number | null = null
  let isRerun = false
  const onCaughtUp: ((outcome: Promise<void>) => void)[] = []

  const isPending = (): boolean => destination !== null
  /** Playback and searches move the cursor without a pass. */
  const isInPlace = (): boolean => isPending() || cursor.store.get().cursorTick === arrivalTick
  const wantedTick = (): number => {
    const { cursorTick, lastTick } = cursor.store.get()
    if (destination !== null) return Math.min(destination, lastTick)
    return cursorTick === refinedTick ? Math.ceil(cursorTick) : cursorTick
  }
  const reconcile = async (tick: number, change: Change, signal: AbortSignal): Promise<void> => {
    if (signal.aborted) return
    const state = rollback.snapshot()
    const isRecorded = await recorder.record(store.get().wantedScenario, tick, isRerun, signal)
    if (isRecorded) rollback.keep(state)
    if (signal.aborted) return
    if (!isRecorded) {
      rollback.restore()
      store.set({ error: err('no-cluster').error })
      return
    }
    isRerun = false
    const scenario = store.get().wantedScenario
    if (openingTick !== null) recordSeenRounds(cursor, enqueue, () => store.get().wantedScenario === scenario)

    const { recording } = cursor
    const arrive = (reached: number): void => {
      if (!signal.aborted) {
        refinedTick = reached === tick && change.refine ? change.refine() : null
        arrivalTick = refinedTick ?? reached
        setDestination(null)
        cursor.arrive(arrivalTick, change.lastMove)
      } else if (reached === tick && recording === cursor.recording && isOnTheWay(tick)) {
        // Steps may come faster than their rounds, and the picture should still move.
        if (tick >= (openingTick ?? 0)) openingTick = null
        cursor.arrive(tick, change.lastMove)
      }
    }
    await cursor.reach(tick, () => !signal.aborted, arrive)
  }
  const isOnTheWay = (tick: number): boolean => {
    const { cursorTick, playing } = cursor.store.get()
    const { scenario, wantedScenario } = store.get()
    return !playing && wantedScenario === scenario && cursorTick < tick && tick <= wantedTick()
  }
  const setDestination = (tick: number | null): void => {
    destination = tick
    if (tick === null) openingTick = null
    cursor.isBehind = tick !== null
  }

  const start = (tick: number, change: Change): void => {
    if (change.scenario) openingTick = tick
    if (change.transition) isRerun = change.transition === 'rerun'
    pass.abort()
    pass = new AbortController()
    const { signal } = pass
    setDestination(tick)
    refinedTick = null
    const outcome = enqueue(() => reconcile(tick, change, signal))
    const finish = (): void => {
      if (signal.aborted) return
      setDestination(null)
      for (const resolve of onCaughtUp.splice(0)) resolve(outcome)
    }
    void outcome.then(finish, finish)
  }
  const caughtUp = (): Promise<void> =>
    isPending() ? new Promise((resolve) => onCaughtUp.push(resolve)) : Promise.resolve()
  const stop = (): void => {
    if (destination === null || destination === openingTick) return
    const { scenario, wantedScenario } = store.get()
    const shownTick = rescale(cursor.store.get().cursorTick, scenario, wantedScenario)
    start(openingTick ?? shownTick, {})
  }
  return { enqueue, isPending, isInPlace, wantedTick, start, stop, caughtUp }
}

type Rollback = ReturnType<typeof createRollback>

/** Keeps a wanted state to roll back to, and the waiting commands that are part of it. */
function createRollback(getState: () => Change, setState: (change: Change) => void) {
  /** The commands that wait in `confirm`. A rollback drops those whose changes it undoes. */
  let standing: readonly object[] = []
  /** The latest wanted state whose scenario was recorded. */
  let lastWorking = { change: {} as Change, standing }
  const snapshot = () => ({ change: getState(), standing })
  return {
    snapshot,
    keep(state = snapshot()) {
      lastWorking = state
    },
    restore() {
      standing = standing.filter((command) => lastWorking.standing.includes(command))
      setState(lastWorking.change)
    },
    async confirm<T>(result: Result<T>, caughtUp: Promise<void>): Promise<Result<T>> {
      const command = {}
      standing = [...standing, command]
      try {
        await caughtUp
        return !result.ok || standing.includes(command) ? result : err('no-cluster')
      } finally {
        standing = standing.filter((other) => other !== command)
      }
    },
  }
}

/** Returns the same point of the same round in another scenario. */
function rescale(tick: number, from: Scenario, to: Scenario): number {
  const [before, after] = [from.params.ticksPerRound, to.params.ticksPerRound]
  return before === after ? tick : Math.floor((tick * after) / before)
}
