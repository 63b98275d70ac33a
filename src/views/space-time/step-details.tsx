/** The diagram's steps as text: the caption of the selected step, and the table alternative. */

import type { RefObject } from 'react'
import type { Messages } from '../../locales/index.ts'
import { kindName as nameOfKind } from '../../locales/label.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { UNKNOWN } from '../../sim/core/belief.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import { type NodeStep, type Posted, sendingOf, stepOf } from '../../sim/trace/queries/lanes.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { exitReasonKey, runTimeBase } from '../actual-state.ts'
import { beliefName } from '../beliefs.ts'
import { capabilitiesOf } from '../cluster/capabilities.ts'
import { furthestTickShown } from '../events/seen-events.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { diagramContent } from './content.ts'
import { BELIEF_SYMBOLS } from './marks.ts'
import type { SpaceTimeRenderer } from './renderer.ts'
import type { DiagramControls } from './use-controls.ts'
import '../../ui/table.css'

interface Props {
  readonly run: Run
  readonly stepChoices: DiagramControls
  readonly picture: RefObject<SpaceTimeRenderer | null>
}

/** Describes the selected step, or shows the legend if none is selected. */
export function StepCaption({ run, stepChoices, picture }: Props) {
  useRefresh(run)
  const t = useMessages()
  const { spaceTime } = t
  const { selectedStep } = stepChoices.options
  const step = selectedStep && stepOf(run.trace, selectedStep)
  const cone = step && picture.current?.cone(stepChoices.options)
  return (
    <div className="space-time-caption" aria-live="polite">
      {step ? (
        <>
          <p>
            <strong>{stepTime(run, step, t)}</strong> {describeStep(run, step, t)}.{' '}
            {cone && <span className="note">{spaceTime.cone(cone.past.size, cone.future.size)}</span>}
          </p>
          <button type="button" className="quiet" onClick={() => void run.player.seek(step.tick + 1)}>
            {spaceTime.goTo}
          </button>
          <RoundButton icon="close" label={spaceTime.clear} onClick={() => stepChoices.select(null)} />
        </>
      ) : (
        <SymbolLegend run={run} />
      )}
    </div>
  )
}

function SymbolLegend({ run }: { readonly run: Run }) {
  const t = useMessages()
  const { legend } = t.spaceTime
  const { params } = run.store.get().scenario
  const beliefs = run.protocol.beliefs.filter((belief) => belief !== UNKNOWN)
  const symbols = [
    ['▲', legend.update],
    ['△', legend.old],
    ...(run.protocol.streams?.(params) ? ([['═', t.legend.stream]] as const) : []),
    ['✕', legend.lost],
    ['K', t.ends.killed],
    ['C', t.ends.crashed],
    ['X', t.ends.left],
    ...(run.protocol.names?.(params) ? ([['Q', t.ends.quit]] as const) : []),
    ['U', legend.up],
    ['F', legend.frozen],
    ...beliefs.map((belief) => [BELIEF_SYMBOLS[belief]?.letter ?? '', t.beliefs[beliefName(belief)]]),
    ...(beliefs.length > 0
      ? ([
          ['!', legend.wrong],
          ['×2', legend.several],
        ] as const)
      : []),
  ] as const
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <ul className="space-time-signs" tabIndex={0}>
      {symbols.map(([symbol, text]) => (
        <li key={text}>
          <b aria-hidden="true">{symbol}</b> {text}
        </li>
      ))}
    </ul>
  )
}

/** Only the latest rows are shown. */
const MAX_ROWS = 120

