/** The fault menu of a large cluster, with its target picker. */
import { useId, useState } from 'react'
import { type CrowdState, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import type { Result } from '../../../sim/core/result.ts'
import { scheduleOf } from '../../../sim/core/schedule.ts'
import type { Truth } from '../../../sim/core/truth.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import {
  type FaultChoice,
  type FaultContext,
  faultChoicesFor,
  type InjectionTarget,
} from '../faults/fault-choices.ts'
import {
  defaultFaultDraft,
  type FaultDraft,
  parseFaultDraft,
  rememberFaultDraft,
} from '../faults/fault-draft.ts'
import { FaultForm } from '../faults/fault-form.tsx'
import { FaultList } from '../faults/fault-list.tsx'
import { NodeInput } from './node-input.tsx'
import '../faults/target-picker.css'
import '../faults/fault-dialog.css'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
  close(): void
}

/** The fault menu for a large cluster. It offers every fault except those on single messages. */
export function CrowdFaultMenu({ state, now, close }: Props) {
  const { acting, crowd: words } = useMessages()
  const [context] = useState(() => crowdFaultContext(state, now))
  const [target, setTarget] = useState<InjectionTarget>({ kind: 'node', node: state.close ?? state.member })
  const [selected, setSelected] = useState<FaultChoice | null>(null)
  const inject = (choice: FaultChoice, draft: FaultDraft, tick: number | null): Result<unknown> | null => {
    const done = crowd.inject({ ...parseFaultDraft(choice.fault, draft), kind: choice.fault.kind }, tick)
    if (done?.ok) rememberFaultDraft(choice, draft)
    if (done?.ok !== false) close()
    return done
  }
  if (selected === null)
    return (
      <div className="break-body">
        <CrowdTargetPicker nodes={context.nodes} target={target} choose={setTarget} />
        <FaultList
          choices={faultChoicesFor(target, context)}
          moment={context}
          extras={[]}
          inject={(choice) => inject(choice, defaultFaultDraft(choice, context), null)}
          adjust={setSelected}
        />
      </div>
    )
  return (
    <div className="break-body">
      <FaultForm
        moment={context}
        fault={selected.fault}
        fields={selected.fields}
        first={defaultFaultDraft(selected, context)}
        firstTick={null}
        whenHint={words.whenHint}
        submitLabel={(what) => what}
        perform={async (draft, tick) => inject(selected, draft, tick) ?? { ok: true, value: null }}
      >
        <button type="button" className="quiet" onClick={() => setSelected(null)}>
          <Icon name="back" /> {acting.menu.back}
        </button>
      </FaultForm>
    </div>
  )
}

interface CrowdTargetPickerProps {
  readonly nodes: number
  readonly target: InjectionTarget
  choose(target: InjectionTarget): void
}

const KINDS = ['node', 'link', 'cluster'] as const

/** Picks a fault's target by node number, since there are too many nodes to list. */
function CrowdTargetPicker({ nodes, target, choose }: CrowdTargetPickerProps) {
  const { pick } = useMessages().acting
  const id = useId()
  const { kind } = target
  const node = kind === 'node' ? target.node : 0
  const chooseKind = (next: (typeof KINDS)[number]): void => {
    if (next === 'node') choose({ kind: next, node })
    else if (next === 'link') choose({ kind: next, from: node, to: node === 0 ? 1 : 0 })
    else choose({ kind: next })
  }
  return (
    <div className="target-picker">
      <div className="choices" role="radiogroup" aria-label={pick.label}>
        {KINDS.map((each) => (
          <label key={each}>
            <input type="radio" name={id} checked={kind === each} onChange={() => chooseKind(each)} />
            <span>{pick.kinds[each]}</span>
          </label>
        ))}
      </div>
      {kind === 'node' && (
        <NodeInput
          label={pick.node}
          nodes={nodes}
          value={node}
          choose={(one) => choose({ kind, node: one })}
        />
      )}
      {kind === 'link' && (
        <span className="ends">
          <NodeInput
            label={pick.from}
            nodes={nodes}
            value={target.from}
            choose={(from) => from !== target.to && choose({ ...target, from })}
          />
          <NodeInput
            label={pick.to}
            nodes={nodes}
            value={target.to}
            choose={(to) => to !== target.from && choose({ ...target, to })}
          />
        </span>
      )}
    </div>
  )
}

/** Returns the fault context of a large cluster at the end of the round on screen. */
function crowdFaultContext({ scenario }: CrowdState, { round, up }: RoundSample): FaultContext {
  const { nodes, params, protocol } = scenario
  const tick = round * params.ticksPerRound
  const inForce = scheduleOf(scenario, FAULTS).activeFaults.filter(
    ({ from, until }) => from <= tick && tick < until,
  )
  const truths: Truth[] = Array.from(up, (isUp) => (isUp ? 'up' : 'down'))
  for (const { fault, action } of inForce)
    if (fault.kind === 'freeze' && truths[Number(action.node)] === 'up')
      truths[Number(action.node)] = 'frozen'
  const declaration = DECLARATIONS.find(({ name }) => name === protocol)
  return {
    // No node can join: every list has a fixed slot for each node from the start.
    timeBase: params,
    nodes,
    maxNodes: nodes,
    truths,
    inForce,
    streams: declaration?.streams?.(params) === true,
    removes: declaration?.removes?.(params) === true,
    names: declaration?.names?.(params) === true,
  }
}
