/** Lets the user drop a file on the page, or paste its text. */
import './file-drop.css'
import { useEffect, useState } from 'react'
import type { RunProps } from '../../../session/session.ts'
import { lazy } from '../../../ui/lazy.tsx'
import { useMessages } from '../../../ui/messages.ts'

/** A component, so that a failure to load the reader shows with a button to retry. */
const FileOpener = lazy(async () => {
  const { openAnyFile } = await import('./file-opener.ts')
  return function Opener({ run, file }: RunProps & { readonly file: Blob }) {
    useEffect(() => void openAnyFile(run, file), [run, file])
    return null
  }
})

declare global {
  interface Window {
    /** A file dropped before the page was ready, stored by public/start.js. */
    readonly droppedEarly?: File
  }
}

/** Accepts a file that is dropped anywhere on the page, and JSON that is pasted outside a field. */
export function FileDrop({ run }: RunProps) {
  const { dropHere } = useMessages()
  const [over, setOver] = useState(false)
  const [dropped, setDropped] = useState<Blob | null>(window.droppedEarly ?? null)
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
      const file = event.dataTransfer?.files[0]
      if (!file) return
      event.preventDefault()
      setOver(false)
      setDropped(file)
    }
    const paste = (event: ClipboardEvent): void => {
      const { target, clipboardData } = event
      if (target instanceof Element && target.closest('input, textarea, [data-text-input], dialog')) return
      const text = clipboardData?.getData('text/plain') ?? ''
      const file = /^\s*(\{|\/[/*]|```)/.test(text) ? new Blob([text]) : clipboardData?.files[0]
      if (file === undefined || file.type.startsWith('image/')) return
      // The text may quote a link, which must not open too.
      event.stopImmediatePropagation()
      setDropped(file)
    }
    window.addEventListener('paste', paste, true)
    window.addEventListener('dragover', hover)
    window.addEventListener('dragleave', leave)
    window.addEventListener('drop', drop)
    return () => {
      window.removeEventListener('paste', paste, true)
      window.removeEventListener('dragover', hover)
      window.removeEventListener('dragleave', leave)
      window.removeEventListener('drop', drop)
    }
  }, [])
  return (
    <>
      {over && <div className="drop-hint">{dropHere}</div>}
      {dropped && <FileOpener run={run} file={dropped} />}
    </>
  )
}
