/** Lets the user drop a saved run or a lesson on the page. */
import './file-drop.css'
import { useEffect, useState } from 'react'
import type { Run } from '../../../session/session.ts'
import { lazy } from '../../../ui/lazy.tsx'
import { useMessages } from '../../../ui/messages.ts'

const FileOpener = lazy(async () => (await import('./file-opener.tsx')).FileOpener)

declare global {
  interface Window {
    /** A file dropped before the page was ready, stored by public/start.js. */
    readonly droppedEarly?: File
  }
}

interface Props {
  readonly run: Run
}

/** Accepts a saved run or a lesson dropped anywhere on the page. */
export function FileDrop({ run }: Props) {
  const { dropHere } = useMessages()
  const [over, setOver] = useState(false)
  const [dropped, setDropped] = useState<File | null>(window.droppedEarly ?? null)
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
    window.addEventListener('dragover', hover)
    window.addEventListener('dragleave', leave)
    window.addEventListener('drop', drop)
    return () => {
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
