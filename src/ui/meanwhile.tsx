import { useWords } from './words.ts'

/** The placeholder shown in a dialog while its content loads. */
export function Meanwhile() {
  const { later } = useWords()
  return (
    <p className="dialog-meanwhile" role="status">
      {later.loading}
    </p>
  )
}
