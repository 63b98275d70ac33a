/** Suggests a lesson's challenge, the next unfinished lesson, and practice for a finished one. */
import './next-steps.css'
import type { ReactNode } from 'react'
import { storageChanges } from '../../session/storage/storage.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { suggestNext, titleOf } from './course/outline.ts'
import { completedLessons, lastCompleted } from './progress.ts'

interface Props {
  /** What has just been solved, if that may not be on record. */
  readonly after?: string
  /** Goes below a challenge, which must be in view on a phone, and above the other suggestions. */
  readonly children?: ReactNode
  learn(name: string): void
}

export function NextSteps({ after, learn, children }: Props) {
  const messages = useMessages()
  useStore(storageChanges)
  const done = after ? new Set([...completedLessons(), after]) : completedLessons()
  const { lesson, challenge, practice } = suggestNext(done, after ?? lastCompleted.get().name)
  return (
    <div className="next-steps">
      {challenge && (
        <button type="button" className="prime" onClick={() => learn(challenge.name)}>
          <span>{messages.lessons.challenges.next}</span>
          <strong>{titleOf(challenge.name, messages)}</strong>
        </button>
      )}
      {children}
      {lesson && (
        <button type="button" onClick={() => learn(lesson.name)}>
          <span>{messages.lessons.nextLesson}</span>
          <strong>{titleOf(lesson.name, messages)}</strong>
        </button>
      )}
      {practice && (
        <button type="button" onClick={() => learn(practice.name)}>
          <span>{messages.course.practice[practice.kind](1)}</span>
          <strong>{titleOf(practice.name, messages)}</strong>
        </button>
      )}
    </div>
  )
}
