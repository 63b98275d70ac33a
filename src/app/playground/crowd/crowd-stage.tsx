/** The layout of a running large cluster: the grid, the controls, and the curve or the matrix. */
import { type ReactNode, useId, useMemo, useState } from 'react'
import type { CrowdState, RoundSample } from '../../../session/crowd/crowd.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { CopyLine } from '../share/copy-line.tsx'
import { CrowdActions } from './crowd-actions.tsx'
import { CrowdChart } from './crowd-chart.tsx'
import { CrowdLegend } from './crowd-legend.tsx'
import { useCrowdUrl } from './crowd-link.tsx'
import { CrowdMatrix } from './crowd-matrix.tsx'
import { CrowdStatus } from './crowd-status.tsx'
import { CrowdTransport } from './crowd-transport.tsx'
import { displayModeOf } from './display-mode.ts'
import { CrowdGrid } from './grid/crowd-grid.tsx'
import { squareStylesOf } from './grid/grid.ts'
import { partitionGroupsOf } from './grid/partitions.ts'
import { NodeCloseUp } from './node-close-up.tsx'
import { MAX_NAMED, summariseCrowd } from './summary.ts'
import '../share/share-panel.css'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
}

/** The longest that a message's animation may take. */
const MAX_FLIGHT_MS = 700
const NOBODY: readonly number[] = []

/** Lays out the grid, the controls and the curve. */
export function CrowdStage({ state, now }: Props) {
  const { crowd: words, recording } = useMessages()
  const [aside, width] = useWidth<HTMLDivElement>()
  const { scenario, samples, perSecond } = state
  const { nodes, protocol } = scenario
  const summary = summariseCrowd(state, now)
  const { mode, since, division, detection } = summary
  const stamp = mode === 'beliefs' ? null : summary.stamp
  const sides = division?.activeFaults.map(({ action }) => action.members).join(' ')
  const isOpen = division?.kind !== 'cut'
  // biome-ignore lint/correctness/useExhaustiveDependencies: the same sides give the same groups.
  const parts = useMemo(() => {
    const groups = partitionGroupsOf(division?.activeFaults ?? [], nodes)
    return groups && { groups, isOpen }
  }, [sides, isOpen, nodes])
  const first = detection?.first?.nodes ?? NOBODY
  const address = useCrowdUrl(state, now)
  const before = state.isNext ? (samples[state.shown - 1] ?? null) : null
  // While a round's messages are animated, the grid and the text both show the previous round.
  const [landed, setLanded] = useState<number | null>(null)
  const painted = before === null || landed === now.round ? now : before
  return (
    <div className="crowd-stage">
      <div className="crowd-picture">
        <CrowdGrid
          sample={now}
          before={before}
          land={setLanded}
          isFrozen={summary.condition === 'frozen'}
          flightMs={Math.min(MAX_FLIGHT_MS, (state.playing ? 800 : 1000) / perSecond)}
          parts={parts}
          first={first.length > MAX_NAMED ? NOBODY : first}
          close={state.close}
          stamp={stamp}
          label={
            mode === 'rumour' ? words.haveHeard(summary.counts.having, nodes) : words.field(nodes, now.member)
          }
        />
        <CrowdLegend
          protocol={protocol}
          member={now.member}
          updateRound={now.up[now.member] === 1 && summary.makesUpdates ? since.updateRound : null}
          looks={[...new Set(squareStylesOf(now, stamp))].sort().join(' ')}
        />
      </div>
      <div className="crowd-aside" ref={aside}>
        <CrowdStatus
          state={state}
          now={painted}
          summary={painted === now ? summary : summariseCrowd(state, painted)}
        />
        <CrowdTransport state={state} now={now} />
        <CrowdActions
          state={state}
          now={now}
          condition={summary.condition}
          isCut={!isOpen}
          hasFault={summary.hasFault}
        />
        <NodeCloseUp state={state} now={now} />
        <CurveOrMatrix protocol={protocol} now={now}>
          <h3>{words.since(since.round)}</h3>
          <CrowdChart summary={summary} scenario={scenario} width={width} />
        </CurveOrMatrix>
        <CopyLine label={words.link} text={address} copy={recording.share.copy} />
      </div>
    </div>
  )
}

interface CurveOrMatrixProps {
  readonly protocol: string
  readonly now: RoundSample
  /** The curve. */
  readonly children: ReactNode
}

const PARTS = ['curve', 'blocks'] as const

/** Switches between the curve and the belief matrix. A rumour has no beliefs, so it gets only the curve. */
function CurveOrMatrix({ protocol, now, children }: CurveOrMatrixProps) {
  const { crowd: words } = useMessages()
  const id = useId()
  const [part, setPart] = useState<(typeof PARTS)[number]>('curve')
  if (displayModeOf(protocol) === 'rumour') return children
  const names = { curve: words.besideCurve, blocks: words.besideBlocks }
  return (
    <>
      <div className="choices" role="radiogroup" aria-label={words.beside}>
        {PARTS.map((each) => (
          <label key={each}>
            <input type="radio" name={id} checked={part === each} onChange={() => setPart(each)} />
            <span>{names[each]}</span>
          </label>
        ))}
      </div>
      {part === 'curve' ? children : <CrowdMatrix protocol={protocol} now={now} />}
    </>
  )
}
