/** The top of the side panel during a failure or an accusation: why one node believes what it does. */
import './why-block.css'
import { useEffect, useLayoutEffect, useRef } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import { readMemberLists } from '../../model/lists/rows.ts'
import { ringedNodeOf } from '../../model/simulated/ringed-node.ts'
import { usePlayer } from '../../model/use-run.ts'
import { chooseObserver, observersOf, storeExplainedObserver } from '../../model/why/observer.ts'
import { readWhy, type Sentence } from '../../model/why/sentences.ts'
import { type LiveProps, peek } from '../../session/session.ts'
import { Select } from '../../ui/controls/select.tsx'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { WholeWords } from '../../ui/whole-words.tsx'
import { inkOfHop } from '../graph/layers/past-messages.ts'
import { marksOf } from '../graph/marks.ts'

interface Props extends LiveProps {
  readonly observer: number
  readonly member: number
  /** Whether there is room for the last sentence only. Screen readers still get them all. */
  readonly isBrief: boolean
  /** Whether something below the block is being dragged, so that its height must not change. */
  readonly isHeld: boolean
}

export function WhyBlock({ run, observer, member, isBrief, isHeld }: Props) {
  const t = useMessages()
  const isPlaying = usePlayer(run, ({ playing }) => playing)
  const hasNumbers = useStore(marksOf(run), ({ names }) => names?.has('numbers') === true)
  const { heading, sentences } = readWhy(run, readMemberLists(run, t), observer, member, t)
  const [before = '', after = ''] = heading.split(new RegExp(`\\b${nodeName(observer)}\\b`))
  const block = useSteadyHeight(isPlaying || isHeld)
  const list = useRing(run, observer, isBrief)
  const isResting = usePlayer(run, ({ playing, cursorTick }) => !playing && cursorTick === run.frame.tick)
  useEffect(() => {
    if (isResting) storeExplainedObserver(peek(run))
  })
  const shown = isPlaying ? sentences.slice(-1) : sentences
  return (
    <div className="why" data-brief={isBrief || undefined} data-playing={isPlaying || undefined} ref={block}>
      <h2>
        <Names>{before}</Names>
        <Select
          aria-label={t.why.menu}
          options={observersOf(run, member)}
          value={observer}
          labelOf={nodeName}
          change={(node) => chooseObserver(run, node, member)}
        />
        <Names>{after}</Names>
      </h2>
      <ol ref={list}>
        {shown.map((sentence, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a sentence has no identity but its place.
          <li key={index} className={isBrief && index < shown.length - 1 ? 'unseen' : undefined}>
            {hasNumbers && !isPlaying && <HopNumber hop={sentence.hop} />}
            <span className="time">{sentence.time ?? t.why.now}</span>{' '}
            <span className="text">
              <WholeWords>{sentence.text}</WholeWords>
            </span>
          </li>
        ))}
      </ol>
    </div>
  )
}

function HopNumber({ hop }: Pick<Sentence, 'hop'>) {
  return (
    hop && (
      <span className="number" data-ink={inkOfHop(hop)} aria-hidden="true">
        {hop.number}
      </span>
    )
  )
}

/** Keeps an element from shrinking for as long as `isFixed`. Its style decides whether it may grow. */
function useSteadyHeight(isFixed: boolean) {
  const element = useRef<HTMLDivElement>(null)
  const height = useRef<number | null>(null)
  useLayoutEffect(() => {
    const block = element.current
    if (!block) return
    if (isFixed && height.current !== null) {
      block.style.setProperty('--steady-height', `${height.current}px`)
      block.style.minHeight = 'var(--steady-height)'
    }
    if (isFixed) return
    block.removeAttribute('style')
    height.current = block.offsetHeight
  })
  return element
}

/** Tells the graph which node to ring, and whether the sentences are in view, so that its path can be numbered. */
function useRing({ viewState }: Props['run'], observer: number, isBrief: boolean) {
  const list = useRef<HTMLOListElement>(null)
  const ringed = ringedNodeOf(viewState)
  useEffect(() => {
    ringed.set({ explained: observer })
    return () => ringed.set({ explained: null })
  }, [ringed, observer])
  useEffect(() => {
    if (isBrief || !list.current) return
    const watcher = new IntersectionObserver(
      (entries) =>
        ringed.set({ hasSentences: (entries.at(-1)?.intersectionRatio ?? 0) >= MIN_SHARE_IN_VIEW }),
      { threshold: MIN_SHARE_IN_VIEW },
    )
    watcher.observe(list.current)
    return () => {
      watcher.disconnect()
      ringed.set({ hasSentences: false })
    }
  }, [ringed, isBrief])
  return list
}

const MIN_SHARE_IN_VIEW = 0.6