/** The diagram's table alternative: the visible steps of the selected node, or of all nodes, oldest first. */
export function StepTable({ run, stepChoices, picture }: Props) {
  useRefresh(run)
  const t = useMessages()
  const { table } = t.spaceTime
  const selected = useViewState(run, (viewState) => viewState.selected)
  const pane = picture.current?.pane(stepChoices.options)
  if (!pane) return null
  const { trace, events } = run
  const toTick = Math.min(pane.fromTick + pane.spanTicks, furthestTickShown(run))
  const { steps } = diagramContent({ trace, events, fromTick: pane.fromTick, toTick, flightRounds: 0 })
  const all = steps.filter(({ step }) => step.tick < toTick && (selected === null || step.node === selected))
  const rows = all.slice(-MAX_ROWS)
  const { selectedStep } = stepChoices.options
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <div className="space-time-table" tabIndex={0}>
      <table className="twin">
        <caption>
          {table.caption(selected === null ? null : nodeName(selected), rows.length, all.length)}
        </caption>
        <thead>
          <tr>
            <th scope="col">{table.time}</th>
            <th scope="col">{table.what}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ round, order, step }) => (
            <tr
              key={`${round} ${order}`}
              aria-selected={selectedStep?.round === round && selectedStep.order === order}
            >
              <th scope="row">
                <button type="button" className="quiet" onClick={() => stepChoices.select({ round, order })}>
                  {stepTime(run, step, t)}
                </button>
              </th>
              <td>{describeStep(run, step, t)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

/** Further belief changes or receivers are only counted. */
const MAX_NAMED = 4

/** Formats a step's round and time. */
function stepTime(run: Run, { tick }: Pick<NodeStep, 'tick'>, t: Messages): string {
  const timeBase = runTimeBase(run)
  return t.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))
}

/** Describes what a step did, without a final full stop. */
function describeStep(run: Run, step: NodeStep, t: Messages): string {
  const { spaceTime } = t
  const judged = step.judged.map(({ subject, to }) => t.views.believes[beliefName(to)](step.node, subject))
  const learned = capabilitiesOf(run).hasMemberLists ? spaceTime.learns(step.learned) : t.tables.updates
  const parts = [
    describeTrigger(run, step, t),
    step.learned > 0 ? learned : null,
    ...truncateList(judged, spaceTime.more),
    ...describeSends(run, step.sent, t),
  ]
  return spaceTime.joined(parts.filter((part) => part !== null))
}

function describeTrigger(run: Run, step: NodeStep, t: Messages): string {
  const name = nodeName(step.node)
  const { spaceTime } = t
  switch (step.kind) {
    case 'up': {
      const hasRun = run.events.some(
        (one) => one.kind === 'down' && one.node === step.node && one.tick <= step.tick,
      )
      return hasRun ? spaceTime.startsAgain(name) : spaceTime.starts(name)
    }
    case 'down':
      return t.happened[exitReasonKey(step.reason)](step.node)
    case 'wake':
      return spaceTime.wakes(name)
    case 'deliver': {
      const round = roundOf(step.tick, runTimeBase(run))
      const sending = sendingOf(run.trace, round, step)
      if (!sending) return spaceTime.readsUnknown(name, nodeName(step.from))
      const kind = kindName(run, sending.posted, t)
      return spaceTime.reads(name, kind, nodeName(step.from), stepTime(run, sending, t))
    }
  }
}

function describeSends(run: Run, sent: readonly Posted[], t: Messages): string[] {
  const byKind = new Map<string, string[]>()
  for (const posted of sent) {
    const kind = kindName(run, posted, t)
    byKind.set(kind, [...(byKind.get(kind) ?? []), nodeName(posted.to)])
  }
  return [...byKind].map(([kind, receivers]) =>
    t.spaceTime.sends(kind, t.format.list(truncateList(receivers, t.spaceTime.more))),
  )
}

function kindName(run: Run, { kind }: Posted, { messageKinds }: Messages): string {
  return nameOfKind(messageKinds, run.protocol.messageKinds[kind])
}

function truncateList(all: readonly string[], more: (count: number) => string): string[] {
  return all.length <= MAX_NAMED + 1 ? [...all] : [...all.slice(0, MAX_NAMED), more(all.length - MAX_NAMED)]
}
