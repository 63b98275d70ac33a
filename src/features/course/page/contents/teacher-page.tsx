/** The lecturer's page: the plans, the tools, and the teacher's notes of every lesson. */

import { useEffect, useState } from 'react'
import { ContentPage, LinkCard } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { PLAYLIST } from '../../../../app/route.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import type { ByName, ChallengeText } from '../../../../locales/types.ts'
import { loadWithRetry } from '../../../../session/downloads.ts'
import { useMessages } from '../../../../ui/messages.ts'
import type { LessonText, LessonTranslations } from '../../lesson-text.ts'
import type { CHALLENGE_TEXTS } from '../../messages/challenges.ts'
import { minutesOf, PLANS } from '../../plans.ts'
import { CHAPTERS, LESSONS } from '../../registry.ts'
import { printQuestion } from '../print-question.ts'
import { CHALLENGE_PREFIX } from '../progress.ts'
import { titleOf } from './outline.ts'
import { Contents, courseRoute, PrintButton, place, useScrollToPlace } from './page-parts.tsx'

interface Texts {
  readonly lessons: ReadonlyMap<string, LessonTranslations>
  readonly challenges: typeof CHALLENGE_TEXTS
}

export function TeacherPage() {
  const { course, lessons, exercises, playlist, language } = useMessages()
  const [texts, setTexts] = useState<Texts | null>(null)
  useEffect(() => {
    void loadWithRetry(loadTexts).then(setTexts)
  }, [])
  useScrollToPlace(texts !== null)
  return (
    <ContentPage heading={course.teach.heading} parent="lessons">
      <div className="course-tools">
        <p className="hint">{course.teach.lead}</p>
        <ul className="cards">
          {PLANS.map(({ name, steps }) => (
            <LinkCard
              key={name}
              to={courseRoute(name)}
              title={course.plans[name].title}
              about={course.plans[name].about}
              remark={lessons.minutes(minutesOf(steps))}
            />
          ))}
          <LinkCard to={{ page: 'worksheet' }} title={exercises.worksheet} about={exercises.about} />
          <LinkCard to={{ at: PLAYLIST }} title={playlist.card.title} about={playlist.card.about} />
        </ul>
      </div>
      <h3>{course.teach.notes}</h3>
      {texts !== null && (
        <div className="course">
          <div className="course-side">
            <Contents prefix="teach-" />
            <PrintButton>{course.teach.printNotes}</PrintButton>
          </div>
          <div>
            {CHAPTERS.map((chapter, i) => (
              <section key={chapter.name} className="course-chapter">
                <h4 {...place(`teach-${chapter.name}`)}>
                  {course.chapter(i + 1, course.chapters[chapter.name] ?? '')}
                </h4>
                {chapter.lessons.map(({ name, challenges }) => {
                  const text = texts.lessons.get(name)?.[language]
                  return (
                    text && (
                      <LessonNotes
                        key={name}
                        name={name}
                        challenges={challenges}
                        challengeTexts={texts.challenges[language]}
                        text={text}
                      />
                    )
                  )
                })}
              </section>
            ))}
          </div>
        </div>
      )}
    </ContentPage>
  )
}

/** The notes are part of each lesson's text, so that students never download them all. */
async function loadTexts(): Promise<Texts> {
  const lessons = await Promise.all(LESSONS.map(async ({ name, load }) => [name, (await load())[1]] as const))
  const { CHALLENGE_TEXTS } = await import('../../messages/challenges.ts')
  return { lessons: new Map(lessons), challenges: CHALLENGE_TEXTS }
}

interface NotesProps {
  readonly name: string
  readonly challenges: readonly string[]
  readonly challengeTexts: ByName<ChallengeText>
  readonly text: LessonText
}

function LessonNotes({ name, challenges, challengeTexts, text }: NotesProps) {
  const { questions, notes, practice, modelAnswer } = text
  const page = usePage()
  const messages = useMessages()
  const { teach } = messages.course
  const at = `teach-${name}`
  if (!notes) return null
  return (
    <article className="course-notes" {...place(at)} onClickCapture={() => page.route.update({ at })}>
      <h5>{titleOf(name, messages)}</h5>
      <dl>
        <dt>{teach.aim}</dt>
        <dd>{notes.aim}</dd>
        <dt>{teach.mistakes}</dt>
        <dd>
          <ul>
            {notes.mistakes.map(({ answer, reply }) => (
              <li key={answer}>
                <q>{answer}</q>
                {reply}
              </li>
            ))}
          </ul>
        </dd>
        <dt>{teach.pointAt}</dt>
        <dd>
          <ol>
            {questions.map(({ scene, question }, i) => (
              <li key={scene}>
                <RouteLink to={{ lesson: name, at: `${i + 1}-ask` }}>{`${i + 1}. ${question}`}</RouteLink>
                {notes.pointAt[i]}{' '}
                <button
                  type="button"
                  className="quiet print-question"
                  title={messages.lessons.printTitle}
                  onClick={() => printQuestion(page, { lesson: name, at: `${i + 1}-ask` })}
                >
                  {messages.lessons.print}
                </button>
              </li>
            ))}
          </ol>
        </dd>
        <dt>{messages.lessons.yourTurn}</dt>
        <dd>
          <ul>
            {challenges.map((challenge) => (
              <li key={challenge}>
                <RouteLink to={{ lesson: CHALLENGE_PREFIX + challenge }}>
                  {teach.challenge(titleOf(CHALLENGE_PREFIX + challenge, messages))}
                </RouteLink>
                {challengeTexts[challenge]?.solution}
              </li>
            ))}
            <li>
              <RouteLink to={{ lesson: name, at: `${questions.length + 1}-ask` }}>{practice}</RouteLink>
              {modelAnswer}
            </li>
          </ul>
        </dd>
      </dl>
    </article>
  )
}
