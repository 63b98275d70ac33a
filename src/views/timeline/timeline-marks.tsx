import './timeline-marks.css'
import { memo, useMemo } from 'react'
import type { Action } from '../../core/action.ts'
import { clockAt, roundOf } from '../../core/clock.ts'
import { labelWidth } from '../../draw/label-width.ts'
import type { Run } from '../../run/run.ts'
import type { News } from '../../trace/questions/news.ts'
import { LaterIcon } from '../../ui/later-icon.tsx'
import { NO_LANES, useMedia } from '../../ui/use-media.ts'
import { useStore } from '../../ui/use-store.ts'
import { useLaterWords } from '../../ui/words.ts'
import { paceOf } from '../moment.ts'
import { useSeenNews } from '../news/seen-news.ts'
import { usePlan } from '../use-run.ts'
import { GoalLine } from './goal-line.tsx'
import { type PlacedMark, placeMarks } from './mark-places.ts'
import { marksOfNews } from './marks.ts'
import { otherMarks } from './other-marks.ts'

interface Props {
  readonly run: Run
  readonly spanRounds: number
  readonly width: number
}

const TWO_LANES_PX = 520
/** Half a mark's width; where there is one lane only, a thumb's. */
const REACH_PX = 9
const THUMB_REACH_PX = 20

/** Whether nobody asked for it: what was scheduled stands on its lane, and is not told a second time above the track. */
function isUnplanned(actions: readonly Action[]): (item: News) => boolean {
  const planned = new Set(actions.map(({ at, node }) => `${at} ${node}`))
  return (item) => !('node' in item && isAction(item) && planned.has(`${item.tick} ${item.node}`))
}

function isAction({ kind }: News): boolean {
  return kind === 'down' || kind === 'up' || kind === 'froze' || kind === 'goes-on'
}

/** What happened when, above the time line. */
export function TimelineMarks({ run, spanRounds, width }: Props) {
  const words = useLaterWords()
  const { scenario } = usePlan(run)
  const hasLanes = !useMedia(NO_LANES)
  const { news } = useSeenNews(run)
  const { ticksPerRound } = run.trace
  const lanes = width >= TWO_LANES_PX ? 2 : 1
  const known = news.length
  const others = useStore(otherMarks, ({ marks }) => marks)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the news only grow, so their number says whether they changed.
  const marks = useMemo(
    () =>
      width === 0
        ? []
        : placeMarks(
            [...others, ...marksOfNews(hasLanes ? news.filter(isUnplanned(scenario.actions)) : news, words)],
            {
              width,
              spanTicks: spanRounds * ticksPerRound,
              lanes,
              reach: lanes === 1 ? THUMB_REACH_PX : REACH_PX,
              measure: labelWidth,
              more: words.transport.more,
            },
          ),
    [known, news.at(-1)?.tick, spanRounds, ticksPerRound, width, lanes, words, hasLanes, scenario, others],
  )
  return (
    <>
      <PlacedMarks run={run} marks={marks} />
      <GoalLine run={run} spanRounds={spanRounds} width={width} />
    </>
  )
}

interface PlacedProps {
  readonly run: Run
  readonly marks: readonly PlacedMark[]
}

/** A mark brings the cursor right behind what it stands for. */
const PlacedMarks = memo(function PlacedMarks({ run, marks }: PlacedProps) {
  const { news, transport } = useLaterWords()
  const pace = paceOf(run)
  return (
    <div className="marks">
      {marks.map(({ key, tick, x, lane, look, icon, label, hidden, text, more = [] }) => {
        const others = [...more, ...(hidden > 0 ? [news.more(hidden)] : [])]
        return (
          <button
            key={key}
            type="button"
            className={`timeline-mark ${look} lane-${lane}`}
            style={{ transform: `translateX(${x}px)` }}
            title={[text, transport.positionOf(roundOf(tick, pace), clockAt(tick, pace)), ...others].join(
              ', ',
            )}
            aria-label={[...nameOf(label, text), ...others].join(', ')}
            onClick={() => void run.player.seek(tick + 1)}
          >
            <LaterIcon name={icon} />
            {label !== '' && <span>{label}</span>}
          </button>
        )
      })}
    </div>
  )
})

/** What a mark is called begins with what stands on it. */
function nameOf(label: string, text: string): readonly string[] {
  if (text.startsWith(label)) return [text]
  return label.includes(text) ? [label] : [label, text]
}
