/** Suggests a lesson's challenge, the next unfinished lesson, and practice for a finished one. */
import { useStored } from '../../../model/use-stored.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import './next-steps.css'
import type { ReactNode } from 'react'
import { usePage } from '../../../app/page.ts'
import { useMessages } from '../../../ui/messages.ts'
import { suggestNext, titleOf } from './contents/outline.ts'
import { completedLessons } from './progress.ts'

interface Props {
  /** What has just been solved, if that may not be on record. */
  readonly after?: string
  /** Goes below a challenge, which must be in view on a phone, and above the other suggestions. */
  readonly children?: ReactNode
}

export function NextSteps({ after, children }: Props) {
  const page = usePage()
  const messages = useMessages()
  const completed = useStored(completedLessons)
  const lastCompleted = useStore(usePage().course, ({ completed }) => completed?.name ?? null)
  const done = after ? new Set([...completed, after]) : completed
  const { lesson, challenge, practice } = suggestNext(done, after ?? lastCompleted)
  return (
    <div className="next-steps">
      {challenge && (
        <button
          type="button"
          className="prime"
          onClick={() => page.route.navigate({ lesson: challenge.name })}
        >
          <span>{messages.lessons.challenges.next}</span>
          <strong>{titleOf(challenge.name, messages)}</strong>
        </button>
      )}
      {children}
      {lesson && (
        <button type="button" onClick={() => page.route.navigate({ lesson: lesson.name })}>
          <span>{messages.lessons.nextLesson}</span>
          <strong>{titleOf(lesson.name, messages)}</strong>
        </button>
      )}
      {practice && (
        <button type="button" onClick={() => page.route.navigate({ lesson: practice.name })}>
          <span>{messages.course.practice[practice.kind](1)}</span>
          <strong>{titleOf(practice.name, messages)}</strong>
        </button>
      )}
    </div>
  )
}
