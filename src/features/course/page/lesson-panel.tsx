/**
 * The side panel for lessons. It loads the named lesson and runs it, or delegates to the challenge or task
 * panel.
 */
import { peek } from '../../../session/session.ts'
import './lesson-panel.css'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { useDocumentTitle } from '../../../app/content-page.tsx'
import { ErrorNotice } from '../../../app/notices/notices.tsx'
import { type Page, usePage } from '../../../app/page.ts'
import type { Router } from '../../../app/route.ts'
import { useShellPreparing } from '../../../app/shell-mode.ts'
import type { Messages } from '../../../locales/index.ts'
import { loadWithRetry } from '../../../session/downloads.ts'
import { typedWork } from '../../../session/storage/typed-work.ts'
import type { InputError } from '../../../sim/core/result.ts'
import { useMessages } from '../../../ui/messages.ts'
import { lazy } from '../../../views/lazy.tsx'
import { EXERCISE_PREFIX } from '../exercises/list.ts'
import { type Lesson, PHASES } from '../lesson.ts'
import type { LessonText, LessonTranslations } from '../lesson-text.ts'
import { LECTURE, loadLecture } from '../plans.ts'
import { LESSONS } from '../registry.ts'
import { formatAnswers } from './answers.ts'
import {
  type AnswerSheet,
  answersName,
  recordAnswer,
  storedAnswers,
  storedWork,
} from './contents/answered.ts'
import { titleOf } from './contents/outline.ts'
import { LessonCard } from './lesson-card.tsx'
import { type LessonSession, startLesson } from './lesson-session.ts'
import { isPlaylist, type LessonState } from './lesson-state.ts'
import { NextSteps } from './next-steps.tsx'
import { LessonHeader, type LessonPanelProps } from './panel-parts.tsx'
import { CUSTOM_LESSON, type LessonJson, readCustomLessonFragment } from './playlist/custom-lesson.ts'
import { editLesson } from './playlist/playlist.ts'
import { CHALLENGE_PREFIX, markCompleted, TASK_PREFIX } from './progress.ts'

// Like a lesson, these come with their text in every language, so they are fetched only when opened.
const ChallengePanel = lazy(async () => (await import('./challenge-panel.tsx')).ChallengePanel, undefined, {
  prefetch: false,
})
const ExercisePanel = lazy(
  async () => (await import('./exercises/exercise-panel.tsx')).ExercisePanel,
  undefined,
  { prefetch: false },
)
const TaskPanel = lazy(async () => (await import('./task-panel.tsx')).TaskPanel)

interface OpenLesson {
  readonly title: string
  readonly lesson: Lesson
  /** A built-in lesson has every language; a custom lesson has only one. */
  readonly texts: LessonTranslations | LessonText
  readonly session: LessonSession
  readonly sheet: AnswerSheet
  /** What a custom lesson has that the page ignores. */
  readonly warnings?: readonly InputError[]
  /** A custom lesson's JSON. */
  readonly written?: LessonJson
}

/** Shows a lesson, challenge or task. The student's own run is restored when it closes. */
export function LessonPanel({ run, name }: LessonPanelProps) {
  const { pages, lessonTitles, challengeTitles, taskMessages, exerciseTitles } = useMessages()
  const heading =
    lessonTitles[name] ??
    exerciseTitles[name.slice(EXERCISE_PREFIX.length)] ??
    challengeTitles[name.slice(CHALLENGE_PREFIX.length)] ??
    taskMessages[name.slice(TASK_PREFIX.length)]
  useDocumentTitle(heading?.title ?? pages.lessons)
  if (name.startsWith(EXERCISE_PREFIX))
    return <ExercisePanel run={run} name={name.slice(EXERCISE_PREFIX.length)} />
  if (name.startsWith(TASK_PREFIX)) return <TaskPanel run={run} name={name.slice(TASK_PREFIX.length)} />
  if (name.startsWith(CHALLENGE_PREFIX))
    return <ChallengePanel run={run} name={name.slice(CHALLENGE_PREFIX.length)} />
  return <ActiveLesson run={run} name={name} />
}

/** The end of a lesson: what it taught, and what comes next. The lesson's final picture is beside it. */
function LessonEnding({ learnt }: { readonly learnt: string | undefined }) {
  const page = usePage()
  const { lessons } = useMessages()
  return (
    <>
      <NextSteps>
        {learnt && (
          <div className="lesson-why">
            <h3>{lessons.learnt}</h3>
            <p>{learnt}</p>
          </div>
        )}
      </NextSteps>
      <button type="button" onClick={() => page.route.navigate({})}>
        {lessons.toYourRun}
      </button>
    </>
  )
}

