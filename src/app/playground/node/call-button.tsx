/** The button that starts picking a node's next partner on the graph, or takes the choice back. */
import { type MouseEvent, useEffect, useRef } from 'react'
import { pendingCalls, possiblePartners } from '../../../model/traced/chosen-calls.ts'
import { type NodeProps, useLive, usePlayer } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { showView } from '../../../session/view-state.ts'
import { allowsOnlyCalls, checkCallable } from '../../../sim/core/actions/chosen-calls.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { useMessages } from '../../../ui/messages.ts'

export function CallButton({ run, node }: NodeProps) {
  const { frame, protocol, schedule } = run
  const isOffered = checkCallable(protocol, schedule.scenario).ok && isRunning(frame, node)
  return isOffered && <OfferedCall key={node} run={run} node={node} />
}

function OfferedCall({ run, node }: NodeProps) {
  const t = useMessages().steps.calls
  const { player, viewState } = run
  const isPicking = usePlayer(run, ({ caller }) => caller === node)
  const pending = pendingCalls(run).find((call) => call.node === node)
  const button = useRef<HTMLButtonElement>(null)

  // Picking ends with Escape, when the run moves on, and when the button goes.
  useEffect(() => {
    if (!isPicking) return
    const { cursorTick } = player.store.get()
    const unwatch = player.store.watch(() => {
      const now = player.store.get()
      if (now.playing || now.cursorTick !== cursorTick) player.setCaller(null)
    })
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || document.querySelector('dialog[open]')) return
      event.preventDefault()
      event.stopPropagation()
      player.setCaller(null)
      button.current?.focus()
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => {
      unwatch()
      window.removeEventListener('keydown', onKeyDown, { capture: true })
      player.setCaller(null)
    }
  }, [isPicking, player])

  const startPicking = (): void => {
    player.pause()
    if (viewState.get().beside !== 'graph') showView(viewState, 'graph')
    player.setCaller(node)
    const [first] = possiblePartners(run, node)
    // Wait for the graph to be shown. Its arrow keys and Enter then pick the partner.
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>(`.graph-node[data-node="${first}"]`)?.focus(),
    )
  }
  const press = ({ detail }: MouseEvent): void => {
    // The second click of a double click would undo the first.
    if (detail > 1) return
    if (isPicking) player.setCaller(null)
    else if (pending) void run.revise([{ old: pending.action, next: null }])
    else startPicking()
  }
  const cancels = isPicking || pending !== undefined
  return (
    <button
      ref={button}
      type="button"
      className="call"
      title={cancels ? undefined : t.about(node)}
      onClick={press}
    >
      {cancels ? t.cancel : t.button}
    </button>
  )
}

/** Offered while a partner is being picked or has been. It stays set for later calls, so that a path takes no more clicks. */
export function OnlyMyCalls({ run: handle }: RunProps) {
  const run = useLive(handle)
  const { only: text } = useMessages().faultFields
  const isPicking = usePlayer(run, ({ caller }) => caller !== null)
  const isWanted = usePlayer(run, ({ onlyMyCalls }) => onlyMyCalls)
  const pending = pendingCalls(run).map(({ action }) => action)
  if (!allowsOnlyCalls(run.protocol, run.schedule.scenario.params) || (!isPicking && pending.length === 0))
    return null
  const change = (only: boolean): void => {
    run.player.setOnlyMyCalls(only)
    if (pending.length > 0) void run.revise(pending.map((old) => ({ old, next: { ...old, only } })))
  }
  return (
    <label className="only-my-calls" title={text?.hint}>
      <input
        type="checkbox"
        checked={pending.length > 0 ? pending.some(({ only }) => only) : isWanted}
        onChange={({ target }) => change(target.checked)}
      />
      {text?.label}
    </label>
  )
}
