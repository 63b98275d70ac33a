/** Lays out the two runs of a comparison and links their views. */

import { useMemo, useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { ComparedRunContext } from '../../model/compared-run.ts'
import { type Standing, standingsOf } from '../../model/race/answer.ts'
import type { RunNames } from '../../model/race/describe-change.ts'
import { describeWorkings } from '../../model/race/describe-workings.ts'
import { areInSync, createComparedRun } from '../../model/race/divergence.ts'
import type { Pairing } from '../../model/race/pairing.ts'
import { readRace } from '../../model/race/race.ts'
import { useLive, usePlayer } from '../../model/use-run.ts'
import { peek, type RunHandle } from '../../session/session.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { MIN_WIDTH_XL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { OnStage, type Place } from '../canvas/stage-pictures.tsx'
import { Captioned } from '../caption/captioned.tsx'
import { type View, whyUnsupported } from '../registry.ts'
import { createLinkedViews, type LinkedView, LinkedViewContext } from './linked-views.ts'
import { useBothRuns } from './use-both-runs.ts'

interface Props {
  readonly run: RunHandle
  readonly otherRun: RunHandle
  readonly view: View
  readonly fullNames: RunNames
  /** Omitted in a lesson, whose text gives the figures instead. */
  readonly pairing?: Pairing
  readonly isOtherFirst?: boolean
}

/** Shows both runs. A narrow screen shows one at a time, and the headings become buttons that switch between them. */
export function SideBySide({
  run: handle,
  otherRun: otherHandle,
  view,
  fullNames,
  pairing,
  isOtherFirst,
}: Props) {
  const run = useLive(handle)
  const otherRun = useLive(otherHandle)
  const t = useMessages()
  const wide = useMedia(MIN_WIDTH_XL)
  const [here, there] = useMemo(createLinkedViews, [])
  const [shown, setShown] = useState<LinkedView['side']>('here')
  const form = pairing ? 'race' : 'lesson'
  const race = useBothRuns(run, pairing ? otherRun : null, readRace)
  const standings = race && standingsOf(race, t)
  const workings =
    pairing && describeWorkings(pairing, race?.subject?.goal ?? pairing.question.goal, run.registry, t)
  const isStarting = otherRun.frame.tick === 0 && run.frame.tick > 0
  // During a race, the CSS hides the captions unless they describe a step or a round. They would repeat the headings.
  const narrated = usePlayer(run, ({ lastMove }) => (lastMove === 'other' ? undefined : lastMove))
  return (
    <div
      className="compare-pair"
      data-form={form}
      data-racing={race?.subject?.goal}
      data-narrated={narrated}
      aria-busy={!areInSync(run, otherRun)}
    >
      {(isOtherFirst ? [there, here] : [here, there]).map((linked, position) => {
        const { side } = linked
        const index = side === 'here' ? 0 : 1
        const [own, other] = side === 'here' ? [run, otherRun] : [otherRun, run]
        const heading = pairing ? (
          <RaceHeading
            name={pairing.names[index]}
            workings={wide ? workings?.[index] : undefined}
            standing={standings?.[index]}
          />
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
            {workings && !wide && side === shown && <p className="workings">{workings[index]}</p>}
            <div
              className={view.scrolls ? 'compare-picture grows' : 'compare-picture'}
              inert={!wide && side !== shown}
            >
              {side === 'there' && isStarting ? (
                <p className="note">{t.transport.computing}</p>
              ) : (
                <Picture
                  heading={fullNames[side]}
                  place={position === 0 ? 'first' : 'second'}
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
  workings,
  standing,
}: {
  readonly name: string
  /** Undefined on a narrow screen, where the heading is a button with no room for this line. */
  readonly workings: string | undefined
  readonly standing: Standing | null | undefined
}) {
  return (
    <>
      <b>
        <Names>{name}</Names>
      </b>{' '}
      {workings !== undefined && <span className="workings">{workings} </span>}
      <span className="standing" data-hold>
        <Names>{standing?.text ?? ''}</Names>
        {standing?.falsePositives && <span className="wrong"> {standing.falsePositives}</span>}
      </span>
    </>
  )
}

interface PictureProps extends Pick<Props, 'run' | 'view'> {
  readonly heading: string
  readonly place: Place
  /** The run whose differences are to be marked, if any. */
  readonly other: RunHandle | null
  readonly linked: LinkedView
  readonly hasCaption: boolean
}

function Picture({ heading, place, view, run, other, linked, hasCaption }: PictureProps) {
  const reason = whyUnsupported(view.name, useCapabilities(run), useMessages().views)
  const compared = useMemo(() => other && createComparedRun(peek(run), peek(other)), [run, other])
  return (
    <ComparedRunContext value={compared}>
      <LinkedViewContext value={linked}>
        <Captioned run={run} views={hasCaption ? [view.name] : []}>
          <div className="compared-view" data-hold={view.name !== 'graph' || undefined}>
            <OnStage run={run} view={view.name} place={place} heading={heading}>
              {reason ? <p className="note">{reason}</p> : <view.Component run={run} />}
            </OnStage>
          </div>
        </Captioned>
      </LinkedViewContext>
    </ComparedRunContext>
  )
}
