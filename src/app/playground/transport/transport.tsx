/** The playback controls: buttons, speed, the round and time readout, and the progress bar. */

import { type ReactNode, useId, useState } from 'react'
import { capabilitiesOf, useCapabilities } from '../../../model/capabilities.ts'
import { isSteppingMessages } from '../../../model/lists/merge.ts'
import { shownTickOf } from '../../../model/read.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { useIsViewedAs, useLive, usePlayer, useRun, useViewState } from '../../../model/use-run.ts'
import type { SkipUnit } from '../../../session/player/controls.ts'
import type { RunProps, SessionProps } from '../../../session/session.ts'
import { targetNode } from '../../../session/topic/topic.ts'
import { clockAt, roundOf } from '../../../sim/core/time/clock.ts'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Menu } from '../../../ui/overlays/menu.tsx'
import { lazy } from '../../../views/lazy.tsx'
import { Timeline } from '../../../views/timeline/timeline.tsx'
import { usePage } from '../../page.ts'
import { killOrRestart, skipForward, togglePlay } from '../commands.ts'
import { faultContextOf } from '../faults/fault-choices.ts'
import { FollowSwitch } from './follow-switch.tsx'
import './transport.css'

interface BarProps extends SessionProps {
  /** Disables Play. */
  readonly isHeld?: boolean
  /** What Back skips, and its name and tooltip. */
  readonly back: readonly [unit: SkipUnit, label: string, title: string]
  /** The buttons after Play. */
  readonly buttons: ReactNode
  speedLabel(speed: number): string
  /** The rounds per second that the browser reaches, if it cannot keep up. */
  readonly reached?: number | null
  readonly position: ReactNode
  /** Stands beside the speed. */
  readonly stepOption?: ReactNode
  /** The timeline. */
  readonly children: ReactNode
}

/** The playback controls of any kind of recording. */
export function TransportBar({
  run,
  isHeld,
  back,
  buttons,
  speedLabel,
  reached = null,
  position,
  stepOption,
  children,
}: BarProps) {
  const page = usePage()
  const { transport } = useMessages()
  const { controls } = run
  const playing = useStore(controls.store, (state) => state.playing)
  const speed = useStore(controls.store, () => controls.speed)
  const [unit, backLabel, backTitle] = back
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
            <Icon name="rewind" />
          </button>
          <button
            type="button"
            className="round"
            aria-label={backLabel}
            title={backTitle}
            onClick={() => controls.skip(-1, unit)}
          >
            <Icon name="back" />
          </button>
          <button
            type="button"
            className="round big"
            aria-label={playing ? transport.pause : transport.play}
            title={transport.playTitle}
            disabled={isHeld}
            onClick={() => togglePlay(page)}
          >
            <Icon name={playing ? 'pause' : 'play'} />
          </button>
          {buttons}
        </div>
        <div className="readout">
          {position}
          <div className="pace">
            <select
              className="speed"
              aria-label={transport.speed}
              title={reached === null ? transport.speed : transport.reachedTitle(reached)}
              value={controls.speeds.indexOf(speed)}
              onChange={({ target }) => controls.setSpeed(controls.speeds[Number(target.value)] as number)}
            >
              {controls.speeds.map((each, i) => (
                <option key={each} value={i}>
                  {speedLabel(each)}
                </option>
              ))}
            </select>
            {reached !== null && reached > 0 && Number.isFinite(speed) && (
              <small>
                <span data-hold>{transport.reached(reached)}</span>
              </small>
            )}
          </div>
          {stepOption}
        </div>
        {children}
      </section>
    </footer>
  )
}

