/** The bar that confirms a partition drawn on the graph. */
import './partition-bar.css'
import { useCallback, useLayoutEffect } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { formatMembers } from '../../../sim/core/members/member-set.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'

/** A larger side is shown as a count. */
const MAX_NAMED = 6

/** Lists the two sides of the drawn partition and asks for confirmation. */
export function PartitionBar({ run }: RunProps) {
  const t = useMessages()
  const { cutting } = t.acting
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const { graph } = usePage()
  const sideA = useStore(graph, ({ partition }) => partition?.sideA ?? null)
  const close = useCallback(() => graph.set({ partition: null }), [graph])
  // A layout effect, so that Escape works as soon as the bar is visible.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || document.querySelector('dialog[open]')) return
      event.preventDefault()
      event.stopPropagation()
      close()
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true })
  }, [close])
  const all = Array.from({ length: nodes }, (_, node) => node)
  const sides = [all.filter((node) => sideA?.has(node)), all.filter((node) => !sideA?.has(node))] as const
  const isDivided = sides.every((side) => side.length > 0)
  const listed = (side: readonly number[]): string =>
    side.length <= MAX_NAMED ? t.format.list(side.map(nodeName)) : t.nodes(side.length)
  const hint = sideA === null ? cutting.draw : cutting.nobody
  const partition = (): void => {
    close()
    void run.inject({ kind: 'partition', members: formatMembers(sides[0]) })
  }
  return (
    <section className="cut-bar" aria-label={cutting.label}>
      <p aria-live="polite" aria-atomic="true">
        {isDivided ? (
          <>
            <b className="side a">{t.acting.form.sideA}</b> {listed(sides[0])}
            <b className="side b">{t.acting.form.sideB}</b> {listed(sides[1])}
          </>
        ) : (
          hint
        )}
      </p>
      <button type="button" className="prime" disabled={!isDivided} onClick={partition}>
        {cutting.partition}
      </button>
      {sideA !== null && (
        <button type="button" onClick={() => graph.set({ partition: { sideA: null } })}>
          {cutting.again}
        </button>
      )}
      <button type="button" className="quiet" onClick={close}>
        {cutting.cancel}
      </button>
    </section>
  )
}
