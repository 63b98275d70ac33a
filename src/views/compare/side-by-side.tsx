/** Lays out the two runs of a comparison and links their views. */

import { type CSSProperties, useMemo, useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { type ComparedRun, ComparedRunContext } from '../../model/compared-run.ts'
import { useLive } from '../../model/use-run.ts'
import { peek, type Run, type RunHandle } from '../../session/session.ts'
import { hasSent } from '../../sim/trace/queries/shared-messages.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MIN_WIDTH_XL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { OnStage } from '../canvas/stage-pictures.tsx'
import { Captioned } from '../caption/captioned.tsx'
import { type View, whyUnsupported } from '../registry.ts'
import type { RunNames } from './describe-change.ts'
import { areInSync, haveSameTimeBase } from './divergence.ts'
import { createLinkedViews, type LinkedView, LinkedViewContext } from './linked-views.ts'
import { RunFigures } from './run-figures.tsx'

interface Props {
  readonly run: RunHandle
  readonly otherRun: RunHandle
  readonly view: View
  readonly names: RunNames
}

/** Shows both runs side by side or, on narrow screens, stacked with a slider. */
export function SideBySide({ run, otherRun, view, names }: Props) {
  const { compare } = useMessages()
  const wide = useMedia(MIN_WIDTH_XL)
  const [share, setShare] = useState(50)
  const [here, there] = useMemo(createLinkedViews, [])
  const cut = wide ? undefined : ({ '--cut': `inset(0 0 0 ${share}%)` } as CSSProperties)
  const showsBoth = share > 0 && share < 100
  const common = { view, sharesPicture: showsBoth && !wide }
  return (
    <div className={wide ? 'compare-pair' : 'compare-pair layered'} data-shows-both={showsBoth}>
      <Side heading={names.here} {...common} run={run} other={otherRun} linked={here} />
      <Side heading={names.there} {...common} run={otherRun} other={run} linked={there} style={cut} />
      {!wide && (
        <input
          type="range"
          min={0}
          max={100}
          value={share}
          aria-label={compare.slider}
          onChange={(event) => setShare(Number(event.target.value))}
        />
      )}
    </div>
  )
}

interface BriefProps extends Props {
  /** In a lesson, the comparison run is the earlier one and comes first, and the text has the figures. */
  readonly isLesson?: boolean
}

/** Shows the two pictures without marks of difference. A narrow screen has room for one, and a switch. */
export function BriefPair({ run: handle, otherRun: otherHandle, view, names, isLesson }: BriefProps) {
  const run = useLive(handle)
  const otherRun = useLive(otherHandle)
  const wide = useMedia(MIN_WIDTH_XL)
  const [here, there] = useMemo(createLinkedViews, [])
  const { computing } = useMessages().transport
  const isStarting = otherRun.frame.tick === 0 && run.frame.tick > 0
  const [shown, setShown] = useState<LinkedView['side']>('here')
  return (
    <div className="brief-pair" aria-busy={!areInSync(run, otherRun)}>
      {(isLesson ? [there, here] : [here, there]).map((linked) => {
        const { side } = linked
        const heading = names[side]
        const own = side === 'here' ? run : otherRun
        return (
          <section key={side} aria-label={heading}>
            {wide ? (
              <h2>{heading}</h2>
            ) : (
              <button
                type="button"
                className="quiet"
                aria-pressed={side === shown}
                onClick={() => setShown(side)}
              >
                {heading}
              </button>
            )}
            {!isLesson && (wide || side === shown) && <RunFigures run={own} />}
            <div
              className={view.scrolls ? 'compare-picture grows' : 'compare-picture'}
              inert={!wide && side !== shown}
            >
              {side === 'there' && isStarting ? (
                <p className="note">{computing}</p>
              ) : (
                <Picture
                  heading={heading}
                  view={view}
                  run={own}
                  linked={linked}
                  hasCaption={!view.showsHistory}
                />
              )}
            </div>
          </section>
        )
      })}
    </div>
  )
}

interface SideProps extends Pick<Props, 'run' | 'view'> {
  readonly heading: string
  /** Absent until a comparison has been chosen. */
  readonly other?: RunHandle
  readonly sharesPicture?: boolean
  readonly linked?: LinkedView | undefined
  readonly style?: CSSProperties | undefined
}

/** One half of the comparison, which marks the messages that the other run lacks. */
export function Side({ heading, view, run, other, linked, style, sharesPicture }: SideProps) {
  // The other run may reach the cursor later.
  const live = useLive(other ?? run)
  const compared = useMemo(
    () => (other ? { ...createComparedRun(peek(run), live), sharesPicture } : null),
    [run, other, live, sharesPicture],
  )
  return (
    <section className="compare-side" aria-label={heading}>
      <h2>{heading}</h2>
      <RunFigures run={run} />
      <div className={view.scrolls ? 'compare-picture grows' : 'compare-picture'} style={style}>
        <ComparedRunContext value={compared}>
          <Picture heading={heading} view={view} run={run} linked={linked} hasCaption />
        </ComparedRunContext>
      </div>
    </section>
  )
}

interface PictureProps extends Omit<SideProps, 'other' | 'style'> {
  readonly hasCaption: boolean
}

function Picture({ heading, view, run, linked, hasCaption }: PictureProps) {
  const reason = whyUnsupported(view.name, useCapabilities(run), useMessages().views)
  return (
    <LinkedViewContext value={linked ?? null}>
      <Captioned run={run} views={hasCaption ? [view.name] : []}>
        <div className="compared-view">
          <OnStage
            run={run}
            view={view.name}
            place={linked?.side === 'there' ? 'second' : 'first'}
            heading={heading}
          >
            {reason ? <p className="note">{reason}</p> : <view.Component run={run} />}
          </OnStage>
        </div>
      </Captioned>
    </LinkedViewContext>
  )
}

/** Describes `other` relative to `run`. */
function createComparedRun(run: Run, other: Run): ComparedRun {
  return {
    run: other,
    lacks(message) {
      const { trace } = other
      const isKnown =
        haveSameTimeBase(run, other) && trace.holds(Math.floor(message.sentTick / trace.ticksPerRound))
      return isKnown && !hasSent(trace, message)
    },
  }
}
