/** Lets the user drop a file on the page, or paste its text. */
import './file-drop.css'
import { useEffect, useState } from 'react'
import { isLogText, pastedFile } from '../../../features/logs/page/log-request.ts'
import { loadWithRetry } from '../../../session/downloads.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'

declare global {
  interface Window {
    /** The files dropped before the page was ready, stored by public/start.js. */
    readonly droppedEarly?: readonly File[]
  }
}

/** Accepts files that are dropped anywhere on the page, and JSON or logs that are pasted outside a field. */
export function FileDrop() {
  const page = usePage()
  const { dropHere } = useMessages()
  const [over, setOver] = useState(false)
  const [dropped, setDropped] = useState<readonly File[] | null>(null)
  useEffect(() => {
    if (dropped)
      void loadWithRetry(() => import('./file-opener.ts')).then(({ openAnyFiles }) =>
        openAnyFiles(page, dropped),
      )
  }, [page, dropped])
  useEffect(() => {
    const hover = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      setOver(true)
    }
    const leave = (event: DragEvent): void => {
      if (event.relatedTarget === null) setOver(false)
    }
    const drop = (event: DragEvent): void => {
      const files = [...(event.dataTransfer?.files ?? [])]
      if (files.length === 0) return
      event.preventDefault()
      setOver(false)
      setDropped(files)
    }
    const paste = (event: ClipboardEvent): void => {
      const { target, clipboardData } = event
      if (target instanceof Element && target.closest('input, textarea, [data-text-input], dialog')) return
      const text = clipboardData?.getData('text/plain') ?? ''
      const copied = [...(clipboardData?.files ?? [])].filter(({ type }) => !type.startsWith('image/'))
      const json = /^\s*(\{|\/[/*]|```)/.test(text) ? [new File([text], 'pasted.json')] : copied
      const files = isLogText(text) ? [pastedFile(text)] : json
      if (files.length === 0) return
      // The text may quote a link, which must not open too.
      event.stopImmediatePropagation()
      setDropped(files)
    }
    window.addEventListener('paste', paste, true)
    window.addEventListener('dragover', hover)
    window.addEventListener('dragleave', leave)
    window.addEventListener('drop', drop)
    // Read only now, so that no drop falls between the first render and this listener.
    if (window.droppedEarly) setDropped(window.droppedEarly)
    return () => {
      window.removeEventListener('paste', paste, true)
      window.removeEventListener('dragover', hover)
      window.removeEventListener('dragleave', leave)
      window.removeEventListener('drop', drop)
    }
  }, [])
  return over && <div className="drop-hint">{dropHere}</div>
}
