/** The side panel of an exercise: the problem, its marking, and the run that shows the answer. */
import '../lesson-panel.css'
import { type FormEvent, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { useShellStep } from '../../../../app/shell-mode.ts'
import { useTyped } from '../../../../model/use-typed.ts'
import type { RunHandle } from '../../../../session/session.ts'
import { showView } from '../../../../session/view-state.ts'
import { sameScenario } from '../../../../sim/core/same-scenario.ts'
import { readScenario } from '../../../../sim/core/scenario.ts'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { type Blank, type Demo, type Mark, mark, type Simulate } from '../../exercises/exercise.ts'
import { EXERCISE_PREFIX, EXERCISES, type ExerciseName } from '../../exercises/list.ts'
import { type DrawnExercise, drawExercise, readSeed } from '../../exercises/registry.ts'
import { keepUnits } from '../../lesson-text.ts'
import { bringIntoView } from '../in-sight.tsx'
import { openScenarioBranch } from '../lesson-branch.ts'
import { NextSteps } from '../next-steps.tsx'
import { LessonHeader, type LessonPanelProps, SelectedList } from '../panel-parts.tsx'
import { markCompleted } from '../progress.ts'
import { useChallengeRun } from '../use-challenge-run.ts'
import { BlankCell, BlankField, BlankTable, type FieldProps, TableFeedback } from './blanks.tsx'
import { useDrawn } from './use-drawn.ts'

/** Opens the named exercise, or closes the panel if there is none. */
export function ExercisePanel({ run, name }: LessonPanelProps) {
  const page = usePage()
  const entry = EXERCISES.find((one) => one.name === name)
  useEffect(() => {
    if (!entry) page.route.navigate({}, { replace: true })
  }, [page, entry])
  return entry ? <SeededExercise run={run} name={entry.name} /> : null
}

/** Short enough to read out in class. */
const MAX_RANDOM_SEED = 9999

function SeededExercise({ run, name }: LessonPanelProps & { readonly name: ExerciseName }) {
  const page = usePage()
  const { exercises: t, exerciseTitles, later } = useMessages()
  const [seed] = useState(() => readSeed(page.route.get().at))
  useEffect(() => page.route.update({ at: seed }), [page, seed])
  const draw = useCallback((simulate: Simulate) => drawExercise(name, seed, simulate), [name, seed])
  const drawn = useDrawn(run, draw)
  const title = exerciseTitles[name]?.title ?? ''
  const drawAgain = (): void =>
    page.route.navigate({
      lesson: EXERCISE_PREFIX + name,
      at: String(Math.ceil(Math.random() * MAX_RANDOM_SEED)),
    })
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader title={t.one(seed)} leave={t.leave} close={() => page.route.navigate({})} />
      <div className="lesson-place">
        <h2>{title}</h2>
        {drawn === null && <p className="note">{t.drawing}</p>}
        {drawn === 'failed' && <p role="alert">{later.failed}</p>}
        {drawn !== null && drawn !== 'failed' && (
          <OpenExercise run={run} exercise={drawn} seed={seed} title={title} />
        )}
        <div className="exercise-links">
          <button type="button" className="quiet" onClick={drawAgain}>
            {t.another}
          </button>
          <RouteLink to={{ page: 'worksheet', at: seed }}>{t.worksheet}</RouteLink>
        </div>
      </div>
    </section>
  )
}

interface OpenProps extends Omit<LessonPanelProps, 'name'> {
  readonly exercise: DrawnExercise
  readonly seed: string
  readonly title: string
}

interface Attempt {
  readonly written: readonly string[]
  /** The answers as they were last checked. An answer that has been edited since has no mark. */
  readonly checked: readonly string[] | null
  /** Kept with the answers, so that a reload does not turn a copied solution into a completed exercise. */
  readonly showsKey: boolean
}

