import './break-button.css'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'

interface FaultButtonProps {
  open(): void
}

/** Opens the fault dialog without a target. */
export function FaultButton({ open }: FaultButtonProps) {
  const { breaking } = useMessages()
  return (
    <button
      type="button"
      className="break-button"
      aria-haspopup="dialog"
      title={breaking.anythingTitle}
      onClick={open}
    >
      <Icon name="bolt" />
      <span>{breaking.anything}</span>
    </button>
  )
}
