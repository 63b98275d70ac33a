/** Records the current view as a video. */
import { useEffect, useRef, useState } from 'react'
import { seekableVideo } from '../../../session/exports/animation/encoder.ts'
import { peek, type RunHandle, type RunProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { shownPictures } from '../../../views/canvas/stage-pictures.tsx'
import { pixelRatio } from '../../../views/canvas/use-canvas-host.ts'
import { usePage } from '../../page.ts'
import { download, runFileName } from './download.ts'
import { layOutStage, paintPicture, pictureCanvas } from './picture-export.ts'

interface Props extends RunProps {
  /** Called when recording starts or stops, so that it can be indicated while the menu is closed. */
  onRecording(recording: boolean): void
}

/** Starts recording the view. A second press saves the video. */
export function VideoButton({ run, onRecording }: Props) {
  const page = usePage()
  const { share } = useMessages().recording
  const { recording, toggle } = useVideo(run, (video) => {
    download(runFileName(peek(run), video.type.includes('mp4') ? 'mp4' : 'webm'), [video], video.type)
  })
  useEffect(() => onRecording(recording), [recording, onRecording])
  const hasPicture = shownPictures(useStore(page.pictures)).length > 0
  if (!hasPicture && !recording) return <p className="hint">{share.nothingToRecord}</p>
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

/** Records the stage, also across a change of view. `saved` receives the video when recording stops. */
function useVideo(
  run: RunHandle,
  saved: (video: Blob) => void,
): { readonly recording: boolean; toggle(): void } {
  const page = usePage()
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
      const picture = layOutStage(peek(run), page.pictures.get(), 'painted', t)
      const mimeType = videoType()
      if (picture === null || mimeType === null) return
      const parts: Blob[] = []
      const canvas = pictureCanvas(picture, pixelRatio())
      const frames = setInterval(() => {
        const frame = layOutStage(peek(run), page.pictures.get(), 'painted', t)
        if (frame) paintPicture(canvas, frame)
      }, 1000 / FRAMES_PER_SECOND)
      const current = new MediaRecorder(canvas.captureStream(FRAMES_PER_SECOND), { mimeType })
      current.ondataavailable = ({ data }) => parts.push(data)
      current.onstop = () => {
        clearInterval(frames)
        recorder.current = null
        setRecording(false)
        void seekableVideo(new Blob(parts, { type: mimeType })).then(saved)
      }
      current.start(1000)
      recorder.current = current
      setRecording(true)
    },
  }
}
