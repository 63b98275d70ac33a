import './transport.css'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { isSteppingMessages } from '../../views/lists/merge.ts'
import { Timeline } from '../../views/timeline/timeline.tsx'
import { usePlayer, useViewState } from '../../views/use-run.ts'
import { togglePlay } from '../commands.ts'
import { KillButton } from './kill-button.tsx'
import { MoreMenu } from './more-menu.tsx'
import type { OverflowDialog } from './more-ways.tsx'
import { Position } from './position.tsx'
import { SpeedSelect } from './speed-select.tsx'

interface Props {
  readonly run: Run
  /** Opens a dialog whose button does not fit in a phone's header. */
  open(dialog: OverflowDialog): void
}

/** The playback controls: buttons, speed and timeline. */
export function Transport({ run, open }: Props) {
  const { transport } = useMessages()
  const playing = usePlayer(run, (state) => state.playing)
  const isHeld = usePlayer(run, (state) => state.cursorTick >= state.lastTick)
  const byMessage = usePlayer(run, () => isSteppingMessages(run))
  const isPresenting = useViewState(run, (viewState) => viewState.present)
  return (
    <footer>
      <section className="transport" aria-label={transport.label}>
        <div className="buttons">
          <button
            type="button"
            className="round"
            aria-label={transport.reset}
            title={transport.resetTitle}
            onClick={() => void run.reset()}
          >
            <Icon name="reset" />
          </button>
          <button
            type="button"
            className="round"
            aria-label={byMessage ? transport.backMessage : transport.back}
            title={byMessage ? transport.backMessageTitle : transport.backTitle}
            onClick={() => void (byMessage ? run.player.stepMessage(-1) : run.player.step(-1))}
          >
            <Icon name="back" />
          </button>
          <button
            type="button"
            className="round big"
            aria-label={playing ? transport.pause : transport.play}
            title={transport.playTitle}
            disabled={isHeld}
            onClick={() => togglePlay(run)}
          >
            <Icon name={playing ? 'pause' : 'play'} />
          </button>
          <button
            type="button"
            className="step prime next-round"
            title={transport.stepTitle}
            disabled={isHeld}
            onClick={() => void run.player.nextRound()}
          >
            <Icon name="step" />
            <span>{transport.step}</span>
          </button>
          <button
            type="button"
            className="step"
            title={transport.nextMessageTitle}
            disabled={isHeld}
            onClick={() => void run.player.stepMessage(1)}
          >
            <Icon name="message" />
            <span>{transport.nextMessage}</span>
          </button>
          {isPresenting && <KillButton run={run} />}
          <MoreMenu run={run} open={open} />
        </div>
        <SpeedSelect run={run} />
        <Position run={run} />
        <Timeline run={run} />
      </section>
    </footer>
  )
}
