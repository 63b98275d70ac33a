/** Lays out the two runs of a comparison and links their views. */
import { type ReactNode, useMemo, useState } from 'react'
import type { Run } from '../../session/session.ts'
import { hasSent } from '../../sim/trace/queries/shared-messages.ts'
import { useMessages } from '../../ui/messages.ts'
import { useMedia, WIDE } from '../../ui/use-media.ts'
import { countDifferingBeliefs } from '../belief-diff.ts'
import { type ComparedRun, ComparedRunContext } from '../compared-run.ts'
import { OpenMenuContext, useOpenMenu } from '../context-menu.ts'
import { createLinkedViews, type LinkedView, LinkedViewContext } from '../linked-views.ts'
import type { View } from '../registry.ts'
import { useRefresh } from '../use-refresh.ts'
import { areInSync, haveSameTimeBase } from './divergence.ts'

interface Props {
  readonly run: Run
  readonly twin: Run
  readonly view: View
  /** Describes how the comparison run differs. */
  readonly heading: string
}

/** Shows both runs side by side or, on narrow screens, stacked with a slider. */
export function SideBySide({ run, twin, view, heading }: Props) {
  const { compare } = useMessages()
  const wide = useMedia(WIDE)
  const [share, setShare] = useState(50)
  const [here, there] = useMemo(() => createLinkedViews(run), [run])
  const openMenu = useOpenMenu()
  // Actions chosen in the comparison run's view apply to the comparison run.
  const openTwinMenu = useMemo(
    () => (pointed: Parameters<typeof openMenu>[0]) => openMenu({ ...pointed, run: twin }),
    [openMenu, twin],
  )
  const cut = wide ? undefined : { clipPath: `inset(0 0 0 ${share}%)` }
  return (
    <div className={wide ? 'compare-pair' : 'compare-pair layered'}>
      <Side heading={compare.here} view={view}>
        <Compared view={view} run={run} other={twin} common={here} />
      </Side>
      <OpenMenuContext value={openTwinMenu}>
        <Side heading={heading} view={view} style={cut}>
          <Compared view={view} run={twin} other={run} common={there} />
        </Side>
      </OpenMenuContext>
      {!wide && (
        <input
          type="range"
          min={0}
          max={100}
          value={share}
          aria-label={compare.slider}
          onChange={(event) => setShare(Number(event.target.value))}
        />
      )}
    </div>
  )
}

interface ComparedProps {
  readonly view: View
  readonly run: Run
  readonly other: Run
  readonly common: LinkedView
}

/** One side's view, with badges where the other run differs. */
function Compared({ view: { Component }, run, other, common }: ComparedProps) {
  // The other run may reach the cursor later.
  useRefresh(other)
  const { compare } = useMessages()
  const beside = useMemo(() => createComparedRun(run, other, compare.sign), [run, other, compare])
  return (
    <ComparedRunContext value={beside}>
      <LinkedViewContext value={common}>
        <Component run={run} />
      </LinkedViewContext>
    </ComparedRunContext>
  )
}

interface SideProps {
  readonly view: View
  readonly heading: string
  readonly style?: { readonly clipPath: string } | undefined
  readonly children: ReactNode
}

/** One half of the comparison. */
export function Side({ heading, view, style, children }: SideProps) {
  return (
    <section aria-label={heading}>
      <h2>{heading}</h2>
      <div className={view.scrolls ? 'compare-picture grows' : 'compare-picture'} style={style}>
        {children}
      </div>
    </section>
  )
}

/** Describes `other` relative to `run`. `formatBadge` formats the number of differing beliefs. */
function createComparedRun(run: Run, other: Run, formatBadge: (count: number) => string): ComparedRun {
  return {
    run: other,
    badgeOf(node) {
      const count = areInSync(run, other) ? countDifferingBeliefs(run.frame, other.frame, node) : 0
      return count === 0 ? null : formatBadge(count)
    },
    lacks(message) {
      const { trace } = other
      const isKnown =
        haveSameTimeBase(run, other) && trace.holds(Math.floor(message.sentTick / trace.ticksPerRound))
      return isKnown && !hasSent(trace, message)
    },
  }
}
