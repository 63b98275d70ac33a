import { useWords } from '../../ui/words.ts'

/** Returns from a counterexample to the user's own run. */
export function WayBack({ leave }: { leave(): Promise<void> }) {
  const { ownText } = useWords()
  return (
    <button type="button" className="prime" onClick={() => void leave()}>
      {ownText.back}
    </button>
  )
}
