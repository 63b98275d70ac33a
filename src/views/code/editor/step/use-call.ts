/**
 * Hooks that find the handler call at the cursor, move between calls, and replay a call to record its steps.
 */
import { useEffect, useState } from 'react'
import { stepAtCursor } from '../../../../model/simulated/current-step.ts'
import { useLiveOn, useLiveValue, usePlayer, useRun, useViewState } from '../../../../model/use-run.ts'
import { type CallStepper, startCallStepper } from '../../../../session/script/call-stepper.ts'
import type { RunHandle } from '../../../../session/session.ts'
import type { Step } from '../../../../session/steps/steps.ts'
import type { Scenario } from '../../../../sim/core/scenario.ts'
import type { ExplainedCall, FollowedCall } from '../../../../sim/script/explain/explain-entry.ts'
import {
  type Call,
  callBefore,
  findCall,
  lastCall,
  nextCall,
} from '../../../../sim/trace/queries/handler-calls.ts'
import { callOfStep } from './deciding-line.ts'

export interface CallNavigation {
  /** The step that every view shows; null unless the cursor got here by single-stepping. */
  readonly step: Step | null
  /**
   * That step's call, or else the selected node's last one. Null during playback, and if the node has been killed
   * since, unless the call is a default one.
   */
  readonly call: Call | null
  /** Whether the cursor is on that call, and not some time after it. A default call counts as well. */
  readonly isAtCursor: boolean
  /** Whether the call is shown only because it is the last one: no step ends here, and no line has been chosen. */
  readonly isDefault: boolean
  /** Whether a line of that call has been chosen, by stepping or by a link. */
  readonly isChosen: boolean
  /** Moves the cursor to a step of the same node's next (1) or previous (−1) call. */
  go(direction: -1 | 1, step: number): Promise<void>
  /** Moves the cursor to a step of a call, simulating up to it if necessary. */
  goTo(name: Omit<Call, 'position'>, step: number): Promise<void>
}

/** Stop searching for the next call after this many idle rounds. */
const MAX_SEARCH_ROUNDS = 50

/** Returns the call at the cursor, and functions that move to another call and select its node. */
export function useCall(handle: RunHandle, marksLastCall: boolean): CallNavigation {
  const run = useLiveOn(handle, ({ player, store }) => {
    const { playing, settledRounds, lastMove, followsFocus } = player.store.get()
    // The first two can change the next call. The others decide which step ends at the cursor.
    return [playing ? null : settledRounds, store.get().scenario, lastMove, followsFocus]
  })
  const cursorTick = usePlayer(run, ({ playing, cursorTick: tick }) => (playing ? null : tick))
  const selected = useViewState(run, (viewState) => viewState.selected)
  const chosenPosition = useViewState(run, ({ step }) => step?.position)
  const step = cursorTick === null ? null : stepAtCursor(run)
  const ofStep = step && callOfStep(run.trace, step, selected)
  const latest = cursorTick === null ? null : (ofStep ?? lastCall(run.trace, cursorTick, selected))
  const isChosen = latest !== null && latest.position === chosenPosition
  // A crash is shown for as long as its node is selected.
  const isAtCursor = ofStep !== null || isChosen || latest?.kind === 'down' || latest?.position === cursorTick
  const node = isAtCursor && latest ? latest.node : selected
  const isUp = useLiveValue(run, ({ frame }) => node !== null && frame.up[node] === 1)
  const isDefault = marksLastCall && latest !== null && step === null && !isChosen
  const ofNode = isAtCursor || isUp ? latest : null
  const call = isDefault ? latest : ofNode
  // A node that is down has no next call, so any node's will do.
  const only = isUp ? node : null

  const findNext = async (from: number): Promise<Call | null> => {
    for (let rounds = 0; rounds < MAX_SEARCH_ROUNDS; rounds++) {
      const found = nextCall(run.trace, from, only)
      if (found) return found
      await run.player.seek((run.trace.rounds + 1) * run.trace.ticksPerRound)
    }
    return null
  }
  const seekTo = async ({ position, node }: Call, step: number): Promise<void> => {
    await run.player.seek(position)
    run.viewState.dispatch({ type: 'select', node })
    run.viewState.set({ step: { position, step } })
  }
  return {
    step,
    call,
    isAtCursor: isAtCursor || isDefault,
    isDefault,
    isChosen,
    async go(direction, step) {
      if (cursorTick === null) run.player.pause()
      // Other nodes may have run since a default call, so the search for the next one starts at the cursor.
      const from = direction > 0 ? ofNode : call
      const position = from?.position ?? run.player.store.get().cursorTick
      const found =
        direction > 0 ? await findNext(position) : callBefore(run.trace, { position }, call?.node ?? only)
      if (found) await seekTo(found, step)
    },
    async goTo(name, step) {
      await run.player.seek(name.tick + 1)
      const found = findCall(run.trace, name)
      if (found) await seekTo(found, step)
    },
  }
}

/** A call and its recorded steps. `followed` is null if no script code ran. */
interface ShownCall {
  readonly scenario: Scenario
  readonly text: string
  readonly call: Call
  readonly member: number | undefined
  readonly followed: ExplainedCall | null
}

export interface CallReplayState {
  /** The replayed call. While a replay is pending, this is the previous call of the same run. */
  readonly shown: ShownCall | null
  /**
   * Finds the next call after a tick or call that executes `line`. Resolves to null if there is none soon.
   */
  find(after: Pick<Call, 'tick'> & Partial<Call>, line: number): Promise<FollowedCall | null>
}

/** Matches no real call, so a search from it starts at the next tick. */
const NO_CALL = { kind: 'wake', node: -1, from: -1, seq: -1 } as const

/** Replays the call at the cursor to record its steps, and explains the entry of `member`. Idle without a script. */
export function useCallReplay(
  run: RunHandle,
  text: string | null,
  call: Call | null,
  member?: number,
): CallReplayState {
  const scenario = useRun(run, (state) => state.scenario)
  const [stepper, setStepper] = useState<CallStepper | null>(null)
  const [shown, setShown] = useState<ShownCall | null>(null)
  const isIdle = text === null
  useEffect(() => {
    if (isIdle) return
    const started = startCallStepper()
    setStepper(started)
    return () => {
      started.dispose()
      setStepper(null)
    }
  }, [isIdle])
  const isOfRun = shown?.scenario === scenario && shown.text === text
  const isReplayed =
    isOfRun &&
    shown.call.position === call?.position &&
    shown.call.node === call.node &&
    shown.member === member
  useEffect(() => {
    if (stepper === null || text === null || call === null || isReplayed) return
    let isCurrent = true
    void stepper.follow({ scenario, text, call, member }).then((followed) => {
      if (isCurrent) setShown({ scenario, text, call, member, followed })
    })
    return () => {
      isCurrent = false
    }
  }, [stepper, scenario, text, call, member, isReplayed])
  return {
    shown: isOfRun ? shown : null,
    find: async (after, line) =>
      stepper && text !== null
        ? stepper.follow({ scenario, text, line, call: { ...NO_CALL, ...after } })
        : null,
  }
}
