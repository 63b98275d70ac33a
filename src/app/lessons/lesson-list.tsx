/** The "Learn" dialog: all lessons, challenges and tasks, and the form for a custom question. */
import './lesson-list.css'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import { LESSONS } from '../../lessons/registry.ts'
import type { Run } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { QuestionEditor } from './custom/question-editor.tsx'
import { LessonListEntry } from './list-entry.tsx'
import { CHALLENGE_PREFIX, completedLessons } from './progress.ts'
import { TaskEntries } from './task-list.tsx'

interface Props {
  readonly run: Run
  start(name: string): void
}

export function LessonList({ run, start }: Props) {
  const { lessons, lessonTitles, challengeWords, ownText } = useMessages()
  const done = completedLessons()
  const completionMark = (name: string): string | null => (done.has(name) ? `✓ ${lessons.done}` : null)
  return (
    <div className="lesson-list">
      <p className="hint">{lessons.lead}</p>
      <ol>
        {LESSONS.map(({ name, minutes }) => (
          <LessonListEntry
            key={name}
            title={lessonTitles[name]?.title}
            about={lessonTitles[name]?.asks}
            state={completionMark(name) ?? lessons.minutes(minutes)}
            open={() => start(name)}
          />
        ))}
      </ol>
      <h3>{lessons.challenges.heading}</h3>
      <p className="hint">{lessons.challenges.lead}</p>
      <ol>
        {CHALLENGES.map(({ name }) => (
          <LessonListEntry
            key={name}
            title={challengeWords[name]?.title}
            about={challengeWords[name]?.goal}
            state={completionMark(CHALLENGE_PREFIX + name)}
            open={() => start(CHALLENGE_PREFIX + name)}
          />
        ))}
      </ol>
      <h3>{ownText.tasks}</h3>
      <TaskEntries start={start} />
      <details>
        <summary>{lessons.make.heading}</summary>
        <QuestionEditor run={run} />
      </details>
    </div>
  )
}
