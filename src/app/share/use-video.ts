import { useEffect, useRef, useState } from 'react'
import { currentPictureSource } from '../../draw/picture-source.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { paintPicture } from './picture-export.ts'

const FRAMES_PER_SECOND = 30
const TYPES = ['video/webm;codecs=vp9', 'video/webm', 'video/mp4']

/** Returns a video MIME type that this browser can record, or null. */
export function videoType(): string | null {
  if (typeof MediaRecorder === 'undefined') return null
  return TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? null
}

/** Records the current view. `saved` receives the video when recording stops. */
export function useVideo(
  run: Run,
  saved: (video: Blob) => void,
): { readonly recording: boolean; toggle(): void } {
  const words = useMessages()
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
      paintPicture(canvas, run, words, picture)
      const frames = setInterval(
        () => paintPicture(canvas, run, words, picture, true),
        1000 / FRAMES_PER_SECOND,
      )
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
