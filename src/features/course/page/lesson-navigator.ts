/**
 * Moves the page's run, view state and cursor to the lesson's current position, and records each question's
 * outcome.
 */

import { replaceView } from '../../../session/page-parts.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { KeyStep, Question, QuestionLogs } from '../lesson.ts'
import { openScenarioBranch } from './lesson-branch.ts'
import { showEvidence } from './lesson-evidence.ts'
import { type LessonContext, phasesOf, readQuestionOutcome } from './lesson-state.ts'

export interface LessonNavigator {
  /** Returns whether a run is still being loaded. */
  isLoading(): boolean
  /** Returns whether the cursor is still on its way to where playback starts. It may be past the end until then. */
  isRewinding(): boolean
  /** Moves the page to the current question and phase. If `keepsRun` resolves to true, the page's run stays. */
  show(keepsRun?: Promise<boolean>): Promise<void>
  /** Stops playback and seeks straight to the answer. */
  skip(): Promise<void>
  /** Moves to the step or the tick of the answer, and shows its evidence once it is revealed. */
  showOutcome(): Promise<void>
  /** Records the outcome as soon as the trace contains it, which is before the cursor gets there. */
  recordOutcome(): void
  /** Returns the next step on which playback pauses, if the trace contains it yet. */
  nextPause(): KeyStep | undefined
  /** Pauses on that step. */
  pauseOn(step: KeyStep): void
  /** Cancels any pending navigation. */
  cancel(): void
}

/** `branchName` returns the branch name for a question's run. */
export function createLessonNavigator(
  context: LessonContext,
  nameOf: (question: number) => string,
): LessonNavigator {
  const { run, lesson, store, scenarios, shownIndex } = context
  const { player, viewState } = run
  /** Each navigation takes the next number, and stops once a newer one has started. */
  let latestRequest = 0
  let isLoading = false
  let isRewinding = false
  /** Runs load one after another, so that quick presses find the branch that an earlier one has opened. */
  let loading: Promise<unknown> = Promise.resolve()
  /** The question whose view state was applied last. */
  let viewed = -1
  /** The trace's length in rounds at the last check for the outcome. */
  let roundsRead = -1
  /** The current question's pauses, as of that check. */
  let pauses: readonly KeyStep[] = []
  /** Playback does not pause again up to this tick. */
  let passedTick = -1

  const recordOutcome = (): void => {
    const at = shownIndex()
    const question = lesson.questions[at]
    const { outcomes, phase } = store.get()
    if (!question || run.trace.rounds === roundsRead) return
    roundsRead = run.trace.rounds
    const played = { scenario: run.store.get().scenario, trace: run.trace }
    if (phase === 'run') pauses = question.pauses?.(played).filter((step) => step !== null) ?? []
    if (outcomes[at]) return
    const outcome = readQuestionOutcome(question, played)
    if (outcome) store.set({ outcomes: outcomes.with(at, outcome) })
  }

  const markPrepared = (request: number): void => {
    if (request === latestRequest) store.set({ isPreparing: false })
  }

  /** The last answer's comparison would otherwise start again for the next run. */
  const endComparison = (): void => {
    if (store.get().outcomes[viewed]?.evidence?.comparedWith) viewState.set({ twin: null })
  }

  /** Loads the current question's run, unless a newer navigation supersedes this one. */
  const loadRun = async (request: number, keepsRun?: Promise<boolean>): Promise<void> => {
    const at = shownIndex()
    const { phase } = store.get()
    const { viewState: lessonView, roundsPerSecond } = context.currentSetup()
    isLoading = true
    player.pause()
    store.set({ isPaused: false })
    if (phase !== 'run') endComparison()
    if (run.incident) await run.closeIncident(context.showsLogs())
    const scenario = scenarios[at] as Scenario
    const name = nameOf(scenarios.findIndex((one) => sameScenario(one, scenario)))
    // A stop that plays on from the previous one must not show the empty cluster of round 0 first.
    const continues = viewed === at - 1 && viewed >= 0 && (context.currentQuestion()?.askedTick ?? 0) > 0
    if (!continues && !context.isRunLoaded()) store.set({ isPreparing: true })
    const opening = Promise.all([keepsRun, loading]).then(
      ([keeps]) => !keeps && request === latestRequest && openScenarioBranch(run, scenario, name, continues),
    )
    loading = opening.catch(() => undefined)
    const hasSwitched = await opening
    if (request !== latestRequest) return
    roundsRead = -1
    // Keep a view that the student has switched to for watching the run.
    if (hasSwitched || phase !== 'run' || viewed !== at) replaceView(run, lessonView)
    // Only now, or the node that the lesson's view selects would count as a guess.
    isLoading = false
    viewed = at
    player.setSpeed(roundsPerSecond)
  }

  /** Seeks to the tick at which the question is asked, and plays from there in the `run` phase. */
  const showStart = async (question: Question, request: number): Promise<void> => {
    const { askedTick: start = 0, stepping } = question
    const { question: at, phase } = store.get()
    player.hold(start)
    await player.seek(start)
    if (request !== latestRequest) return
    // A still asks its question about the step that it shows.
    if (phase === 'ask')
      return phasesOf(question).includes('run') ? undefined : run.resumeStepping(start, stepping)
    isRewinding = false
    player.hold(store.get().outcomes[at]?.tick ?? null)
    player.playThrough()
  }

  /** Seeks to the answer. A link may ask for it before the run has been played. */
  const showEnd = async (question: Question, request: number): Promise<void> => {
    player.hold(null)
    const at = shownIndex()
    if (!store.get().outcomes[at]) await player.seek(question.lastRound * run.trace.ticksPerRound)
    if (request !== latestRequest) return
    recordOutcome()
    await showOutcome()
  }

  const showOutcome = async (): Promise<void> => {
    const request = latestRequest
    const outcome = store.get().outcomes[shownIndex()]
    if (!outcome) return
    // The final picture is of the whole cluster.
    const step = store.get().isFinished ? null : outcome.step
    const stepping = lesson.questions[shownIndex()]?.stepping
    const { cursorTick, lastMove } = player.store.get()
    if (step) await player.showStep(step)
    // Seeking also stops playback, and closes a step that the stop before has shown at this position.
    else if (cursorTick !== outcome.tick || stepping || lastMove === 'message')
      await player.seek(outcome.tick)
    if (request === latestRequest) run.resumeStepping(outcome.tick, stepping)
    // In classroom mode, the class first discusses what it saw.
    if (request === latestRequest && store.get().phase !== 'stopped') await showEvidence(context)
  }

  /** Opens the closing exercise at its start, unless the student has been there and moved on. */
  const showPractice = async (): Promise<void> => {
    player.hold(null)
    const { startTick } = lesson.practice
    if (startTick && player.store.get().cursorTick === 0) await player.seek(startTick)
  }

  const nav: LessonNavigator = {
    isLoading: () => isLoading,
    isRewinding: () => isRewinding,
    recordOutcome,
    showOutcome,
    nextPause: () => pauses.find(({ tick }) => tick > passedTick),
    pauseOn(step) {
      passedTick = step.tick
      void player.showStep(step)
      store.set({ isPaused: true })
    },
    async show(keepsRun) {
      const request = ++latestRequest
      const question = lesson.questions[shownIndex()]
      if (question?.logs) {
        isLoading = true
        const showing = showLogs(context, question, question.logs, () => request === latestRequest)
        loading = Promise.allSettled([loading, showing])
        await showing
        if (request === latestRequest) isLoading = false
        markPrepared(request)
        return
      }
      const { phase } = store.get()
      isRewinding = phase === 'run'
      passedTick = -1
      await loadRun(request, keepsRun)
      if (request !== latestRequest) return
      if (!question) await showPractice()
      else await (phase === 'ask' || phase === 'run' ? showStart : showEnd)(question, request)
      markPrepared(request)
    },
    async skip() {
      if (context.currentQuestion()?.logs) {
        store.set({ phase: store.get().inClass ? 'stopped' : 'reveal' })
        return nav.show()
      }
      const request = ++latestRequest
      const question = context.currentQuestion()
      passedTick = Number.POSITIVE_INFINITY
      await loadRun(request)
      if (request !== latestRequest || question === null) return
      isRewinding = false
      player.hold(store.get().outcomes[store.get().question]?.tick ?? null)
      // Playback may have reached the answer in the meantime.
      if (store.get().phase !== 'run') return markPrepared(request)
      // The hold stops the seek at the answer's tick, which comes before `lastRound`.
      await player.seek(question.lastRound * run.trace.ticksPerRound)
      markPrepared(request)
    },
    cancel() {
      latestRequest++
      endComparison()
    },
  }
  return nav
}