function OpenExercise({ run, exercise, seed, title }: OpenProps) {
  const page = usePage()
  const messages = useMessages()
  const { exercises: t, language } = messages
  const { statement, blanks, table, worked, why, watch } = useMemo(
    () => exercise.toProblem(language),
    [exercise, language],
  )
  const demo = useDemo(run, exercise.demo, title)
  const slot = useStore(page.graph, (state) => state.slot)
  const [attempt, setAttempt] = useTyped<Attempt>(
    `${EXERCISE_PREFIX}${exercise.name} ${seed}`,
    {
      written: blanks.map(() => ''),
      checked: null,
      showsKey: false,
    },
    ({ written }) => ({ name: `${exercise.name}.txt`, text: listAnswers(blanks, written), isProgress: true }),
  )
  const { written, checked, showsKey } = attempt
  const marks = blanks.map((blank, at) => checked && mark(blank, checked[at] ?? ''))
  const count = (kind: Mark['kind']): number => marks.filter((one) => one?.kind === kind).length
  const isSolved = count('right') === blanks.length
  useEffect(() => {
    if (isSolved && !showsKey) markCompleted(page, EXERCISE_PREFIX + exercise.name)
  }, [page, exercise, isSolved, showsKey])
  const result = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (checked === null) return
    // Outside a table, each field has its own feedback.
    const first = result.current?.parentElement?.querySelector('.blank .blank-feedback')
    bringIntoView((!showsKey && first) || result.current)
  }, [checked, showsKey])

  const fields = blanks.map(
    (blank, at): FieldProps => ({
      blank,
      showsKey,
      written: written[at] ?? '',
      mark: checked?.[at] === written[at] ? (marks[at] ?? null) : null,
      change: (text) => setAttempt({ ...attempt, written: written.with(at, text) }),
    }),
  )
  const check = (event: FormEvent): void => {
    event.preventDefault()
    // A copy, so that checking the same answers again also shows the feedback.
    setAttempt({ ...attempt, checked: [...written] })
  }
  const isOnGraph = table !== undefined && slot !== null && !demo.hasBegun
  const formStep = isOnGraph ? 'table' : 'form'
  useShellStep(worked && slot ? 'worked' : formStep)
  const workedRows = worked?.rows.slice(0, demo.hasBegun ? undefined : 1) ?? []
  const form = (
    <form
      className={isOnGraph ? 'exercise-form on-graph' : 'exercise-form'}
      aria-label={title}
      onSubmit={check}
    >
      {table ? (
        <BlankTable table={table} cell={(at) => <BlankCell {...(fields[at] as FieldProps)} />} />
      ) : (
        fields.map((field) => <BlankField key={field.blank.label} {...field} />)
      )}
      <div className="exercise-buttons">
        <button type="submit" className={isSolved ? undefined : 'prime'}>
          {t.check}
        </button>
        {checked && (
          <button
            type="button"
            className={isSolved ? 'prime' : undefined}
            disabled={!demo.isReady}
            onClick={demo.show}
          >
            {t.watch}
          </button>
        )}
      </div>
    </form>
  )
  return (
    <>
      <p>{statement}</p>
      {isOnGraph ? createPortal(form, slot) : form}
      {worked &&
        slot &&
        createPortal(<BlankTable table={{ ...worked, rows: workedRows }} cell={() => null} />, slot)}
      <div role="status" className="exercise-result" ref={result}>
        {checked ? (
          <p className={isSolved ? 'lesson-happened' : undefined}>
            {keepUnits(t.score(count('right'), blanks.length))}{' '}
            {count('empty') > 0 && t.unanswered(count('empty'))}
          </p>
        ) : (
          isOnGraph && <p className="note">{t.onGraph}</p>
        )}
        {table && <TableFeedback fields={fields} />}
        {demo.hasBegun && <p className="note">{watch}</p>}
        {(isSolved || showsKey) && <p className="lesson-why">{why}</p>}
      </div>
      {checked && !isSolved && !showsKey && (
        <button type="button" onClick={() => setAttempt({ ...attempt, showsKey: true })}>
          {t.solution}
        </button>
      )}
      {isSolved && <NextSteps after={EXERCISE_PREFIX + exercise.name} />}
      {demo.hasBegun && <SelectedList run={run} />}
    </>
  )
}

function listAnswers(blanks: readonly Blank[], written: readonly string[]): string {
  const lines = blanks.map((blank, at) => {
    const answer = written[at] ?? ''
    return `${blank.label}\t${answer && blank.kind !== 'number' ? blank.options[Number(answer)]?.text : answer}`
  })
  return lines.join('\n')
}

/** Loads the exercise's run and holds it at the question. `show` plays it from there to the answer. */
function useDemo(run: RunHandle, demo: Demo, title: string) {
  const isReady = useChallengeRun(run, demo, title)
  const [hasBegun, setBegun] = useState(false)
  const { player } = run
  /** The demo that is on the page. The student may leave while `show` waits for the run. */
  const current = useRef<Demo | null>(null)
  useEffect(() => {
    if (!isReady) return
    current.current = demo
    player.hold(demo.askedTick)
    void player.seek(demo.askedTick)
    return () => {
      current.current = null
    }
  }, [player, demo, isReady])
  useEffect(() => {
    const { until } = demo
    if (!hasBegun || until === 'message') return
    // Past the answer the student is free to go on.
    return player.store.watch(() => {
      const { cursorTick, playing, lastTick } = player.store.get()
      if (lastTick === until && cursorTick >= until && !playing) player.hold(null)
    })
  }, [player, demo, hasBegun])
  const show = async (): Promise<void> => {
    setBegun(true)
    // The student may have changed the run meanwhile.
    const read = readScenario(demo.scenario, run.registry)
    if (read.ok && !sameScenario(read.value, run.store.get().scenario))
      await openScenarioBranch(run, read.value, title)
    if (current.current !== demo) return
    showView(run.viewState, demo.viewState.view)
    // On a phone the graph may have scrolled out of sight.
    scrollTo(0, 0)
    await player.seek(demo.askedTick)
    if (current.current !== demo) return
    player.hold(demo.until === 'message' ? null : demo.until)
    if (demo.until === 'message') await player.stepMessage(1)
    else if (demo.until > demo.askedTick) player.play()
  }
  return { isReady, hasBegun, show: () => void show() }
}
