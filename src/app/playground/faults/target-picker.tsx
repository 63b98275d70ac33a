/** Picks a fault's target with form controls, for users without a pointer. */
import { capabilitiesOf } from '../../../model/capabilities.ts'
import './target-picker.css'
import { useId } from 'react'
import { kindName } from '../../../locales/label.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { messagesInFlight } from '../../../model/simulated/messages-in-flight.ts'
import { sendingFunctionOf } from '../../../model/simulated/relay.ts'
import { useLive } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { dueAt } from '../../../sim/trace/queries/in-flight-message.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { type FaultContext, type InjectionTarget, linkPartnerOf, nodeToBreak } from './fault-choices.ts'
import { MAX_LISTED } from './fault-field.tsx'

interface Props extends RunProps {
  readonly context: FaultContext
  readonly target: InjectionTarget
  choose(target: InjectionTarget): void
}

const KINDS = ['node', 'link', 'message', 'cluster'] as const

/** Picks a fault's target without a pointer. */
export function TargetPicker({ run: handle, context, target, choose }: Props) {
  // The in-flight messages change while the run plays.
  const run = useLive(handle)
  const t = useMessages()
  const { pick } = t.acting
  const { kind } = target
  const hasMessages = capabilitiesOf(run).hasTrace
  const messages = kind === 'message' && hasMessages ? messagesInFlight(run) : []
  const timeLeft = (dueTick: number): string | null => {
    const { ticksPerRound, roundMs } = context.timeBase
    const ticks = dueTick - Math.floor(run.shownTick)
    return ticks > 0 ? t.time.duration(ticks / ticksPerRound, roundMs) : null
  }
  const chooseKind = (next: InjectionTarget['kind']): void => {
    const node = nodeToBreak(run)
    const [first] = hasMessages ? messagesInFlight(run) : []
    if (next === 'node') choose({ kind: 'node', node })
    else if (next === 'link') choose({ kind: 'link', from: node, to: linkPartnerOf(node, context) })
    else if (next === 'cluster') choose({ kind: 'cluster' })
    else choose(first ? messageOf(first) : { kind: 'message', from: -1, seq: -1, to: -1 })
  }
  const nodeSelect = (label: string, value: number, change: (node: number) => void, except = -1) =>
    context.nodes > MAX_LISTED ? (
      <NodeNumber label={label} nodes={context.nodes} value={value} except={except} change={change} />
    ) : (
      <label className="select-label">
        {label}
        <select value={value} onChange={(event) => change(Number(event.target.value))}>
          {context.truths.map((truth, node) =>
            node === except ? null : (
              // biome-ignore lint/suspicious/noArrayIndexKey: a node is its index.
              <option key={node} value={node}>
                {truth === 'up' ? nodeName(node) : `${nodeName(node)} · ${pick.truths[truth]}`}
              </option>
            ),
          )}
        </select>
      </label>
    )
  return (
    <div className="target-picker">
      <Choices
        aria-label={pick.label}
        options={KINDS.filter((each) => each !== 'link' || context.nodes > 1)}
        value={kind}
        labelOf={(each) => pick.kinds[each]}
        change={chooseKind}
      />
      {kind === 'node' && nodeSelect(pick.node, target.node, (node) => choose({ kind, node }))}
      {kind === 'link' && (
        <span className="ends">
          {nodeSelect(pick.from, target.from, (from) =>
            choose({ kind, from, to: from === target.to ? target.from : target.to }),
          )}
          {nodeSelect(pick.to, target.to, (to) => choose({ kind, from: target.from, to }), target.from)}
        </span>
      )}
      {kind === 'message' &&
        (messages.length === 0 ? (
          <p className="hint">{hasMessages ? pick.noMessage : t.errors['needs-trace']({})}</p>
        ) : (
          <label className="select-label">
            {pick.message}
            <select
              value={`${target.from} ${target.seq}`}
              onChange={(event) => {
                const found = messages.find(({ from, seq }) => `${from} ${seq}` === event.target.value)
                if (found) choose(messageOf(found))
              }}
            >
              {messages.map((flight) => (
                <option key={`${flight.from} ${flight.seq}`} value={`${flight.from} ${flight.seq}`}>
                  {pick.messageOf(
                    sendingFunctionOf(run, flight) ??
                      kindName(t.messageKinds, run.protocol.messageKinds[flight.kind]),
                    flight.from,
                    flight.to,
                    timeLeft(dueAt(flight, run.shownTick)),
                  )}
                </option>
              ))}
            </select>
          </label>
        ))}
    </div>
  )
}

interface NodeNumberProps {
  readonly label: string
  readonly nodes: number
  readonly value: number
  readonly except: number
  change(node: number): void
}

/** Takes a node by its number. Text that names no node leaves the target as it is. */
function NodeNumber({ label, nodes, value, except, change }: NodeNumberProps) {
  const id = useId()
  return (
    <label htmlFor={id}>
      {label}
      <NumberField
        id={id}
        spec={{ unit: 'member', minimum: 0, maximum: nodes - 1 }}
        value={value}
        change={(node) => node >= 0 && node !== except && change(node)}
      />
    </label>
  )
}

function messageOf({ from, seq, to }: { from: number; seq: number; to: number }): InjectionTarget {
  return { kind: 'message', from, seq, to }
}
