/** A row in the list of lessons, challenges or tasks. */
interface EntryProps {
  readonly title: string | undefined
  readonly about: string | undefined
  /** The completion mark or the duration; null shows neither. */
  readonly state: string | null
  open(): void
}

export function LessonListEntry({ title, about, state, open }: EntryProps) {
  return (
    <li>
      <button type="button" onClick={open}>
        <strong>{title}</strong>
        <span>{about}</span>
        {state !== null && <small>{state}</small>}
      </button>
    </li>
  )
}
