import './lesson-panel.css'
import { useEffect, useState } from 'react'
import type { Lesson } from '../../lessons/lesson.ts'
import type { LessonTexts, LessonWords } from '../../lessons/lesson-text.ts'
import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'
import { useLaterWords } from '../../ui/words.ts'
import { CHALLENGE, noteDone, TASK } from './done.ts'
import { backHome } from './home.ts'
import { LessonCard } from './lesson-card.tsx'
import { LessonHead } from './lesson-head.tsx'
import { NextSteps } from './next-steps.tsx'
import { OWN, readOwnFragment } from './own/own-link.ts'
import { placeIn, writePlace } from './place.ts'
import { LESSONS } from './registry.ts'
import { type Session, startSession } from './session.ts'

const ChallengePanel = later(async () => (await import('./challenge-panel.tsx')).ChallengePanel)
const TaskPanel = later(async () => (await import('./task-panel.tsx')).TaskPanel)

interface Props {
  readonly run: Run
  /** One of the registry, or what a link calls so. */
  readonly name: string
  /** Opens another, or closes this one. */
  learn(name: string | null): void
}

interface Open {
  readonly title: string
  readonly lesson: Lesson
  /** In every language, or in the only one that a teacher wrote. */
  readonly texts: LessonTexts | LessonWords
  readonly session: Session
}

/** What is learnt beside the views: a lesson, or a challenge. Both leave the run as they found it. */
export function LessonPanel({ run, name, learn }: Props) {
  const { lessons, lessonTitles } = useLaterWords()
  const [isDone, setDone] = useState(false)
  const close = (): void => learn(null)
  if (name.startsWith(TASK)) return <TaskPanel run={run} name={name.slice(TASK.length)} learn={learn} />
  if (name.startsWith(CHALLENGE))
    return <ChallengePanel run={run} name={name.slice(CHALLENGE.length)} close={close} />
  if (!isDone) {
    const finish = (): void => {
      noteDone(name)
      setDone(true)
    }
    return <LessonBeside run={run} name={name} close={close} finish={finish} />
  }
  return (
    <section className="lesson" aria-label={lessons.done}>
      <LessonHead title={lessonTitles[name]?.title ?? ''} leave={lessons.leave} close={close} />
      <h2 className="lesson-done">{`✓ ${lessons.finished}`}</h2>
      <NextSteps learn={learn} />
      <button type="button" onClick={close}>
        {lessons.toYourRun}
      </button>
    </section>
  )
}

interface BesideProps extends Omit<Props, 'learn'> {
  close(): void
  finish(): void
}

/** A lesson, which is fetched when it is opened. */
function LessonBeside({ run, name, close, finish }: BesideProps) {
  const words = useLaterWords()
  const { lessons, later: sentences, language } = words
  const [open, setOpen] = useState<Open | null>(null)
  const [failed, setFailed] = useState(false)
  const title = words.lessonTitles[name]?.title ?? open?.title ?? ''
  // biome-ignore lint/correctness/useExhaustiveDependencies: a lesson that is under way goes on in another language.
  useEffect(() => {
    let session: Session | null = null
    let wanted = true
    const start = async (): Promise<void> => {
      const found = await findLesson(run, name)
      await backHome(run)
      if (!wanted) return
      if (found === null) return close()
      const heading = words.lessonTitles[name]?.title ?? found.title
      const nameOf = (question: number): string => lessons.branch(heading, question + 1)
      const at = placeIn(location.search, found.lesson)
      session = startSession(run, found.lesson, { nameOf, home: lessons.home, at })
      session.watch(() => session && writePlace(name, session.get()))
      writePlace(name, session.get())
      setOpen({ ...found, session })
    }
    start().catch(() => setFailed(true))
    return () => {
      wanted = false
      void session?.leave()
      writePlace(null)
    }
  }, [run, name])
  return (
    <section className="lesson" aria-label={title}>
      <LessonHead title={title} leave={lessons.leave} close={close} />
      {failed && <p role="alert">{sentences.failed}</p>}
      {open && (
        <LessonCard
          run={run}
          lesson={open.lesson}
          texts={'en' in open.texts ? open.texts[language] : open.texts}
          session={open.session}
          finish={finish}
        />
      )}
    </section>
  )
}

/** The lesson of a name, or the one that the link itself holds; null when there is none, and then the page says why. */
async function findLesson(run: Run, name: string): Promise<Omit<Open, 'session'> | null> {
  if (name === OWN) {
    const read = run.refuse(readOwnFragment(location.hash, run.registry))
    return read.ok ? read.value : null
  }
  const entry = LESSONS.find((one) => one.name === name)
  if (!entry) return null
  const [lesson, texts] = await entry.load()
  return { title: '', lesson, texts }
}
