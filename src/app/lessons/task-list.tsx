/** The list of debugging tasks. */
import './lesson-list.css'
import { TASKS } from '../../lessons/tasks.ts'
import { useWords } from '../../ui/words.ts'
import { doneLessons, TASK } from './done.ts'
import { Entry } from './entry.tsx'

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
  const { lessons, ownText, taskWords } = useWords()
  const done = doneLessons()
  return (
    <>
      <p className="hint">{ownText.tasksLead}</p>
      <ol>
        {TASKS.map(({ name }) => (
          <Entry
            key={name}
            title={taskWords[name]?.title}
            about={taskWords[name]?.seen}
            state={done.has(TASK + name) ? `✓ ${lessons.done}` : null}
            open={() => start(TASK + name)}
          />
        ))}
      </ol>
    </>
  )
}
