import '../../ui/menu.css'
import './more-menu.css'
import { useId, useState } from 'react'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { lazy } from '../../ui/later.tsx'
import { useMessages } from '../../ui/words.ts'
import type { OverflowDialog } from './more-ways.tsx'

const MoreWays = lazy(async () => (await import('./more-ways.tsx')).MoreMenuItems)

interface Props {
  readonly run: Run
  open(dialog: OverflowDialog): void
}

/** The menu of less common playback controls. */
export function MoreMenu({ run, open }: Props) {
  const { ways, recording: recordingWords } = useMessages().transport
  const id = useId()
  // The content stays mounted once opened, because recording continues while the menu is closed.
  const [opened, setOpened] = useState(false)
  const [recording, setRecording] = useState(false)
  const label = recording ? recordingWords : ways
  return (
    <>
      <button
        type="button"
        className={recording ? 'quiet round ways recording' : 'quiet round ways'}
        aria-label={label}
        title={label}
        popoverTarget={id}
      >
        <Icon name="more" />
      </button>
      <div id={id} popover="auto" className="menu more-menu" onBeforeToggle={() => setOpened(true)}>
        {opened && <MoreWays run={run} open={open} onRecording={setRecording} />}
      </div>
    </>
  )
}
