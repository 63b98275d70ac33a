/** Records the current view as a video. */
import { useEffect, useRef, useState } from 'react'
import type { Run } from '../../../session/session.ts'
import { currentPictureSource } from '../../../ui/draw/picture-source.ts'
import { useMessages } from '../../../ui/messages.ts'
import { download, runFileName } from './download.ts'
import { paintPicture } from './picture-export.ts'

interface Props {
  readonly run: Run
  /** Called when recording starts or stops, so that it can be indicated while the menu is closed. */
  onRecording(recording: boolean): void
}

/** Starts recording the view. A second press saves the video. */
export function VideoButton({ run, onRecording }: Props) {
  const { share } = useMessages().recording
  const { recording, toggle } = useVideo(run, (video) => {
    download(runFileName(run, video.type.includes('mp4') ? 'mp4' : 'webm'), [video], video.type)
  })
  useEffect(() => onRecording(recording), [recording, onRecording])
  if (videoType() === null) return <p className="hint">{share.noVideo}</p>
  return (
    <button
      type="button"
      className={recording ? 'bare recording' : 'bare'}
      aria-pressed={recording}
      onClick={toggle}
    >
      {recording ? share.stopRecording : share.record}
    </button>
  )
}

const FRAMES_PER_SECOND = 30
const TYPES = ['video/webm;codecs=vp9', 'video/webm', 'video/mp4']

/** Returns a video MIME type that this browser can record, or null. */
function videoType(): string | null {
  if (typeof MediaRecorder === 'undefined') return null
  return TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? null
}

/** Records the current view. `saved` receives the video when recording stops. */
function useVideo(run: Run, saved: (video: Blob) => void): { readonly recording: boolean; toggle(): void } {
  const t = useMessages()
  const recorder = useRef<MediaRecorder | null>(null)
  const [recording, setRecording] = useState(false)
  useEffect(() => () => recorder.current?.stop(), [])
  return {
    recording,
    toggle() {
      if (recorder.current !== null) {
        recorder.current.stop()
        return
      }
      const picture = currentPictureSource()
      const mimeType = videoType()
      if (picture === null || mimeType === null) return
      const parts: Blob[] = []
      const canvas = document.createElement('canvas')
      paintPicture(canvas, run, t, picture)
      const frames = setInterval(() => paintPicture(canvas, run, t, picture, true), 1000 / FRAMES_PER_SECOND)
      const current = new MediaRecorder(canvas.captureStream(FRAMES_PER_SECOND), { mimeType })
      current.ondataavailable = ({ data }) => parts.push(data)
      current.onstop = () => {
        clearInterval(frames)
        recorder.current = null
        setRecording(false)
        saved(new Blob(parts, { type: mimeType }))
      }
      current.start(1000)
      recorder.current = current
      setRecording(true)
    },
  }
}
