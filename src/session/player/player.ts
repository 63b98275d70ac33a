/** The player moves the cursor: by steps, to a position, to the next event, or continuously. */

import type { InputError } from '../../sim/core/result.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import type { MessageStorm } from '../../sim/core/user-code/message-storm.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import type { CommandContext } from '../commands/reconciler.ts'
import { nextChosenStep } from '../steps/chosen-exchanges.ts'
import { nextDelivery } from '../steps/deliveries.ts'
import type { StepSource } from '../steps/happenings.ts'
import { arrivalOf } from '../steps/reply.ts'
import { goToStep, type Moment } from '../steps/show-step.ts'
import type { Watched } from '../store.ts'
import type { Topic } from '../topic/topic.ts'
import { explicitMember, type Followed, topicStateOf } from '../topic/topic-reducer.ts'
import { isTruthHidden } from '../view-as.ts'
import type { Controls } from './controls.ts'
import { type Breakpoint, createPlaybackLoop } from './playback-loop.ts'
import { type EventFilter, type PlayerState, type SearchReport, SPEEDS } from './player-state.ts'
import {
  findNextEvent,
  findPreviousEvent,
  MAX_STEP_SEARCH_ROUNDS,
  nextInProbe,
  nextStep,
  previousStep,
} from './search.ts'

/** A simulated run's positions are ticks, and its steps are rounds. */
export interface Player extends Controls {
  readonly store: Watched<PlayerState>
  /** Why the run cannot go past `end`, if its messages multiplied there. */
  readonly storm: MessageStorm | null
  /** Moves by whole rounds, backward if negative. Resolves when the cursor has arrived. */
  step(rounds: number): Promise<void>
  /** Advances by one round, animated slowly enough to follow. */
  nextRound(): Promise<void>
  /** Moves by messages and timeouts, backward if negative; see `steps/steps.ts`. A step back undoes a step. */
  stepMessage(steps: number): Promise<void>
  /** Shows the step in which a message arrives, or is lost. */
  showArrival(message: InFlightMessage): Promise<void>
  /** Sets whether those steps keep to the topic. */
  setFollowsFocus(followsFocus: boolean): void
  /** Starts picking a partner for a node, or stops with null. */
  setCaller(caller: number | null): void
  setOnlyMyCalls(onlyMyCalls: boolean): void
  /** Moves to a position: a tick, or a point between two of its messages. */
  seek(tick: number): Promise<void>
  /** Shows a change of belief as Next step would, and focuses its member. A large cluster shows its round. */
  showStep(moment: Moment): Promise<void>
  /** Like `showStep` or `seek`, but makes a moment's member the topic and remembers the way back. */
  revisit(target: Moment | number): Promise<void>
  /** Returns to the position and the topic from before the first `revisit`. */
  returnToPlace(): Promise<void>
  /** Sets the kind of event to jump to. */
  setEventFilter(news: EventFilter): void
  /** Shows the next such event. Resolves to null if there is none within the search limit. */
  runToEvent(): Promise<ClusterEvent | null>
  /** Moves back to the previous such event. If there is none, moves to the start and resolves to null. */
  backToEvent(): Promise<ClusterEvent | null>
  /** Plays from the cursor, or from the target of a pending seek. Cancels a search. */
  play(backward?: boolean): void
  /** Like `play`, but does not pause at a script's first crash or in a race. A program or a lesson waits for a later position. */
  playThrough(backward?: boolean): void
  /** Plays once `work` succeeds, unless the player has received another command since. */
  playAfter(work: Promise<{ readonly ok: boolean }>): Promise<void>
  /** Pauses playback or a slow round, and cancels any seek in progress. */
  pause(): void
  /** Limits the cursor to a tick. Null, or opening another run, lifts the limit. */
  hold(lastTick: number | null): void
  /** Sets the function that says where a race pauses `play`, or removes it with null. */
  setRaceStop(raceStop: (() => Breakpoint | null) | null): void
  /** Makes playback wait at a tick until the comparison run has caught up. */
  await(awaitedTick: number): void
}

interface TakenStep {
  readonly scenario: Scenario
  readonly from: number
  readonly to: number
  /** Whether `from` was shown as a step, and not as the end of a round or a pause. */
  readonly wasStep: boolean
  readonly report: SearchReport | null
}

const MAX_TAKEN = 1000