/** A simulated run's controls, which step by round or by message. */
export function Transport({ run }: RunProps) {
  const page = usePage()
  const { transport } = useMessages()
  const reached = usePlayer(run, (state) => state.reachedPerSecond)
  const isHeld = usePlayer(run, (state) => state.cursorTick >= state.lastTick)
  const byMessage = usePlayer(run, () => isSteppingMessages(run))
  const hasMessages = useCapabilities(run).hasTrace
  // The lab's main button is Run tests.
  const isInLab = useStore(page.editor, ({ code }) => code?.declares !== undefined)
  const isPresenting = useViewState(run, (viewState) => viewState.present)
  const isViewedAs = useIsViewedAs(run)
  return (
    <TransportBar
      run={run}
      isHeld={isHeld}
      back={
        byMessage
          ? ['message', transport.backMessage, transport.backMessageTitle]
          : ['round', transport.back, transport.backTitle]
      }
      speedLabel={(rounds) => (Number.isFinite(rounds) ? transport.speedOf(rounds) : transport.fastest)}
      reached={reached}
      position={<Position run={run} />}
      stepOption={<FollowSwitch run={run} isBrief />}
      buttons={
        <>
          <button
            type="button"
            className={isInLab ? 'step next-round' : 'step prime next-round'}
            title={transport.stepTitle}
            disabled={isHeld}
            onClick={() => void skipForward(page, 'round')}
          >
            <span>{transport.step}</span>
          </button>
          <button
            type="button"
            className="step next-message"
            title={transport.nextMessageTitle}
            // It stays clickable, and then says why it does not work at this size.
            aria-disabled={!hasMessages || undefined}
            disabled={isHeld}
            onClick={() => void skipForward(page, 'message')}
          >
            <span>{transport.nextMessage}</span>
          </button>
          {isPresenting && !isViewedAs && <KillButton run={run} />}
          <MoreMenu run={run} />
        </>
      }
    >
      <Timeline run={run} />
    </TransportBar>
  )
}

/** Kills or restarts the selected node, or else the focus member, for a presentation without the node's actions. */
function KillButton({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { transport } = useMessages()
  const node = targetNode(run)
  return (
    <button
      type="button"
      className="step kill-button"
      onClickCapture={ignoreSecondClick}
      onClick={() => killOrRestart(run, node)}
    >
      {(faultContextOf(run).truths[node] === 'down' ? transport.restart : transport.kill)(node)}
    </button>
  )
}

/** Shows the round and the virtual time. They change many times in a step, so `LiveRegion` announces them. */
function Position({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { transport } = useMessages()
  // Show the destination only during a long seek. A short one ends before it could be read.
  const destination = usePlayer(run, (state) => (state.computing ? state.destinationTick : null))
  const starting = useRun(run, (state) => state.status === 'starting')
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const timeBase = runTimeBase(run)
  const tick = shownTickOf(run)
  const replay = run.samples?.progress
  // A large cluster takes a while for each round, so say how far it is.
  const reached = !capabilitiesOf(run).hasTrace && destination !== null ? run.trace.rounds : null
  const detail = (): string => {
    if (replay) return transport.replaying(replay.round, replay.until)
    if (destination === null) return transport.time(clockAt(tick, timeBase))
    const round = roundOf(destination, timeBase)
    return reached !== null && reached < round - 1
      ? transport.replaying(reached, round)
      : transport.onTheWay(round)
  }
  if (starting) return <output className="position">{transport.starting(nodes)}</output>
  return (
    <div className="position" data-hold>
      <b>{transport.round(roundOf(tick, timeBase))}</b> <span>{detail()}</span>
    </div>
  )
}

const MoreMenuItems = lazy(async () => (await import('./more-menu-items.tsx')).MoreMenuItems)

/** The menu of less common playback controls. */
function MoreMenu({ run }: RunProps) {
  const { ways, recording: recordingWords } = useMessages().transport
  const id = useId()
  // The content stays mounted once opened, because recording continues while the menu is closed.
  const [opened, setOpened] = useState(false)
  const [recording, setRecording] = useState(false)
  const label = recording ? recordingWords : ways
  return (
    <>
      <RoundButton
        icon="more"
        label={label}
        className={recording ? 'ways recording' : 'ways'}
        popoverTarget={id}
      />
      <Menu id={id} placement="top-start" className="more-menu" onOpen={() => setOpened(true)}>
        {opened && <MoreMenuItems run={run} onRecording={setRecording} />}
      </Menu>
    </>
  )
}

/** A thin progress bar, shown when computing or replaying rounds takes a while. */
export function ProgressBar({ run }: RunProps) {
  const { computing: label } = useMessages().transport
  const computing = usePlayer(run, (state) => state.computing)
  if (!computing) return null
  // It lies outside the page's landmarks, any of which a mode may hide, so it is a region of its own.
  return (
    <section className="computing" aria-label={label}>
      <progress aria-label={label} />
    </section>
  )
}
