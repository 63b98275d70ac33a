/** The course as a student sees it: a gallery of numbered lessons in chapters. */

import { ContentPage, LinkCard } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { LAB } from '../../../../app/route.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { thumbnailsFrom } from '../../../../app/thumbnail.tsx'
import { useStored } from '../../../../model/use-stored.ts'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { CHAPTERS, LESSONS, type LessonEntry } from '../../registry.ts'
import { CHALLENGE_PREFIX, completedLessons } from '../progress.ts'
import { type Answered, answeredIn } from './answered.ts'
import { practiceOf, suggestNext, titleOf } from './outline.ts'
import { Contents, courseRoute, DoneMark, place, useScrollToPlace } from './page-parts.tsx'

const Thumbnail = thumbnailsFrom(() => import('../../../../app/thumbnails/lesson-thumbnails.json'))

/** The chapter that teaches what the lab needs. */
const LAB_CHAPTER = 'heartbeats'

export function Syllabus() {
  const page = usePage()
  const messages = useMessages()
  const { pages, course, lessonTitles } = messages
  const done = useStored(completedLessons)
  const countDone = (items: readonly { readonly name: string }[]): number =>
    items.filter(({ name }) => done.has(name)).length
  const total = countDone(LESSONS)
  const lastCompleted = useStore(page.course, ({ completed }) => completed?.name ?? null)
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
            <RouteLink to={courseRoute('glossary')}>{messages.help.glossary}</RouteLink>
            <RouteLink to={courseRoute('teach')}>{course.teach.heading}</RouteLink>
          </p>
        </div>
        <div>
          {CHAPTERS.map(({ name, lessons }, i) => {
            const practice = lessons.flatMap(practiceOf)
            return (
              <section key={name} className="course-chapter">
                <div className="course-chapter-head">
                  <h3 {...place(name)}>{course.chapter(i + 1, course.chapters[name] ?? '')}</h3>
                  <RouteLink
                    className="course-practice-link"
                    to={courseRoute(`practice-${name}`)}
                    onClickCapture={() => page.route.update({ at: name })}
                  >
                    {course.practiceLink(countDone(practice), practice.length)}
                  </RouteLink>
                </div>
                <ol className="cards gallery">
                  {lessons.map((lesson) => (
                    <LessonCard key={lesson.name} lesson={lesson} done={done} />
                  ))}
                  {name === LAB_CHAPTER && (
                    <LinkCard
                      to={{ at: LAB }}
                      picture={<Thumbnail name={LAB} />}
                      title={messages.lab.heading}
                      about={course.labAsks}
                    />
                  )}
                </ol>
              </section>
            )
          })}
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

interface CardProps {
  readonly lesson: LessonEntry
  readonly done: ReadonlySet<string>
}

function LessonCard({ lesson: { name, minutes, challenges }, done }: CardProps) {
  const page = usePage()
  const messages = useMessages()
  const { course, lessons, lessonTitles } = messages
  const answered = done.has(name) ? null : answeredIn(name)
  return (
    <LinkCard
      className="course-lesson"
      {...place(name)}
      // Following the link first names this card in the address, so that Back returns to it.
      onClickCapture={() => page.route.update({ at: name })}
      to={resume(name, done)}
      picture={<Thumbnail name={name} />}
      title={titleOf(name, messages)}
      about={lessonTitles[name]?.asks}
      remark={
        <>
          {lessons.minutes(minutes)}
          {done.has(name) && <DoneMark />}
          {answered && <b>{course.answered(answered.count, answered.questions)}</b>}
        </>
      }
    >
      {challenges.length > 0 && (
        <ul className="course-challenges">
          {challenges.map((challenge) => (
            <ChallengeLink key={challenge} name={CHALLENGE_PREFIX + challenge} done={done} />
          ))}
        </ul>
      )}
    </LinkCard>
  )
}

function ChallengeLink({ name, done }: { readonly name: string; readonly done: ReadonlySet<string> }) {
  const messages = useMessages()
  const { course } = messages
  return (
    <li>
      <RouteLink to={{ lesson: name }}>
        <small>
          {course.practice.challenge(1)} {done.has(name) ? <DoneMark /> : <span>{course.unsolved}</span>}
        </small>
        <strong>{titleOf(name, messages)}</strong>
      </RouteLink>
    </li>
  )
}
