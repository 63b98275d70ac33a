import './graph.css'
import {
  type KeyboardEvent,
  type MouseEvent,
  useCallback,
  useContext,
  useEffect,
  useRef,
  useState,
} from 'react'
import { contains } from '../../draw/box.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { lazy } from '../../ui/later.tsx'
import { RoundButton } from '../../ui/round-button.tsx'
import { useVisible } from '../../ui/visible.ts'
import { useMessages } from '../../ui/words.ts'
import { ComparedRunContext } from '../beside.ts'
import { usePartitionDraft } from '../cutting.ts'
import { focusMember } from '../lists/focus.ts'
import { useRefresh } from '../use-refresh.ts'
import { useRun, useViewState } from '../use-run.ts'
import { Caption } from './Caption.tsx'
import { NodeButton } from './NodeButton.tsx'
import { nodeInDirection } from './neighbour.ts'
import { nodeAccessibleName } from './node-label.ts'
import { useGraphRenderer } from './use-picture.ts'
import { useGraphPointer } from './use-pointer.ts'
import { useZoom } from './use-zoom.ts'
import { onZoomRequest, ZOOM_STEP } from './zoom-requests.ts'

const CutLayer = lazy(async () => (await import('./CutLayer.tsx')).PartitionLayer)
const GraphTip = lazy(async () => (await import('./GraphTip.tsx')).GraphTooltip)

/**
 * The cluster as a force graph of member lists. A canvas has the shapes, an SVG layer above it the text, and each node
 * has a button for the pointer, the keyboard and the screen reader.
 */
export function GraphView({ run }: { readonly run: Run }) {
  const words = useMessages()
  useRefresh(run)
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const selected = useViewState(run, (viewState) => viewState.selected)
  useViewState(run, (viewState) => viewState.observer)
  const stage = useRef<HTMLDivElement>(null)
  const beside = useContext(ComparedRunContext)
  const painted = useRef({ words, beside })
  painted.current = { words, beside }
  const picture = useGraphRenderer(run, nodes, stage, painted)
  const pointer = useGraphPointer(run, picture)
  const { control, isZoomed } = useZoom(stage, picture, nodes)
  const [reached, setReached] = useState(0)
  /** The node that is in the tab order. */
  const stop = reached < nodes ? reached : 0

  const zoomBy = (factor: number): void =>
    control?.by(factor, picture.current?.input.places[focusMember(run)])
  const visible = useVisible()
  useEffect(() => (visible ? onZoomRequest(zoomBy) : undefined))
  const reach = useCallback(
    (node: number): void => {
      setReached(node)
      const input = picture.current?.input
      const place = input?.places[node]
      if (input && place && !contains({ x: 0, y: 0, ...input.area }, place)) control?.centreOn(place)
    },
    [picture, control],
  )
  const zoomOut = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // This button is about to go away, so its neighbour takes the focus.
    currentTarget.parentElement?.querySelector<HTMLElement>(':scope > :last-child')?.focus()
    control?.reset()
  }
  const walk = (event: KeyboardEvent): void => {
    const plain = !event.shiftKey && !event.altKey && !event.ctrlKey && !event.metaKey
    if (!plain || !event.key.startsWith('Arrow')) return
    // Consume the key even if there is no node in that direction, or it would step a round.
    event.preventDefault()
    const next = nodeInDirection(picture.current?.input.places ?? [], stop, event.key)
    if (next !== null)
      stage.current?.querySelectorAll<HTMLElement>('.graph-node')[next]?.focus({ preventScroll: true })
  }
  const cutting = usePartitionDraft()
  const sideA = cutting?.sideA ?? null
  // biome-ignore lint/correctness/useExhaustiveDependencies: another number of nodes has another picture.
  useEffect(() => picture.current?.showPartition(sideA), [picture, sideA, nodes])
  return (
    <div className="graph-view">
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for a form, and these buttons make none. */}
      <div
        className={isZoomed ? 'graph zoomed' : 'graph'}
        ref={stage}
        role="group"
        aria-label={words.graph.label}
        onKeyDown={walk}
        {...pointer}
      >
        <canvas className="graph-canvas" />
        {/* biome-ignore lint/a11y/useSemanticElements: SVG text has no table element. */}
        <svg className="graph-text" role="group" aria-label={words.lists.label} textAnchor="middle">
          <g />
          <g />
        </svg>
        {Array.from({ length: nodes }, (_, node) => (
          <NodeButton
            key={nodeName(node)}
            run={run}
            node={node}
            label={nodeAccessibleName(run, node, words)}
            selected={selected === node}
            isStop={stop === node}
            reach={reach}
            picture={picture}
          />
        ))}
        <GraphTip run={run} stage={stage} picture={picture} />
        {cutting && <CutLayer cutting={cutting} picture={picture} />}
      </div>
      <div className="graph-foot">
        <Caption run={run} />
        <div className="zoom">
          {isZoomed && <RoundButton icon="zoomOut" label={words.graph.zoomOut} onClick={zoomOut} />}
          <RoundButton icon="zoomIn" label={words.graph.zoomIn} onClick={() => zoomBy(ZOOM_STEP)} />
        </div>
      </div>
    </div>
  )
}
