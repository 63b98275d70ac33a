/** The lazily loaded entries of the playback controls' More menu. */
import { useCapabilities } from '../../../model/capabilities.ts'
import { isCall } from '../../../sim/core/actions/chosen-calls.ts'
import '../../../ui/controls/kbd.css'
import './more-menu-items.css'
import { useId } from 'react'
import { addMoment } from '../../../features/course/page/playlist/add-moment.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import { usePlayer, useRun, useViewState } from '../../../model/use-run.ts'
import type { EventFilter } from '../../../session/player/player-state.ts'
import type { RunProps } from '../../../session/session.ts'
import { CLICKER_STEPS } from '../../../session/view-state.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { Select } from '../../../ui/controls/select.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { closeMenu } from '../../../ui/overlays/menu.tsx'
import { usePage } from '../../page.ts'
import { clearSchedule, skipForward } from '../commands.ts'
import { VideoButton } from '../share/video-button.tsx'
import { undoLabel } from '../stage/run-tools.tsx'
import { FollowSwitch } from './follow-switch.tsx'

interface Props extends RunProps {
  onRecording(recording: boolean): void
}

const EVENT_FILTERS: readonly EventFilter[] = ['any', 'first-noticed', 'all-noticed', 'false-alarm', 'agreed']

/** Returns a click handler that closes the menu first, because it covers the picture where the result appears. */
function closing(command: () => unknown): () => void {
  return () => {
    closeMenu()
    command()
  }
}

/** The menu's entries: play backward, step back, run until an event, and record a video. */
export function MoreMenuItems({ run, onRecording }: Props) {
  const page = usePage()
  const t = useMessages()
  const { playlist, transport } = t
  const { more } = t.recording
  const id = useId()
  const isInLesson = useStore(page.route, (state) => state.lesson !== null)
  // A phone and a presentation have no room for the Undo button beside the tabs.
  const lastStep = useRun(run, (state) => state.history.at(-1))
  const canUndo = useViewState(run, ({ hide }) => !hide.includes('break')) && !isInLesson
  const clicker = useViewState(run, (viewState) => viewState.clicker)
  const { hasTrace, showsTruth } = useCapabilities(run)
  const planned = useRun(run, (state) => !state.scenario.actions.every(isCall)) && showsTruth
  // These stay clickable, and then say why they do not work at this size.
  const needsTrace = !hasTrace || undefined
  const wanted = usePlayer(run, (state) => state.eventFilter)
  return (
    <>
      {canUndo && lastStep && (
        <button type="button" className="bare" onClick={closing(() => run.undo())}>
          {undoLabel(lastStep, runTimeBase(run), t, showsTruth)}
        </button>
      )}
      <button type="button" className="bare" onClick={closing(() => run.player.play(true))}>
        {more.playBackward}
        <kbd translate="no">J</kbd>
      </button>
      <button
        type="button"
        className="bare"
        aria-disabled={needsTrace}
        onClick={() => void run.player.stepMessage(-1)}
      >
        {transport.backMessage}
        <kbd translate="no">[</kbd>
      </button>
      <button type="button" className="bare" onClick={closing(() => run.player.step(-1))}>
        {transport.back}
        <kbd translate="no">←</kbd>
      </button>
      <FollowSwitch run={run} />
      <div className="until">
        <label>
          {more.untilEvent}
          <Select
            options={EVENT_FILTERS}
            value={wanted}
            labelOf={(each) => more.conditions[each]}
            change={run.player.setEventFilter}
          />
        </label>
        <button
          type="button"
          className="bare"
          aria-disabled={needsTrace}
          onClick={closing(() => skipForward(page, 'event'))}
        >
          {more.go}
          <kbd translate="no">N</kbd>
        </button>
      </div>
      <fieldset className="clicker">
        <legend id={id}>{more.clicker}</legend>
        <Choices
          aria-labelledby={id}
          options={CLICKER_STEPS}
          value={clicker}
          labelOf={(step) => more.clickerSteps[step]}
          change={(step) => run.viewState.set({ clicker: step })}
        />
      </fieldset>
      {!isInLesson && (
        <button type="button" className="bare" onClick={closing(() => addMoment(page))}>
          {playlist.addToPlaylist}
          <kbd translate="no">A</kbd>
        </button>
      )}
      {planned && (
        <button type="button" className="bare" onClick={closing(() => clearSchedule(run))}>
          {more.clearPlan}
        </button>
      )}
      <VideoButton run={run} onRecording={onRecording} />
    </>
  )
}
