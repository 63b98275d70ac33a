/**
 * The side panel of a debugging task, in which the student finds and fixes a bug in the protocol's script.
 */
import './lesson-panel.css'
import { useEffect, useMemo } from 'react'
import { usePage } from '../../../app/page.ts'
import { useRun } from '../../../model/use-run.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { MIN_WIDTH_3XL } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { runTests } from '../../lab/page/run-tests.ts'
import { ScriptResults, TestSummary } from '../../lab/page/script-results.tsx'
import { useScriptTests } from '../../lab/page/use-script-tests.ts'
import { plantBug, TASK_PROTOCOL, TASKS, type Task } from '../tasks.ts'
import { LessonHeader, type LessonPanelProps } from './panel-parts.tsx'
import { completedLessons, markCompleted, TASK_PREFIX } from './progress.ts'
import { useChallengeRun } from './use-challenge-run.ts'

/** Opens the named task, or closes the panel if there is none. */
export function TaskPanel({ run, name }: LessonPanelProps) {
  const page = usePage()
  const task = TASKS.find((one) => one.name === name)
  useEffect(() => {
    if (!task) page.route.navigate({}, { replace: true })
  }, [page, task])
  return task ? <OpenTask run={run} task={task} /> : null
}

interface OpenProps extends Omit<LessonPanelProps, 'name'> {
  readonly task: Task
}

function OpenTask({ run, task }: OpenProps) {
  const page = usePage()
  const { lessons, ownText, taskMessages } = useMessages()
  const taskText = taskMessages[task.name]
  const title = taskText?.title ?? ''
  const experiment = useMemo(() => taskExperiment(task), [task])
  useChallengeRun(run, experiment, title)
  const text = useRun(run, ({ scenario }) => scenario.code?.text)
  const tests = useScriptTests(run, task.name)
  const isFixed = tests.grade?.passed === true
  useEffect(() => {
    if (isFixed) markCompleted(page, TASK_PREFIX + task.name)
  }, [page, task, isFixed])
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader
        title={ownText.task}
        leave={lessons.challenges.leave}
        close={() => page.route.navigate({})}
      />
      <div className="lesson-place own-text">
        <h2>{title}</h2>
        <p>{taskText?.seen}</p>
        <p className="note">{ownText.taskLead}</p>
        {isFixed ? (
          <>
            <p aria-live="polite" aria-atomic="true" className="lesson-happened">
              {ownText.fixed}
            </p>
            <NextTask after={task} />
          </>
        ) : (
          <button
            type="button"
            className="prime"
            disabled={text === undefined || tests.isTesting}
            onClick={() => void runTests(page, task.name)}
          >
            {ownText.judge}
          </button>
        )}
        {!isFixed && <TestSummary tests={tests} />}
        {!isFixed && <ScriptResults run={run} tests={tests} />}
        <details>
          <summary>{lessons.challenges.hint}</summary>
          <p>{taskText?.hint}</p>
        </details>
        <button type="button" onClick={() => void run.load(experiment.scenario)}>
          {lessons.challenges.again}
        </button>
      </div>
    </section>
  )
}

/** Links to the next unsolved task, wrapping around to the first. */
function NextTask({ after }: { readonly after: Task }) {
  const page = usePage()
  const { ownText, taskMessages } = useMessages()
  const done = completedLessons()
  const index = TASKS.indexOf(after)
  const next = [...TASKS.slice(index + 1), ...TASKS.slice(0, index)].find(
    ({ name }) => !done.has(TASK_PREFIX + name),
  )
  if (!next) return <p>{ownText.allFixed}</p>
  return (
    <button
      type="button"
      className="prime"
      onClick={() => page.route.navigate({ lesson: TASK_PREFIX + next.name })}
    >
      {ownText.nextTask(taskMessages[next.name]?.title ?? next.name)}
    </button>
  )
}

/** Builds the run that a task starts with. */
function taskExperiment(task: Task): Parameters<typeof useChallengeRun>[1] {
  const text = plantBug(protocolListingOf(TASK_PROTOCOL)?.text ?? '', task)
  return {
    scenario: { protocol: TASK_PROTOCOL, nodes: 8, seed: 7, code: { text } },
    // On a narrow screen, the code and its inline values need the full width.
    viewState: { view: 'code', ...(matchMedia(MIN_WIDTH_3XL).matches && { beside: 'graph' }) },
    roundsPerSecond: 2,
  }
}
