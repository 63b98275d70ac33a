/** The legend of the views. */
import './legend.css'
import '../../ui/menu.css'
import { useId, useLayoutEffect, useMemo, useRef } from 'react'
import type { Run } from '../../session/session.ts'
import { setLegendItemHidden } from '../../session/view-state.ts'
import { labelWidth } from '../../ui/draw/label-width.ts'
import { patchShapes } from '../../ui/draw/svg-layer.ts'
import { Icon } from '../../ui/icon.tsx'
import { useOpeningMessages } from '../../ui/messages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { legendOf, useSupportedViews } from '../registry.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { type LegendItem, legendItems } from './items.ts'
import { type LegendSymbol, SYMBOL_SIZE } from './symbols.ts'

/** Explains the symbols on screen, and lets the user hide beliefs and message kinds. */
export function Legend({ run }: { readonly run: Run }) {
  const t = useOpeningMessages()
  useRefresh(run)
  const muted = useViewState(run, (viewState) => viewState.muted)
  if (useSupportedViews(run, legendOf) === null) return null
  const entries = legendItems(run, t).map(({ name, sign, text, hides }) => {
    const isShown = !muted.includes(name)
    const toggle = () => setLegendItemHidden(run.viewState, name, isShown)
    return { name, sign, text, ...(hides && { isShown, toggle }) }
  })
  return <LegendRow entries={entries} />
}

interface Entry extends Omit<LegendItem, 'hides'> {
  readonly isShown?: boolean
  toggle?(): void
}

const MAX_IN_ROW = 5
/** The room for a symbol with its gaps, and for the button, at a rem of 16 px. */
const SYMBOL_PX = 36
const BUTTON_PX = 72

/** Returns how many entries fit in one row. */
function countFitting(entries: readonly Entry[], width: number): number {
  const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
  let left = width - BUTTON_PX * scale
  return entries.slice(0, MAX_IN_ROW).filter(({ text }) => {
    left -= SYMBOL_PX * scale + labelWidth(text)
    return left >= 0
  }).length
}

/** The first entries in one row, and the rest behind a button. */
export function LegendRow({ entries }: { readonly entries: readonly Entry[] }) {
  const { legend, views } = useOpeningMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const count = useMemo(() => (width === 0 ? MAX_IN_ROW : countFitting(entries, width)), [entries, width])
  const items = entries.map(({ name, sign, text, isShown, toggle }) => {
    const content = (
      <>
        <SignMark sign={sign} /> <span>{text}</span>
      </>
    )
    return (
      <li key={name} className={name}>
        {toggle ? (
          <button
            type="button"
            className="bare sign-button"
            title={views.filter.title}
            aria-pressed={isShown}
            onClick={toggle}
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

export function SignMark({ sign }: { readonly sign: LegendSymbol }) {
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
