/** Puts the run's caption under a view, with the graph's key where the legend lacks it, and the view's own tools. */

import './captioned.css'
import { type ReactNode, useContext, useLayoutEffect, useRef, useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { captionOf } from '../../model/caption/rules.ts'
import { ComparedRunContext } from '../../model/compared-run.ts'
import { useCluster } from '../../model/read.ts'
import { stepAtCursor } from '../../model/simulated/current-step.ts'
import {
  useIsViewedAs,
  useLive,
  useLiveValue,
  usePlayer,
  useShown,
  useViewState,
} from '../../model/use-run.ts'
import { messageToLose } from '../../session/commands/lose-message.ts'
import { peek, type RunProps, type SessionProps } from '../../session/session.ts'
import { isChosenLoss } from '../../session/steps/chosen-losses.ts'
import { replyTo } from '../../session/steps/reply.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MAX_HEIGHT_XL, MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { WholeWords } from '../../ui/whole-words.tsx'
import { hasKeyRow, keyRow } from '../graph/picture-key.ts'
import { useKeyLines } from '../graph/use-key-lines.ts'
import { ToolSlotContext } from './view-tools.tsx'

interface Props extends SessionProps {
  /** The names of the views that the caption stands under. Without any, there is no caption. */
  readonly views: readonly string[]
  readonly children: ReactNode
}

export function Captioned({ run, views, children }: Props) {
  const [slot, setSlot] = useState<HTMLElement | null>(null)
  const { simulation } = useShown(run)
  const hasGraph = views.includes('graph')
  return (
    <div className="captioned">
      <ToolSlotContext value={slot}>{children}</ToolSlotContext>
      {hasGraph && <KeyRow run={run} />}
      {views.length > 0 && (
        <div className="caption-row">
          <Caption run={run} hasGraph={hasGraph} />
          {hasGraph && <KeyLine run={run} />}
          <div className="caption-tools">
            {simulation && <ReplyButton run={simulation} />}
            {simulation && <LoseButton run={simulation} />}
            {simulation && <ReturnButton run={simulation} />}
            <StopFollowing run={run} />
            <div className="view-tools" ref={setSlot} />
          </div>
        </div>
      )}
    </div>
  )
}

function Caption({ run, hasGraph }: SessionProps & { readonly hasGraph: boolean }) {
  const t = useMessages()
  const cluster = useCluster(run)
  const { hasRounds } = useCapabilities(run)
  const [key] = useKeyLines(run)
  // Without rounds to narrate, the caption is only a note on the graph's arrows.
  if (!hasRounds && !hasGraph) return null
  const { text, rule, phase } = cluster?.caption() ?? captionOf({ nothing: null }, t)
  return (
    <div className={cluster?.step || cluster?.spread ? 'caption-words long' : 'caption-words'} data-hold>
      <p className="stage-caption" data-rule={rule}>
        {phase && <b>{t.narration.phases[phase]}</b>}
        {phase && ' '}
        <WholeWords>{text}</WholeWords>
      </p>
      {hasGraph && cluster && (
        <p className="caption-hint">
          <WholeWords>{key}</WholeWords>
        </p>
      )}
    </div>
  )
}

/** The key of a cluster with many nodes, between the picture and the caption. */
function KeyRow({ run }: SessionProps) {
  const t = useMessages()
  const cluster = useCluster(run)
  if (!cluster || !hasKeyRow(cluster)) return null
  const { arrange } = run.viewState.get()
  return (
    <div className="key-row" data-hold>
      <p>
        <WholeWords>{keyRow(cluster, arrange, t)}</WholeWords>
      </p>
    </div>
  )
}

/** The rule or the key in a small window. A tall one has it in the legend. */
function KeyLine({ run }: SessionProps) {
  const [key] = useKeyLines(run)
  const cluster = useCluster(run)
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const isSmall = useMedia(MAX_HEIGHT_XL) || isNarrow
  if (!cluster || !isSmall || cluster.step) return null
  return <UnderCaption text={key} />
}

/** Shows a line only while the caption leaves room for it, so that the stage keeps its size. */
function UnderCaption({ text }: { readonly text: string }) {
  const ref = useRef<HTMLParagraphElement>(null)
  useLayoutEffect(() => {
    const line = ref.current as HTMLElement
    const row = line.parentElement as HTMLElement
    const caption = row.querySelector('.caption-words') as HTMLElement
    const sizes = new ResizeObserver(() => {
      // On a narrow stage, the tools have a second track below the caption's.
      const spare =
        Math.round(Number.parseFloat(getComputedStyle(row).gridTemplateRows)) - caption.offsetHeight
      row.style.setProperty('--key-height', `${line.offsetHeight}px`)
      line.toggleAttribute('data-fits', line.offsetHeight > 0 && line.offsetHeight <= spare)
    })
    for (const element of [line, row, caption]) sizes.observe(element)
    return () => sizes.disconnect()
  }, [])
  return (
    <p className="key-line" data-hold ref={ref}>
      <WholeWords>{text}</WholeWords>
    </p>
  )
}

/** Leads from a request to its reply, past the messages that arrive in between. */
function ReplyButton({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { showReply } = useMessages().steps
  const isHeld = usePlayer(run, ({ cursorTick, lastTick }) => cursorTick >= lastTick)
  // A node cannot know that a reply is coming.
  const isViewedAs = useIsViewedAs(run)
  const step = useCapabilities(run).hasTrace && !isHeld && !isViewedAs ? stepAtCursor(run) : null
  const reply = step && replyTo(run, step)
  if (!reply) return null
  return (
    <button type="button" className="reply-button" onClick={() => void run.player.showArrival(reply)}>
      {showReply}
    </button>
  )
}

/** Drops the step's message. The button then stays, so that nothing moves under the pointer and the focus is kept. */
function LoseButton({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { lose } = useMessages().steps
  // A node's own steps have no losses.
  const isViewedAs = useIsViewedAs(run)
  const compared = useContext(ComparedRunContext)
  const { loseMessage } = run
  const step = useCapabilities(run).hasTrace && loseMessage && !isViewedAs ? stepAtCursor(run) : null
  const message = step ? messageToLose(step) : undefined
  const named = message ?? step?.happenings.find(({ flight }) => isChosenLoss(flight))
  if (!step || !named) return null
  return (
    <button
      type="button"
      className="lose-button"
      aria-disabled={!message}
      onClick={() => message && void loseMessage?.(message, compared ? peek(compared.run) : undefined)}
    >
      {step.happenings.length === 1 ? lose.only : lose.oneOfSeveral(named.from, named.node)}
    </button>
  )
}

/** The way back from an earlier moment that a figure or an event has led to. */
export function ReturnButton({ run }: RunProps) {
  const { backTo } = useMessages().picture.following
  const place = usePlayer(run, ({ returnPlace }) => returnPlace)
  const ticksPerRound = useLiveValue(run, ({ trace }) => trace.ticksPerRound)
  if (place === null) return null
  return (
    <button type="button" className="return-button" onClick={() => void run.player.returnToPlace()}>
      {backTo(Math.floor(place.tick / ticksPerRound))}
    </button>
  )
}

/** The button that stops following an update. */
function StopFollowing({ run }: SessionProps) {
  const { stop } = useMessages().picture.following
  const { simulation } = useShown(run)
  const followed = useViewState(run, (viewState) => viewState.followed)
  if (!simulation || !followed || spreadsRumour(simulation.protocol)) return null
  return (
    <button
      type="button"
      className="stop-following"
      onClick={() => run.viewState.dispatch({ type: 'follow', update: null })}
    >
      {stop}
    </button>
  )
}
