/** The legend of the views. */
import './legend.css'
import '../../ui/menu.css'
import { useId, useLayoutEffect, useRef } from 'react'
import { useCluster } from '../../model/read.ts'
import type { RunProps, SessionProps } from '../../session/session.ts'
import { setLegendItemHidden } from '../../session/view-state.ts'
import { patchShapes } from '../../ui/draw/svg-layer.ts'
import { labelWidth } from '../../ui/draw/text-width.ts'
import { Icon } from '../../ui/icon.tsx'
import { useOpeningMessages } from '../../ui/messages.ts'
import { useStore } from '../../ui/use-store.ts'
import { useWidth } from '../../ui/use-width.ts'
import { marksOf } from '../graph/marks.ts'
import type { LegendItem } from './item.ts'
import { legendItems } from './items.ts'
import { type LegendSymbol, SYMBOL_SIZE } from './symbols.ts'

/** Explains the symbols on screen, and lets the user hide beliefs and message kinds. */
export function Legend({ run }: RunProps) {
  useCluster(run)
  useStore(marksOf(run))
  const entries = legendItems(run, useOpeningMessages())
  return entries.length > 0 && <LegendRow run={run} entries={entries} />
}

const MAX_IN_ROW = 5
/** The room for a symbol with its gaps, and for the button, at a rem of 16 px. */
const SYMBOL_PX = 36
const BUTTON_PX = 72

/** Returns how many entries fit in one row. */
function countFitting(entries: readonly LegendItem[], width: number): number {
  const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
  let left = width - BUTTON_PX * scale
  return entries.slice(0, MAX_IN_ROW).filter(({ text }) => {
    left -= SYMBOL_PX * scale + labelWidth(text)
    return left >= 0
  }).length
}

/** The first entries in one row, and the rest behind a button. */
export function LegendRow({ run, entries }: SessionProps & { readonly entries: readonly LegendItem[] }) {
  const { legend, views } = useOpeningMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const present = entries.filter(({ isAbsent }) => !isAbsent)
  const count = width === 0 ? Math.min(MAX_IN_ROW, present.length) : countFitting(present, width)
  const items = entries.map(({ name, sign, text, hides }) => {
    const isShown = !run.viewState.get().muted.includes(name)
    const content = (
      <>
        <SignMark sign={sign} /> <span>{text}</span>
      </>
    )
    return (
      <li key={name} className={name}>
        {hides ? (
          <button
            type="button"
            className="bare sign-button"
            title={views.filter.title}
            aria-pressed={isShown}
            onClick={() => setLegendItemHidden(run.viewState, name, isShown)}
          >
            <span className="unseen">{views.filter.show}</span> {content}
          </button>
        ) : (
          content
        )}
      </li>
    )
  })
  return (
    <div className="legend" ref={ref}>
      <ul aria-label={legend.label}>{items.slice(0, count)}</ul>
      {items.length > count && (
        <>
          <button type="button" className="quiet legend-more" aria-label={legend.more} popoverTarget={id}>
            {views.more} <Icon name="up" />
          </button>
          <ul id={id} popover="auto" className="menu" aria-label={legend.more}>
            {items.slice(count)}
          </ul>
        </>
      )}
    </div>
  )
}

function SignMark({ sign }: { readonly sign: LegendSymbol }) {
  const svg = useRef<SVGSVGElement>(null)
  useLayoutEffect(() => {
    if (svg.current) patchShapes(svg.current, sign({ x: SYMBOL_SIZE / 2, y: SYMBOL_SIZE / 2 }, 1))
  }, [sign])
  return (
    <svg
      className="sign"
      ref={svg}
      viewBox={`0 0 ${SYMBOL_SIZE} ${SYMBOL_SIZE}`}
      textAnchor="middle"
      aria-hidden="true"
    />
  )
}
