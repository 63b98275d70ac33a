import { useMessages } from './words.ts'

/** The placeholder shown in a dialog while its content loads. */
export function DialogLoading() {
  const { later } = useMessages()
  return (
    <p className="dialog-meanwhile" role="status">
      {later.loading}
    </p>
  )
}
