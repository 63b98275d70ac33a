/** Says what to press when the browser holds back a file because the page has no HTTPS, as in a classroom. */
import './blocked-download.css'
import { useEffect, useState } from 'react'
import { useMessages } from '../../ui/messages.ts'
import { Dialog } from '../../ui/overlays/dialog.tsx'
import { onBlockedDownload } from '../playground/share/download.ts'

/** A dialog, because a notice would lie behind the Share dialog, where most files are saved. */
export function BlockedDownload() {
  const { heading, text } = useMessages().recording.blockedDownload
  const [name, setName] = useState<string | null>(null)
  useEffect(() => onBlockedDownload(setName), [])
  return (
    <Dialog heading={heading} open={name !== null} className="blocked-download" close={() => setName(null)}>
      <p>{name !== null && text(name)}</p>
    </Dialog>
  )
}
