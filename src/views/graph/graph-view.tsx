/**
 * The graph view, which shows the cluster as a force graph of nodes with their member lists. Shapes are drawn
 * on a canvas and text in an SVG layer above it. Each node also has a button, for the pointer, the keyboard
 * and screen readers.
 */
import './graph.css'
import {
  type KeyboardEvent,
  useCallback,
  useContext,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { ComparedRunContext } from '../../model/compared-run.ts'
import { useCluster } from '../../model/read.ts'
import { ringedNodeOf } from '../../model/simulated/ringed-node.ts'
import { useViewState } from '../../model/use-run.ts'
import { showsPanel } from '../../session/page-parts.ts'
import type { SessionProps } from '../../session/session.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { PHONE } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { useVisible } from '../../ui/painters.ts'
import { lazy } from '../lazy.tsx'
import { useShell } from '../shell.ts'
import { layoutFor } from './arrangements.ts'
import { DialHandle, useDialTimeout } from './dial-handle.tsx'
import { GraphTools } from './graph-tools.tsx'
import { GraphTooltip } from './graph-tooltip.tsx'
import { MAX_LINKED } from './layout/links.ts'
import { NodeButton } from './node-button.tsx'
import { usePartitionDraft } from './partition-draft.ts'
import { useGraphPointer } from './use-pointer.ts'
import { placeButton, useRenderer } from './use-renderer.ts'
import { useZoom } from './use-zoom.ts'

const PartitionLayer = lazy(async () => (await import('./partition-layer.tsx')).PartitionLayer)

export function GraphView({ run }: SessionProps) {
  const t = useMessages()
  const cluster = useCluster(run)
  const { size = 0, selected = null } = cluster ?? {}
  const stage = useRef<HTMLDivElement>(null)
  const compared = useContext(ComparedRunContext)
  const cutting = usePartitionDraft()
  const sideA = cutting?.sideA ?? null
  const arrange = useViewState(run, (viewState) => viewState.arrange)
  const timeout = useDialTimeout(
    cluster && layoutFor(cluster, arrange) === 'age' ? cluster.metric.limit : undefined,
  )
  const { axis, line, value, isHeld } = timeout
  const hasHandle = timeout.slider !== null
  // On a phone the chart is not visible, so its node gets no ring.
  const isPhone = useMedia(PHONE)
  const hasPanel = useViewState(run, showsPanel)
  const ringed = useStore(ringedNodeOf(run.viewState))
  const page = useMemo(
    () => ({
      t,
      compared,
      sideA,
      charted: hasPanel ? ((isPhone ? null : ringed.charted) ?? ringed.explained) : null,
      hasSentences: ringed.hasSentences,
      dial: hasHandle ? { axis, line, value, isHeld } : undefined,
    }),
    [t, compared, sideA, isPhone, hasPanel, ringed, hasHandle, axis, line, value, isHeld],
  )
  const renderer = useRenderer(run, stage, page)
  const pointer = useGraphPointer(run, renderer)
  const zoom = useZoom(stage, renderer, size)

  // A very large cluster gets only one button, for the node that has the tab stop.
  const isDense = size > MAX_LINKED
  const [reached, setReached] = useState<number | null>(null)
  const first = (isDense ? cluster?.focus : cluster?.order[0]) ?? 0
  const stop = reached !== null && reached < size ? reached : first
  const { bringIntoView } = zoom
  const reach = useCallback(
    (node: number): void => {
      setReached(node)
      bringIntoView(node)
    },
    [bringIntoView],
  )
  useEffect(() => {
    if (isDense && selected !== null) reach(selected)
  }, [isDense, selected, reach])
  const isWalking = useRef(false)
  // Position the buttons, and focus one if an arrow key has just moved to its node. While `data-moving` is set,
  // only new buttons are positioned.
  useLayoutEffect(() => {
    const input = renderer.current?.input
    const buttons = stage.current?.querySelectorAll<HTMLElement>('.graph-node') ?? []
    const lags = stage.current?.hasAttribute('data-moving')
    for (const button of buttons) if (input && !(lags && button.style.width)) placeButton(button, input)
    if (isWalking.current)
      stage.current?.querySelector<HTMLElement>(`[data-node="${stop}"]`)?.focus({ preventScroll: true })
    isWalking.current = false
  })
  // After a modal dialog, Orca's cached parent of each node's button is invalid, and it no longer reads those buttons.
  // Changing their keys makes React recreate them.
  const [closedDialogs, setClosedDialogs] = useState(0)
  useEffect(() => {
    const renewButtons = (): void => {
      isWalking.current = Boolean(stage.current?.querySelector('.graph-node:focus'))
      setClosedDialogs((count) => count + 1)
    }
    document.addEventListener('close', renewButtons, true)
    return () => document.removeEventListener('close', renewButtons, true)
  }, [])
  const walk = (event: KeyboardEvent): void => {
    const isPlain = !event.shiftKey && !event.altKey && !event.ctrlKey && !event.metaKey
    if (!isPlain || !event.key.startsWith('Arrow') || event.target instanceof HTMLInputElement) return
    // Consume the key even if there is no other node, or the page's shortcut would step a round.
    event.preventDefault()
    const next = nodeAfterKey(cluster?.order ?? [], stop, event.key)
    if (next === stop) return
    isWalking.current = true
    reach(next)
  }

  // A screen reader must work through every change, so during playback only the focused node's description is updated.
  const [hasFocus, setHasFocus] = useState(false)
  const keepsLabel = (node: number): boolean => run.controls.isAnimating && !(hasFocus && node === stop)
  return (
    <div className="graph-view" data-step-nodes={cluster?.step?.nodes.join(' ')}>
      <div
        className={zoom.isZoomed ? 'graph zoomed' : 'graph'}
        ref={stage}
        // With role="group", a screen reader would capture the arrow keys for reading.
        role="toolbar"
        aria-label={cluster?.label ?? t.graph.label}
        // While a partner is being picked, the arrow keys belong to the graph even after a click.
        data-walked={cluster?.choices?.offered.length ? true : undefined}
        onKeyDown={walk}
        onFocus={() => setHasFocus(true)}
        onBlur={() => setHasFocus(false)}
        {...pointer}
      >
        <div className="graph-room" />
        <canvas className="graph-canvas" />
        <canvas className="graph-canvas" />
        {/* biome-ignore lint/a11y/useSemanticElements: SVG text has no table element. */}
        <svg
          className="graph-text notranslate"
          {...{ translate: 'no' }}
          role="group"
          aria-label={t.lists.label}
          textAnchor="middle"
        />
        {hasHandle && <DialHandle timeout={timeout} renderer={renderer} />}
        {cluster &&
          (isDense ? [stop] : cluster.order).map((node) => (
            <NodeButton
              key={`${node} ${closedDialogs}`}
              node={node}
              name={cluster.name(node)}
              label={keepsLabel(node) ? null : cluster.describe(node)}
              selected={selected === node}
              isTabStop={stop === node}
              reach={reach}
              renderer={renderer}
            />
          ))}
        <GraphTooltip stage={stage} renderer={renderer} />
        {cutting && <PartitionLayer cutting={cutting} renderer={renderer} />}
      </div>
      {useVisible() && <GraphSlot />}
      <GraphTools run={run} cluster={cluster} zoom={zoom} />
    </div>
  )
}

/** Registers an element over the graph, into which a panel can render while this is mounted. */
function GraphSlot() {
  const { graph } = useShell()
  const offer = useCallback(
    (slot: HTMLElement | null) => {
      graph.set({ slot })
      return () => {
        if (graph.get().slot === slot) graph.set({ slot: null })
      }
    },
    [graph],
  )
  return <div className="graph-slot" ref={offer} />
}

/**
 * Returns the node that an arrow key leads to: the next or the previous by name, wrapping around. Moving by direction
 * would stop silently at the picture's edge, and is of no use to someone who cannot see the layout.
 */
export function nodeAfterKey(order: readonly number[], from: number, key: string): number {
  const step = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1
  return order.at((order.indexOf(from) + step) % order.length) ?? from
}
