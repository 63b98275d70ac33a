/** Shows the questions of a lesson that are about a real cluster's logs instead of a simulated run. */
import type { Question, QuestionLogs } from '../../lessons/lesson.ts'
import { showEvidence } from './lesson-evidence.ts'
import { type LessonContext, readQuestionOutcome } from './lesson-state.ts'
import { applyLessonView } from './student-run.ts'

/**
 * Opens the logs that the current phase may show. In the `run` phase it plays those that follow the question,
 * and their end reveals the answer. `isCurrent` is false once a newer navigation has started.
 */
export async function showLogs(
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
  if (phase === 'ask' || at !== store.get().question) applyLessonView(run, question.viewState)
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
