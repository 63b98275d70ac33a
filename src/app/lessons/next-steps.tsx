/** Suggests the next unfinished lesson and challenge. */
import './next-steps.css'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import { LESSONS } from '../../lessons/registry.ts'
import { useMessages } from '../../ui/messages.ts'
import { CHALLENGE_PREFIX, completedLessons, lastCompleted } from './progress.ts'

interface Props {
  learn(name: string): void
}

export function NextSteps({ learn }: Props) {
  const { lessons, lessonTitles, challengeMessages } = useMessages()
  const done = completedLessons()
  const last = LESSONS.findIndex(({ name }) => name === lastCompleted.get().name)
  const remaining = LESSONS.filter(({ name }) => !done.has(name))
  const lesson = remaining.find((one) => LESSONS.indexOf(one) > last) ?? remaining[0]
  const challenge = CHALLENGES.find(({ name }) => !done.has(CHALLENGE_PREFIX + name))
  return (
    <div className="next-steps">
      {lesson && (
        <button type="button" className="next-lesson" onClick={() => learn(lesson.name)}>
          <span>{lessons.nextLesson}</span>
          <strong>{lessonTitles[lesson.name]?.title}</strong>
        </button>
      )}
      {challenge && (
        <button type="button" onClick={() => learn(CHALLENGE_PREFIX + challenge.name)}>
          <span>{lessons.yourTurn}</span>
          <strong>{challengeMessages[challenge.name]?.title}</strong>
        </button>
      )}
    </div>
  )
}
