import { useMessages } from '../../ui/words.ts'

/** Returns from a counterexample to the user's own run. */
export function BackToOwnRun({ leave }: { leave(): Promise<void> }) {
  const { ownText } = useMessages()
  return (
    <button type="button" className="prime" onClick={() => void leave()}>
      {ownText.back}
    </button>
  )
}
