/** Decides what a screen reader is told about a run, given what it has been told already. */
import type { Messages } from '../../locales/index.ts'
import { readCluster } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import type { EventFeed } from '../../model/simulated/event-feed.ts'
import type { PlayerState } from '../../session/player/player-state.ts'
import type { Run } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/time/clock.ts'
import { NO_PROMPT, type Prompt } from '../page.ts'
import { describeEvents, isInCaption, withoutImplied } from './spoken-events.ts'

/** The tick at which the cursor comes to rest, or the direction of playback. */
export function motionOf({ playing, backward, cursorTick }: PlayerState): number | 'forward' | 'backward' {
  if (!playing) return cursorTick
  return backward ? 'backward' : 'forward'
}

/** What the page's text shows. During playback, the run itself is a little ahead. */
interface Shown {
  readonly feed: EventFeed
  readonly tick: number
  readonly prompt: Prompt
  readonly t: Messages
}

/** Creates a function that returns what is new since its last call, which may be nothing. */
export function createNarrator(run: Run): (shown: Shown) => string {
  let last = { motion: motionOf(run.player.store.get()), tick: 0, prompt: NO_PROMPT }
  return ({ feed, tick, prompt, t }) => {
    const motion = motionOf(run.player.store.get())
    const hasStepped = motion !== last.motion && typeof motion === 'number'
    const isNewPrompt = prompt.text !== last.prompt.text
    const sentences: string[] = []
    if (motion !== last.motion)
      sentences.push(typeof motion === 'number' ? describePosition(run, t) : t.transport.playing[motion])
    if (!isNewPrompt || !prompt.isNarration) {
      // A rerun changes the events before the cursor, but they are not new. Those passed again after a step back are.
      const passed = withoutImplied(feed.items.filter((item) => item.tick >= last.tick && item.tick < tick))
      const events = hasStepped ? passed.filter((event) => !isInCaption(run, event)) : passed
      sentences.push(describeEvents(feed, events, t))
      if (hasStepped) sentences.push(readCluster(run, t)?.caption().text ?? '')
    }
    if (isNewPrompt) sentences.push(prompt.text)
    if (isNewPrompt || prompt.action !== last.prompt.action) sentences.push(prompt.action)
    last = { motion, tick, prompt }
    return sentences.filter(Boolean).join(' ')
  }
}

function describePosition(run: Run, t: Messages): string {
  const timeBase = runTimeBase(run)
  const { tick } = run.frame
  return t.happened.joined([t.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))])
}
