/** Parts that the lesson, challenge and task panels share. */
import { RoundButton } from '../../ui/round-button.tsx'

interface HeaderProps {
  readonly title: string
  /** The label of the close button. */
  readonly leave: string
  close(): void
}

/** The panel's title and close button. */
export function LessonHeader({ title, leave, close }: HeaderProps) {
  return (
    <div className="lesson-head">
      <p>{title}</p>
      <RoundButton icon="close" label={leave} onClick={close} />
    </div>
  )
}
