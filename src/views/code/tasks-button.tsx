/** The code view's button for the coding exercises. */
import { useContext } from 'react'
import { useMessages } from '../../ui/messages.ts'
import { TasksContext } from '../requests/tasks-context.ts'

/** The button that opens the coding exercises, in both the debugger and the editor. */
export function TasksButton() {
  const { codeView } = useMessages()
  const openTasks = useContext(TasksContext)
  return (
    <button type="button" className="quiet" onClick={openTasks}>
      {codeView.tasks}
    </button>
  )
}
