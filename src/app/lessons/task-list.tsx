/** The list of debugging tasks. */
import './lesson-list.css'
import { TASKS } from '../../lessons/tasks.ts'
import { useMessages } from '../../ui/messages.ts'
import { LessonListEntry } from './list-entry.tsx'
import { completedLessons, TASK_PREFIX } from './progress.ts'

interface Props {
  start(name: string): void
}

/** The task list as a dialog of its own. */
export function TaskList({ start }: Props) {
  return (
    <div className="lesson-list">
      <TaskEntries start={start} />
    </div>
  )
}

/** The introduction and one row per task. */
export function TaskEntries({ start }: Props) {
  const { lessons, ownText, taskWords } = useMessages()
  const done = completedLessons()
  return (
    <>
      <p className="hint">{ownText.tasksLead}</p>
      <ol>
        {TASKS.map(({ name }) => (
          <LessonListEntry
            key={name}
            title={taskWords[name]?.title}
            about={taskWords[name]?.seen}
            state={done.has(TASK_PREFIX + name) ? `✓ ${lessons.done}` : null}
            open={() => start(TASK_PREFIX + name)}
          />
        ))}
      </ol>
    </>
  )
}
