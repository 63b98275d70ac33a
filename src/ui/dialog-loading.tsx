/** The placeholder for content that is still loading. */

import './dialog.css'
import { useOpeningMessages } from './messages.ts'

/** The placeholder shown in a dialog while its content loads. */
export function DialogLoading() {
  const { later } = useOpeningMessages()
  return (
    <p className="dialog-meanwhile" role="status">
      {later.loading}
    </p>
  )
}
