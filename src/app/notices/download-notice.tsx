/** The one notice for all of the page's files that failed to download. */
import { useEffect } from 'react'
import { failedDownloads, retryDownloads } from '../../session/downloads.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'
import './notices.css'

/** Says what is missing. A modal dialog that starts downloads needs its own copy, because it blocks the page's. */
export function DownloadNotice() {
  const { later } = useMessages()
  const failure = useStore(failedDownloads, (failures) => failures.at(-1))
  if (!failure) return null
  const text = failure.thrown === undefined ? later.notDownloaded[failure.kind] : later.threw(failure.thrown)
  return (
    <div className="download-notice">
      <Notice text={text} label={later.again} act={() => retryDownloads()} />
    </div>
  )
}

/**
 * Reloads the page if a retry fails although the server answers. Either the browser remembers failed imports, or a
 * new version has replaced the file. Without a connection the page stays, since a reload would end it.
 */
export function useReloadAfterFailedRetry(): void {
  const repeated = useStore(failedDownloads, (failures) => failures.find(({ isRepeated }) => isRepeated))
  useEffect(() => {
    if (!repeated) return
    const request = new AbortController()
    const { signal } = request
    // The content security policy forbids `fetch`.
    const probe = new Image()
    probe.addEventListener('load', () => location.reload(), { signal })
    probe.src = `favicon.svg?there=${Date.now()}`
    // A reload would bring back a user who is leaving.
    addEventListener('beforeunload', () => request.abort(), { signal })
    return () => request.abort()
  }, [repeated])
}
