import '../../break/break-dialog.css'
import { useState } from 'react'
import type { Result } from '../../../core/problem.ts'
import { type CrowdState, crowd, type RoundSample } from '../../../run/crowd/crowd.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/words.ts'
import { type FaultChoice, faultChoicesFor, type InjectionTarget } from '../../break/choices.ts'
import {
  defaultFaultDraft,
  type FaultDraft,
  parseFaultDraft,
  rememberFaultDraft,
} from '../../break/fault-draft.ts'
import { FaultForm } from '../../break/fault-form.tsx'
import { FaultList } from '../../break/fault-list.tsx'
import { CrowdTargetPicker } from './crowd-target.tsx'
import { crowdFaultContext } from './moment.ts'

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
        <CrowdTargetPicker nodes={context.nodes} struck={target} choose={setTarget} />
        <FaultList
          choices={faultChoicesFor(target, context)}
          moment={context}
          extras={[]}
          strike={(choice) => inject(choice, defaultFaultDraft(choice, context), null)}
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
