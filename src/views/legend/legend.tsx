/** The legend of the views. */

import { useLive } from '../../model/use-run.ts'
import { WholeWords } from '../../ui/whole-words.tsx'
import { useKeyLines } from '../graph/use-key-lines.ts'
import { legendOf, supportedViews } from '../registry.ts'
import './legend.css'
import { memo, useId, useLayoutEffect, useRef, useState } from 'react'
import { lastValue } from '../../model/last-value.ts'
import type { RunProps, SessionHandle, SessionProps } from '../../session/session.ts'
import { setLegendItemHidden } from '../../session/view-state.ts'
import { patchShapes } from '../../ui/draw/svg-layer.ts'
import { fontScale, labelWidth } from '../../ui/draw/text-width.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useWidth } from '../../ui/hooks/use-width.ts'
import { Icon } from '../../ui/icon.tsx'
import { MAX_HEIGHT_XL } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { Menu } from '../../ui/overlays/menu.tsx'
import { marksOf } from '../graph/marks.ts'
import type { Mark } from '../matrix/legend-items.ts'
import type { LegendItem } from './item.ts'
import { legendItems } from './items.ts'
import { type LegendSymbol, SYMBOL_SIZE } from './symbols.ts'

/** Explains the symbols on screen, and lets the user hide beliefs and message kinds. */
export function Legend({ run: handle }: RunProps) {
  const run = useLive(handle)
  const marks = useStore(marksOf(run))
  const [seenInMatrix] = useState(() => new Set<Mark>())
  const items = legendItems(run, useMessages(), legendOf(supportedViews(run)), seenInMatrix)
  const [cached] = useState(lastValue<readonly LegendItem[]>)
  // Playback rarely changes an item. The symbols are functions, so the key has the state that they come from.
  const entries = cached(
    [JSON.stringify(items), useStore(run.store), useStore(run.viewState), marks],
    () => items,
  )
  return entries.length > 0 && <LegendRow run={run} entries={entries} />
}

const MAX_IN_ROW = 5
/** The room for a symbol with its gaps, and for the button, at a rem of 16 px. */
const SYMBOL_PX = 36
const BUTTON_PX = 72

/** Returns the entries that fit in one row. One that is too long leaves its room to the next. */
function fittingEntries(entries: readonly LegendItem[], width: number): LegendItem[] {
  const scale = fontScale()
  let left = width - BUTTON_PX * scale
  return entries.slice(0, MAX_IN_ROW).filter(({ text }) => {
    const needed = SYMBOL_PX * scale + labelWidth(text)
    if (needed > left) return false
    left -= needed
    return true
  })
}

/** Says how to read the graph. It is empty while the graph is not shown. */
function useGraphKey(run: SessionHandle): string {
  const lines = useKeyLines(run)
  return legendOf(supportedViews(run)) === 'all' ? lines.join(' ') : ''
}

interface RowProps extends SessionProps {
  readonly entries: readonly LegendItem[]
}

/** The first entries in one row, in a tall window under the graph's key. The rest is behind a button. */
export function LegendRow({ run, entries }: RowProps) {
  return <Row run={run} entries={entries} graphKey={useGraphKey(run)} />
}

const Row = memo(function Row({ run, entries, graphKey: key }: RowProps & { readonly graphKey: string }) {
  const { legend, views } = useMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const present = entries.filter(({ isInMenu }) => !isInMenu)
  const isKeyShown = !useMedia(MAX_HEIGHT_XL) && key !== '' && labelWidth(key) < width
  const isKeyInMenu = key !== '' && !isKeyShown
  const inRow = width === 0 ? present.slice(0, MAX_IN_ROW) : fittingEntries(present, width)
  const count = inRow.length
  const menuLabel = count === 0 ? legend.label : legend.more
  const items = [...new Set([...inRow, ...entries])].map(({ name, sign, text, hides }) => {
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
      {isKeyShown && (
        <p className="graph-key">
          <WholeWords>{key}</WholeWords>
        </p>
      )}
      {count > 0 && <ul aria-label={legend.label}>{items.slice(0, count)}</ul>}
      {(items.length > count || isKeyInMenu) && (
        <>
          <button type="button" className="quiet legend-more" aria-label={menuLabel} popoverTarget={id}>
            {count === 0 && <Icon name="list" />}
            <span>{count === 0 ? legend.label : views.more}</span>
            {count > 0 && <Icon name="up" />}
          </button>
          <Menu as="ul" id={id} placement="top-end" aria-label={menuLabel}>
            {isKeyInMenu && (
              <li className="graph-key">
                <p>
                  <WholeWords>{key}</WholeWords>
                </p>
              </li>
            )}
            {items.slice(count)}
          </Menu>
        </>
      )}
    </div>
  )
})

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