/** Loads a lesson and runs its session while mounted. */
function ActiveLesson({ run, name }: LessonPanelProps) {
  const page = usePage()
  const messages = useMessages()
  const { lessons, later: sentences, language } = messages
  const [open, setOpen] = useState<OpenLesson | null>(null)
  const [failed, setFailed] = useState(false)
  const [dismissed, setDismissed] = useState(0)
  useShellPreparing(open === null && !failed)
  const close = (): void => page.route.navigate({})
  const texts = open && inLanguage(open.texts, language)
  const written = open?.written
  const warning = open?.warnings?.[dismissed]
  const title = messages.lessonTitles[name]?.title ?? open?.title ?? ''
  // An effect event, because switching the language must not restart the lesson.
  const branchNames = useEffectEvent((ownTitle: string) => {
    const heading = messages.lessonTitles[name]?.title ?? ownTitle
    return (question: number): string => lessons.branch(heading, question + 1)
  })
  const latestMessages = useRef(messages)
  latestMessages.current = messages
  useEffect(() => {
    let leave = (): void => undefined
    let isMounted = true
    const start = async (): Promise<void> => {
      const found = await findLesson(page, name)
      if (!isMounted) return
      if (found === null) return page.route.navigate({}, { replace: true })
      const at = readLessonPosition(page.route.get().at, found.lesson)
      const storedAs = answersName(name, name === CUSTOM_LESSON ? page.route.get().fragment : '')
      const kept = typedWork<LessonState['guesses']>(`predictions ${storedAs}`)
      const drafts = kept.read() ?? []
      const stored = storedAnswers(storedAs, found.lesson).map((answer) => answer?.guess ?? null)
      const keptInClass = typedWork<true>(`in class ${storedAs}`)
      const inClass = run.viewState.get().present || keptInClass.read() === true
      const started = startLesson(peek(run), found.lesson, {
        branchName: branchNames(found.title),
        at,
        guesses: inClass ? drafts : stored,
        drafts,
        inClass,
        isPageLoad: page.route.get().navigations === 0,
        onFinish: () => markCompleted(page, name),
      })
      const toText = (): string => {
        const t = latestMessages.current
        const titled = {
          title: titleIn(t, name, found.title),
          lesson: found.lesson,
          texts: inLanguage(found.texts, t.language),
        }
        return formatAnswers(titled, storedWork(sheet), started.get().isFinished, t)
      }
      const sheet: AnswerSheet = { name: storedAs, lesson: found.lesson, toText }
      let before = started.get()
      const stopWatching = started.watch(() => {
        const now = started.get()
        const isJustRun = before.phase === 'ask' && before.question === now.question
        before = now
        writeLessonPosition(page.route, name, now)
        // A class's votes stay in the tab. They are not the predictions of this browser's student.
        recordAnswer(sheet, now, isJustRun && !now.inClass)
        const firstToRun = now.phase === 'ask' ? now.question : now.question + 1
        kept.write(now.guesses.map((guess, i) => (i >= firstToRun || now.inClass ? guess : null)))
        keptInClass.write(now.inClass || undefined)
      })
      leave = () => {
        stopWatching()
        kept.write(undefined)
        keptInClass.write(undefined)
        void started.leave()
      }
      writeLessonPosition(page.route, name, started.get())
      setOpen({ ...found, session: started, sheet })
    }
    start().catch(() => setFailed(true))
    return () => {
      isMounted = false
      leave()
    }
  }, [page, run, name])
  return (
    <section className="lesson" aria-label={title}>
      <LessonHeader title={titleIn(messages, name, title)} leave={lessons.leave} close={close} />
      {failed && <p role="alert">{sentences.failed}</p>}
      {warning && <ErrorNotice error={warning} dismiss={() => setDismissed(dismissed + 1)} />}
      {open && texts && (
        <LessonCard
          run={run}
          lesson={open.lesson}
          texts={texts}
          session={open.session}
          sheet={open.sheet}
          finish={written && isPlaylist(open.lesson) ? close : open.session.finish}
          ending={<LessonEnding learnt={texts.notes?.aim ?? messages.lessonTitles[name]?.goal} />}
        />
      )}
      {written && (
        <button
          type="button"
          className="quiet lesson-edit"
          title={messages.playlist.editCopyTitle}
          onClick={() => editLesson(page, written)}
        >
          {messages.playlist.editCopy}
        </button>
      )}
    </section>
  )
}

/** Returns a lesson's title, with its number if it has one. Only a custom lesson has a title of its own. */
function titleIn(messages: Messages, name: string, ownTitle: string): string {
  return titleOf(name, messages) || (messages.lessonTitles[name]?.title ?? ownTitle)
}

function inLanguage(texts: OpenLesson['texts'], language: keyof LessonTranslations): LessonText {
  return 'en' in texts ? texts[language] : texts
}

/**
 * Loads a built-in lesson by name, or the custom lesson in the URL. Returns null if the name is unknown or
 * the custom lesson is invalid; the page reports the latter.
 */
async function findLesson(
  { run, route, course }: Page,
  name: string,
): Promise<Omit<OpenLesson, 'session' | 'sheet'> | null> {
  if (name === CUSTOM_LESSON) {
    const { fragment } = route.get()
    const read = run.reportError(readCustomLessonFragment(fragment, run.registry))
    if (!read.ok) return null
    const { fileWarning } = course.get()
    const warning = fileWarning?.fragment === fragment ? fileWarning.warning : undefined
    return warning ? { ...read.value, warnings: [warning, ...read.value.warnings] } : read.value
  }
  const load = name === LECTURE.name ? loadLecture : LESSONS.find((one) => one.name === name)?.load
  if (!load) return null
  const [lesson, texts] = await loadWithRetry(load)
  return { title: '', lesson, texts }
}

/** The address holds this, so that links and reloads return to it. */
type Position = Pick<LessonState, 'question' | 'phase'>

/** Parses a position: `2-why` is the explanation of question 2. A missing or invalid one means the start. */
function readLessonPosition(at: string | null, { questions }: Lesson): Position {
  const [number, name] = (at ?? '').split('-')
  const question = Number(number) - 1
  const isValid = Number.isInteger(question) && question >= 0 && question <= questions.length
  if (!isValid) return { question: 0, phase: 'ask' }
  return { question, phase: (question < questions.length && PHASES.find((phase) => phase === name)) || 'ask' }
}

/** Writes the position to the address, unless the user has left the lesson meanwhile. */
function writeLessonPosition(route: Router, lesson: string, { question, phase }: Position): void {
  const at = `${question + 1}-${phase}`
  if (route.get().lesson === lesson && route.get().at !== at) route.update({ at })
}