/**
 * Opens the real cluster's logs that the current phase may show. In the `run` phase it plays those that follow the
 * question, and their end reveals the answer. `isCurrent` is false once a newer navigation has started.
 */
async function showLogs(
  context: LessonContext,
  question: Question,
  { asked, answered }: QuestionLogs,
  isCurrent: () => boolean,
): Promise<void> {
  const { run, store } = context
  const at = context.shownIndex()
  const { phase } = store.get()
  await run.openIncident(phase === 'ask' ? asked : answered, context.showsLogs())
  const { replay, trace } = run
  if (!isCurrent() || replay === null) return
  if (phase === 'ask' || at !== store.get().question) replaceView(run, question.viewState)
  const outcome = readQuestionOutcome(question, { scenario: run.store.get().scenario, trace })
  store.set({ isAway: false, outcomes: store.get().outcomes.with(at, outcome) })
  replay.showEvent((phase === 'run' ? asked : replay.incident).events.length - 1)
  if (phase === 'ask') replay.select(null)
  if (phase === 'reveal' || phase === 'why') await showEvidence(context)
  if (phase !== 'run') return
  const stop = replay.store.watch(() => {
    if (isCurrent() && replay.store.get().count < answered.events.length) return
    stop()
    if (!isCurrent()) return
    const { inClass } = store.get()
    store.set({ phase: inClass ? 'stopped' : 'reveal' })
    if (!inClass) void showEvidence(context)
  })
  replay.play()
}