/** Creates a player. `shown` returns the run at the cursor, and the topic and update that its steps follow. */
export function createPlayer(
  { store: runStore, viewState, registry, cursor, commands, wanted }: CommandContext,
  shown: () => StepSource & { readonly topic: Topic | null; readonly update: Followed | null },
  breakpoint: () => Breakpoint | null,
): Player {
  const { store } = cursor
  let hasBreakpoints = true
  let raceStop: (() => Breakpoint | null) | null = null
  const nextBreakpoint = (): Breakpoint | null => {
    const own = breakpoint()
    const race = raceStop?.()
    if (!race) return own
    const isFirst = own && cursor.shownTick < own.position && own.position <= race.position
    return isFirst ? own : race
  }
  const { play, draw } = createPlaybackLoop(
    cursor,
    wanted.read,
    () => wanted.isPending || commands.isHeld,
    () => (hasBreakpoints ? nextBreakpoint() : null),
  )
  const onError = (error: InputError): void => runStore.set({ error })
  /** The work that `playAfter` is waiting for. */
  let awaited: unknown = null
  const stopPlaying = (): void => {
    awaited = null
    store.set({ playing: false })
  }
  /** Stops playback and moves. A `play` before the arrival continues from the target, and a `pause` cancels it. */
  const move = (target: () => number, lastMove: PlayerState['lastMove'] = 'other'): Promise<void> => {
    stopPlaying()
    store.set({ report: null })
    return commands.run(() => wanted.set({ tick: Math.max(0, target()), lastMove }))
  }
  const step = (rounds: number, lastMove?: PlayerState['lastMove']): Promise<void> =>
    move(() => {
      const { ticksPerRound } = wanted.scenario.params
      const at = wanted.tick / ticksPerRound
      return ((rounds < 0 ? Math.ceil(at) : Math.floor(at)) + rounds) * ticksPerRound
    }, lastMove)
  /** Like `move`, for a target that only the trace can tell. `find` moves the cursor there. */
  const search = <T>(find: (isWanted: () => boolean) => Promise<T>): Promise<T | null> => {
    if (cursor.recording.kind === 'trace') stopPlaying()
    runStore.set({ isUsed: true })
    return commands.search(async (signal) => {
      if (cursor.recording.kind === 'trace')
        return wanted.read(async () => (signal.aborted ? null : find(() => !signal.aborted)))
      onError({ code: 'needs-trace', values: {} })
      return null
    })
  }
  const goTo = (moment: Moment, isWanted: () => boolean): Promise<void> =>
    goToStep({ cursor, viewState }, shown(), moment, isWanted)
  /** The steps that led to the cursor, so that Back can undo them. They are dropped when the cursor is elsewhere. */
  let taken: TakenStep[] = []
  const dropStaleSteps = (): void => {
    const last = taken.at(-1)
    if (last?.to !== store.get().cursorTick || last.scenario !== wanted.scenario) taken = []
  }
  const roundAt = (tick: number): number => Math.floor(tick / cursor.recording.trace.ticksPerRound)
  const report = (outcome: SearchReport['outcome'], rounds: number): void =>
    store.set({ report: { scenario: wanted.scenario, tick: store.get().cursorTick, outcome, rounds } })
  /** A followed update, a chosen call and a probe that is under way come before any other step. */
  const findStop = async (direction: number, isWanted: () => boolean): Promise<number | null> => {
    const source = shown()
    const { topic, update } = source
    const stepSearch = { cursor, source, topic, isWanted }
    if (topic?.kind === 'observer') return (direction < 0 ? previousStep : nextStep)(stepSearch)
    const delivery = update && (await nextDelivery(cursor, update, direction, isWanted))
    if (!isWanted()) return null
    if (direction < 0) return delivery ?? previousStep(stepSearch)
    const chosen = topic && (await nextChosenStep(cursor, source))
    if (!isWanted()) return null
    const stops = [delivery, chosen, await nextInProbe(stepSearch)].filter((stop) => stop !== null)
    return stops.length > 0 ? Math.min(...stops) : nextStep(stepSearch)
  }
  const stepTo = async (position: number, isWanted: () => boolean): Promise<void> => {
    const { cursorTick: from, lastMove, report: earlier } = store.get()
    dropStaleSteps()
    await cursor.moveTo(position, isWanted, 'message')
    const to = store.get().cursorTick
    if (to <= from) return
    report('found', roundAt(to) - roundAt(from))
    taken = [
      ...taken.slice(1 - MAX_TAKEN),
      { scenario: wanted.scenario, from, to, wasStep: lastMove === 'message', report: earlier },
    ]
  }
  const player: Player = {
    store,
    speeds: SPEEDS,
    get speed() {
      return store.get().roundsPerSecond
    },
    get position() {
      return cursor.shownTick
    },
    get end() {
      const { rounds, ticksPerRound } = cursor.recording.trace
      return rounds * ticksPerRound
    },
    get storm() {
      return cursor.recording.storm ?? null
    },
    get isAnimating() {
      const { playing, cursorTick } = store.get()
      return playing || cursorTick !== cursor.shownTick
    },
    get isMoving() {
      return player.isAnimating || store.get().computing || cursor.busy.isBusy
    },
    skip(direction, unit) {
      if (unit === 'message') return player.stepMessage(direction)
      // The events are the whole cluster's.
      if (unit === 'event' && isTruthHidden({ store: runStore, viewState, registry }))
        return onError({ code: 'truth-hidden', values: {} })
      if (unit === 'event') return direction > 0 ? player.runToEvent() : player.backToEvent()
      return direction > 0 ? player.nextRound() : step(-1)
    },
    step: (rounds) => step(rounds),
    nextRound: () => step(1, cursor.recording.kind === 'trace' ? 'slow-round' : 'other'),
    async stepMessage(steps) {
      await search(async (isWanted) => {
        cursor.stopSlowRound()
        for (let left = Math.abs(steps); left > 0 && isWanted(); left--) {
          dropStaleSteps()
          const undone = steps < 0 ? taken.pop() : undefined
          if (undone) {
            await cursor.moveTo(undone.from, isWanted, undone.wasStep ? 'message' : 'other')
            store.set({ report: undone.report })
            continue
          }
          const next = await findStop(Math.sign(steps), isWanted)
          if (!isWanted()) return
          if (next === null) return report('no-step', MAX_STEP_SEARCH_ROUNDS)
          await stepTo(next, isWanted)
        }
      })
    },
    async showArrival(message) {
      await search(async (isWanted) => {
        const position = await arrivalOf(cursor, shown(), message, isWanted)
        if (position !== null) await stepTo(position, isWanted)
      })
    },
    setCaller: (caller) => store.set({ caller }),
    setOnlyMyCalls: (onlyMyCalls) => store.set({ onlyMyCalls }),
    setFollowsFocus: (followsFocus) => store.set({ followsFocus, report: null }),
    seek: (tick) => move(() => tick),
    setEventFilter: (eventFilter) => store.set({ eventFilter, report: null }),
    async showStep(moment) {
      if (cursor.recording.kind === 'trace') await search((isWanted) => goTo(moment, isWanted))
      else await player.seek(moment.tick + 1)
    },
    async revisit(target) {
      const { scenario, tick } = wanted
      const place = store.get().returnPlace ?? { tick, topic: topicStateOf(viewState.get()) }
      await (typeof target === 'number' ? player.seek(target) : player.showStep(target))
      if (scenario !== wanted.scenario) return
      if (wanted.tick < place.tick) store.set({ returnPlace: place })
      const state = viewState.get()
      const member = explicitMember(state)
      // The move may have been cancelled, or have had no step to show.
      if (typeof target !== 'number' && target.node === member && !state.followed)
        viewState.dispatch({ type: 'act', target: { kind: 'member', member } })
    },
    async returnToPlace() {
      const { returnPlace } = store.get()
      if (returnPlace === null) return
      viewState.load(returnPlace.topic)
      await player.seek(returnPlace.tick)
    },
    runToEvent: () =>
      search(async (isWanted) => {
        const isActive = (): boolean => isWanted() && !store.get().playing
        const fromRound = roundAt(store.get().cursorTick)
        const event = await findNextEvent(cursor, isActive)
        if (event) await goTo(event, isActive)
        if (!isActive()) return event
        const { storm, trace } = cursor.recording
        if (event) report('found', roundAt(store.get().cursorTick) - fromRound)
        else if (storm) onError(storm)
        else report('no-event', trace.rounds - fromRound - 1)
        return event
      }),
    backToEvent: () =>
      search(async (isWanted) => {
        const event = findPreviousEvent(cursor)
        await (event ? goTo(event, isWanted) : cursor.moveTo(0, isWanted))
        return event
      }),
    play(backward = false) {
      awaited = null
      commands.begin()
      runStore.set({ isUsed: true })
      hasBreakpoints = true
      play(backward)
    },
    playThrough(backward) {
      player.play(backward)
      hasBreakpoints = false
    },
    async playAfter(work) {
      awaited = work
      const { ok } = await work
      // The work emptied the redo stack, so anything on it was undone since.
      const isUndone = runStore.get().undone.length > 0
      if (ok && awaited === work && !isUndone) player.play()
    },
    pause() {
      const { playing, backward } = store.get()
      commands.cancelSearches()
      cursor.stopSlowRound()
      stopPlaying()
      wanted.stop()
      // Further moves may be waiting behind a search.
      if (commands.isHeld) void commands.run(async () => wanted.stop())
      // Round samples have nothing to show in the middle of a round, so playback finishes it.
      const { recording, shownTick } = cursor
      if (playing && recording.kind === 'samples') {
        const { ticksPerRound } = recording.trace
        const round = Math.ceil((backward ? shownTick : recording.presentTick(shownTick)) / ticksPerRound)
        void move(() => round * wanted.scenario.params.ticksPerRound)
      }
    },
    setSpeed: (roundsPerSecond) => store.set({ roundsPerSecond }),
    hold: (lastTick) => store.set({ lastTick: lastTick ?? NEVER }),
    setRaceStop(stop) {
      raceStop = stop
    },
    await: (awaitedTick) => store.set({ awaitedTick }),
    draw,
  }
  return player
}
