/** What goes with each lesson: its goal and terms, and its exercises, challenges and coding tasks. */

import { ContentPage } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { useStored } from '../../../../model/use-stored.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { CHAPTERS, type LessonEntry } from '../../registry.ts'
import { completedLessons } from '../progress.ts'
import { PRACTICE_KINDS, practiceOf, titleOf } from './outline.ts'
import { Contents, courseRoute, DoneMark, place, useScrollToPlace } from './page-parts.tsx'

export function PracticePage() {
  const { course } = useMessages()
  const done = useStored(completedLessons)
  useScrollToPlace()
  return (
    <ContentPage heading={course.practiceHeading} parent="lessons">
      <div className="course">
        <div className="course-side">
          <Contents prefix="practice-" />
        </div>
        <div>
          {CHAPTERS.map(({ name, lessons }, i) => (
            <section key={name} className="course-chapter">
              <h3 {...place(`practice-${name}`)}>{course.chapter(i + 1, course.chapters[name] ?? '')}</h3>
              <ol className="course-practice">
                {lessons.map((lesson) => (
                  <LessonRow key={lesson.name} lesson={lesson} done={done} />
                ))}
              </ol>
            </section>
          ))}
        </div>
      </div>
    </ContentPage>
  )
}

interface RowProps {
  readonly lesson: LessonEntry
  readonly done: ReadonlySet<string>
}

function LessonRow({ lesson, done }: RowProps) {
  const page = usePage()
  const messages = useMessages()
  const { course, lessonTitles, glossary } = messages
  const { name, terms } = lesson
  const practice = practiceOf(lesson)
  const at = `practice-${name}`
  return (
    <li className="course-row" {...place(at)} onClickCapture={() => page.route.update({ at })}>
      <h4>{titleOf(name, messages)}</h4>
      <p>{lessonTitles[name]?.goal}</p>
      <dl>
        <dt>{course.terms}</dt>
        <dd className="course-terms">
          {terms.map((term) => (
            <RouteLink key={term} to={courseRoute(`glossary-${term}`)}>
              {glossary[term]?.word}
            </RouteLink>
          ))}
        </dd>
        {PRACTICE_KINDS.flatMap((kind) => {
          const items = practice.filter((one) => one.kind === kind)
          if (items.length === 0) return []
          return [
            <dt key={kind}>{course.practice[kind](items.length)}</dt>,
            <dd key={`${kind} links`}>
              {items.map((one) => (
                <RouteLink key={one.name} to={{ lesson: one.name }}>
                  {titleOf(one.name, messages)}
                  {done.has(one.name) && <DoneMark />}
                </RouteLink>
              ))}
            </dd>,
          ]
        })}
      </dl>
    </li>
  )
}
