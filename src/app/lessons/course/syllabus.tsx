/** The course as a student sees it: numbered lessons in chapters, each followed by its practice. */
import { CHAPTERS, LESSONS, type LessonEntry } from '../../../lessons/registry.ts'
import { useStored } from '../../../model/use-stored.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { ContentPage } from '../../content-page.tsx'
import { usePage } from '../../page.ts'
import { LAB } from '../../route.ts'
import { RouteLink } from '../../route-link.tsx'
import { completedLessons } from '../progress.ts'
import { type Answered, answeredIn } from './answered.ts'
import { lessonNumber, PRACTICE_KINDS, practiceOf, suggestNext, titleOf } from './outline.ts'
import { Contents, courseRoute, place, useScrollToPlace } from './page-parts.tsx'

export function Syllabus() {
  const messages = useMessages()
  const { pages, course, lessonTitles } = messages
  const done = useStored(completedLessons)
  const countDone = (lessons: readonly LessonEntry[]): number =>
    lessons.filter(({ name }) => done.has(name)).length
  const total = countDone(LESSONS)
  const lastCompleted = useStore(usePage().course, ({ completed }) => completed?.name ?? null)
  const begun = lastBegun(done)
  const next = begun ?? suggestNext(done, lastCompleted).lesson
  const progress = total === 0 ? course.start : course.resume(total, LESSONS.length)
  useScrollToPlace()
  return (
    <ContentPage heading={pages.lessons}>
      <p className="hint">{course.lead}</p>
      <div className="course">
        <div className="course-side">
          {next ? (
            <RouteLink to={resume(next.name, done)} className="course-next">
              <small>{begun ? course.resumeLesson(begun.count, begun.questions) : progress}</small>
              <strong>{titleOf(next.name, messages)}</strong>
              <span>{lessonTitles[next.name]?.asks}</span>
            </RouteLink>
          ) : (
            <p className="course-next">{course.allDone}</p>
          )}
          <Contents prefix="" remark={({ lessons }) => course.count(countDone(lessons), lessons.length)} />
          <p className="course-links">
            <RouteLink to={{ at: LAB }}>{messages.lab.heading}</RouteLink>
          </p>
          <p className="course-links">
            <RouteLink to={courseRoute('glossary')}>{messages.help.glossary}</RouteLink>
            <RouteLink to={courseRoute('teach')}>{course.teach.heading}</RouteLink>
          </p>
        </div>
        <div>
          {CHAPTERS.map(({ name, lessons }, i) => (
            <section key={name} className="course-chapter">
              <h3 {...place(name)}>{course.chapter(i + 1, course.chapters[name] ?? '')}</h3>
              <ol>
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

/** Returns the unfinished lesson in which the student answered last. */
function lastBegun(done: ReadonlySet<string>): (Answered & { readonly name: string }) | undefined {
  return LESSONS.flatMap(({ name }) => {
    const answered = done.has(name) ? null : answeredIn(name)
    return answered ? [{ name, ...answered }] : []
  }).sort((one, other) => other.savedAt - one.savedAt)[0]
}

/** An unfinished lesson opens after the last question that the student answered. */
function resume(lesson: string, done: ReadonlySet<string>): { lesson: string; at?: string } {
  const answered = done.has(lesson) ? null : answeredIn(lesson)
  return answered ? { lesson, at: `${answered.count + 1}-ask` } : { lesson }
}

interface RowProps {
  readonly lesson: LessonEntry
  readonly done: ReadonlySet<string>
}

function LessonRow({ lesson, done }: RowProps) {
  const page = usePage()
  const messages = useMessages()
  const { course, lessons, lessonTitles, glossary } = messages
  const { name, minutes, terms } = lesson
  const practice = practiceOf(lesson)
  const answered = done.has(name) ? null : answeredIn(name)
  return (
    // Following a link first names this row in the address, so that Back returns to it.
    <li className="course-lesson" {...place(name)} onClickCapture={() => page.route.update({ at: name })}>
      <b>{lessonNumber(name)}</b>
      <h4>
        <RouteLink to={resume(name, done)}>{lessonTitles[name]?.title}</RouteLink>
      </h4>
      <small>
        {done.has(name) && <DoneMark />}
        {answered ? course.answered(answered.count, answered.questions) : lessons.minutes(minutes)}
      </small>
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

function DoneMark() {
  const { lessons } = useMessages()
  return (
    <span className="course-done">
      <Icon name="check" />
      {lessons.done}
    </span>
  )
}
