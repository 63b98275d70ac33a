/** The tabs and the menu that select a view. */
import './view-tabs.css'
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { flushSync } from 'react-dom'
import type { Capabilities } from '../../../model/capabilities.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { closeMenu, Menu } from '../../../ui/overlays/menu.tsx'
import { COMPARED_VIEWS, isUnsupported, VIEWS, whyUnsupported } from '../../../views/registry.ts'

interface Props {
  /** Which side of the split view these tabs control. */
  readonly place: 'first' | 'second'
  readonly view: string
  readonly comparing?: boolean
  /** Whether only the selected view has a tab, so that a small graph can use the rest of the row. */
  readonly isFolded?: boolean
  readonly has: Capabilities
  /** Also called for a disabled view, so that the page can say why. */
  choose(view: string): void
  /** Extra menu entries. */
  readonly children?: ReactNode
}

/** These have a tab; the others are in a menu. */
const MAIN_VIEWS = ['graph', 'matrix', 'space-time']

const WAYS: Readonly<Record<string, (now: number, count: number) => number>> = {
  ArrowRight: (now, count) => (now + 1) % count,
  ArrowLeft: (now, count) => (now + count - 1) % count,
  Home: () => 0,
  End: (_, count) => count - 1,
}

/** Returns the DOM id of a view's tab. */
function tabId(place: 'first' | 'second', view: string): string {
  return place === 'first' ? `tab-${view}` : `beside-${view}`
}

/** The tabs that select a view. */
export function ViewTabs({ place, view, comparing, isFolded, has, choose, children }: Props) {
  const names = (comparing ? COMPARED_VIEWS : VIEWS).map(({ name }) => name)
  const tabbed = isFolded ? [] : MAIN_VIEWS
  const { views } = useMessages()
  const id = useId()
  const list = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // On a phone the tabs may overflow, so scroll the selected one into view.
    const box = list.current
    const tab = box?.querySelector<HTMLElement>(`#${tabId(place, view)}`)
    if (!box || !tab) return
    const hidden = tab.offsetLeft + tab.offsetWidth - box.offsetLeft - box.clientWidth
    box.scrollLeft = Math.min(Math.max(box.scrollLeft, hidden), tab.offsetLeft - box.offsetLeft)
  }, [place, view])
  const disabledProps = (name: string) =>
    isUnsupported(name, has) && {
      'aria-disabled': true,
      'aria-controls': undefined,
      title: whyUnsupported(name, has, views),
    }
  const move = (event: KeyboardEvent): void => {
    // A disabled tab takes the focus without being selected.
    const reachable = names.filter((name) => tabbed.includes(name) || !isUnsupported(name, has))
    const focused = reachable.findIndex((name) => tabId(place, name) === (event.target as Element).id)
    const from = isUnsupported(reachable[focused] ?? null, has) ? focused : reachable.indexOf(view)
    const next = reachable[WAYS[event.key]?.(from, reachable.length) ?? -1]
    if (next === undefined) return
    event.preventDefault()
    // A view from the menu has a tab only once it is selected.
    flushSync(() => choose(next))
    list.current?.querySelector<HTMLElement>(`#${tabId(place, next)}`)?.focus()
  }
  return (
    <>
      <div
        className="tabs"
        role="tablist"
        data-over-stage
        aria-label={place === 'first' ? views.label : views.besideLabel}
        ref={list}
        onKeyDown={move}
      >
        {names
          .filter((each) => tabbed.includes(each) || each === view)
          .map((each) => (
            <button
              key={each}
              type="button"
              className="quiet"
              role="tab"
              id={tabId(place, each)}
              aria-selected={each === view}
              aria-controls={`view-${comparing ? 'compare' : each}`}
              popoverTarget={isFolded ? id : undefined}
              tabIndex={each === view ? 0 : -1}
              {...disabledProps(each)}
              onClick={() => choose(each)}
            >
              {views.names[each]}
            </button>
          ))}
      </div>
      <button
        type="button"
        className="quiet more-views"
        data-over-stage
        aria-label={views.moreLabel}
        popoverTarget={id}
      >
        <span>{views.more}</span> <Icon name="down" />
      </button>
      <Menu id={id} placement="bottom-start" className="views-menu" onClick={closeMenu}>
        {names
          .filter((each) => !tabbed.includes(each))
          .map((each) => (
            <button
              key={each}
              type="button"
              className="bare"
              value={each}
              {...disabledProps(each)}
              onClick={() => choose(each)}
            >
              {views.names[each]}
            </button>
          ))}
        {children}
      </Menu>
    </>
  )
}
