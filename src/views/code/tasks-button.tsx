/** The code view's button for the coding exercises. */
import { useMessages } from '../../ui/messages.ts'
import { useShell } from '../shell.ts'

/** The button that opens the coding exercises. */
export function TasksButton() {
  const { codeView } = useMessages()
  const { open } = useShell()
  return (
    <button type="button" className="quiet" onClick={() => open({ kind: 'tasks' })}>
      {codeView.tasks}
    </button>
  )
}
