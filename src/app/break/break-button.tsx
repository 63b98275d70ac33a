import './break-button.css'
import { Icon } from '../../ui/icon.tsx'
import { useWords } from '../../ui/words.ts'

interface FaultButtonProps {
  open(): void
}

/** Opens the fault dialog without a target. */
export function BreakButton({ open }: FaultButtonProps) {
  const { breaking } = useWords()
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
