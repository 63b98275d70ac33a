/** Lays out the two runs of a comparison and links their views. */

import { useMemo, useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { type ComparedRun, ComparedRunContext } from '../../model/compared-run.ts'
import { type Standing, standingsOf } from '../../model/race/answer.ts'
import { type Both, readRace } from '../../model/race/race.ts'
import { useLive, usePlayer } from '../../model/use-run.ts'
import { peek, type Run, type RunHandle } from '../../session/session.ts'
import { hasSent } from '../../sim/trace/queries/shared-messages.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MIN_WIDTH_XL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { OnStage } from '../canvas/stage-pictures.tsx'
import { Captioned } from '../caption/captioned.tsx'
import { type View, whyUnsupported } from '../registry.ts'
import type { RunNames } from './describe-change.ts'
import { areInSync, haveSameTimeBase } from './divergence.ts'
import { createLinkedViews, type LinkedView, LinkedViewContext } from './linked-views.ts'
import { RunFigures } from './run-figures.tsx'
import { useBothRuns } from './use-comparison.ts'

interface Props {
  /**
   * In a `race`, the panel has the figures, and a heading says how its run stands. Without that panel, the `figures`
   * stand above the pictures. In a `lesson`, the text has them, and the comparison run is the earlier one and comes first.
   */
  readonly form: 'race' | 'figures' | 'lesson'
  readonly run: RunHandle
  readonly otherRun: RunHandle
  readonly view: View
  readonly fullNames: RunNames
  /** What the panel calls the runs. */
  readonly names?: Both<string>
}

/** Shows the two pictures. A narrow screen has room for one, and a switch. */
export function SideBySide({ form, run: handle, otherRun: otherHandle, view, fullNames, names }: Props) {
  const run = useLive(handle)
  const otherRun = useLive(otherHandle)
  const t = useMessages()
  const wide = useMedia(MIN_WIDTH_XL)
  const [here, there] = useMemo(createLinkedViews, [])
  const [shown, setShown] = useState<LinkedView['side']>('here')
  const race = useBothRuns(run, form === 'lesson' ? null : otherRun, readRace)
  const standings = form === 'race' && race ? standingsOf(race, t) : null
  const isStarting = otherRun.frame.tick === 0 && run.frame.tick > 0
  // A caption would only repeat its heading, unless it tells a step or a round.
  const isNarrated = usePlayer(run, ({ lastMove }) => lastMove !== 'other')
  return (
    <div
      className="compare-pair"
      data-form={form}
      data-racing={Boolean(standings && race?.subject) || undefined}
      data-narrated={isNarrated || undefined}
      aria-busy={!areInSync(run, otherRun)}
    >
      {(form === 'lesson' ? [there, here] : [here, there]).map((linked) => {
        const { side } = linked
        const index = side === 'here' ? 0 : 1
        const [own, other] = side === 'here' ? [run, otherRun] : [otherRun, run]
        const heading =
          form === 'race' && names ? (
            <RaceHeading name={names[index]} standing={standings?.[index]} />
          ) : (
            fullNames[side]
          )
        return (
          <section key={side} aria-label={fullNames[side]}>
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
            {form === 'figures' && (wide || side === shown) && (
              <RunFigures run={own} race={race} side={index} />
            )}
            <div
              className={view.scrolls ? 'compare-picture grows' : 'compare-picture'}
              inert={!wide && side !== shown}
            >
              {side === 'there' && isStarting ? (
                <p className="note">{t.transport.computing}</p>
              ) : (
                <Picture
                  heading={fullNames[side]}
                  view={view}
                  run={own}
                  other={form === 'race' ? other : null}
                  linked={linked}
                  hasCaption={form === 'race' || !view.showsHistory}
                />
              )}
            </div>
          </section>
        )
      })}
    </div>
  )
}

function RaceHeading({
  name,
  standing,
}: {
  readonly name: string
  readonly standing: Standing | null | undefined
}) {
  return (
    <>
      <b>
        <Names>{name}</Names>
      </b>{' '}
      <span className="standing" data-hold>
        <Names>{standing?.text ?? ''}</Names>
        {standing?.falsePositives && <span className="wrong"> {standing.falsePositives}</span>}
      </span>
    </>
  )
}

interface PictureProps extends Pick<Props, 'run' | 'view'> {
  readonly heading: string
  /** The run whose differences are to be marked, if any. */
  readonly other: RunHandle | null
  readonly linked: LinkedView
  readonly hasCaption: boolean
}

function Picture({ heading, view, run, other, linked, hasCaption }: PictureProps) {
  const reason = whyUnsupported(view.name, useCapabilities(run), useMessages().views)
  const compared = useMemo(() => other && createComparedRun(peek(run), peek(other)), [run, other])
  return (
    <ComparedRunContext value={compared}>
      <LinkedViewContext value={linked}>
        <Captioned run={run} views={hasCaption ? [view.name] : []}>
          <div className="compared-view" data-hold={view.name !== 'graph' || undefined}>
            <OnStage
              run={run}
              view={view.name}
              place={linked.side === 'there' ? 'second' : 'first'}
              heading={heading}
            >
              {reason ? <p className="note">{reason}</p> : <view.Component run={run} />}
            </OnStage>
          </div>
        </Captioned>
      </LinkedViewContext>
    </ComparedRunContext>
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
