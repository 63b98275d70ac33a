import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { download, runFileName } from './download.ts'
import { useVideo, videoType } from './use-video.ts'

interface Props {
  readonly run: Run
  /** Called when recording starts or stops, so that it can be indicated while the menu is closed. */
  onRecording(recording: boolean): void
}

/** Starts recording the view. A second press saves the video. */
export function VideoButton({ run, onRecording }: Props) {
  const { share } = useMessages().recording
  const { recording, toggle } = useVideo(run, (video) => {
    const { scenario } = run.store.get()
    const { cursorTick } = run.player.store.get()
    const extension = video.type.includes('mp4') ? 'mp4' : 'webm'
    const round = Math.floor(cursorTick / run.trace.ticksPerRound)
    download(runFileName(scenario.seed, round, extension), [video], video.type)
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
