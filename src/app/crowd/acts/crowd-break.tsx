import '../../break/break-dialog.css'
import { useState } from 'react'
import type { Result } from '../../../core/problem.ts'
import { type Column, type CrowdState, crowd } from '../../../run/crowd/crowd.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useWords } from '../../../ui/words.ts'
import { type Choice, choicesFor, type Struck } from '../../break/choices.ts'
import { draftFor, type FaultDraft, fieldsOf, remember } from '../../break/fault-draft.ts'
import { FaultForm } from '../../break/fault-form.tsx'
import { FaultList } from '../../break/fault-list.tsx'
import { CrowdTarget } from './crowd-target.tsx'
import { momentIn } from './moment.ts'

interface Props {
  readonly state: CrowdState
  readonly now: Column
  close(): void
}

/** The fault menu for a large cluster. It offers every fault except those on single messages. */
export function CrowdBreak({ state, now, close }: Props) {
  const { acting, crowd: words } = useWords()
  const [context] = useState(() => momentIn(state, now))
  const [target, setTarget] = useState<Struck>({ kind: 'node', node: state.close ?? state.member })
  const [selected, setSelected] = useState<Choice | null>(null)
  const inject = (choice: Choice, draft: FaultDraft, tick: number | null): Result<unknown> | null => {
    const done = crowd.inject({ ...fieldsOf(choice.fault, draft), kind: choice.fault.kind }, tick)
    if (done?.ok) remember(choice, draft)
    if (done?.ok !== false) close()
    return done
  }
  if (selected === null)
    return (
      <div className="break-body">
        <CrowdTarget nodes={context.nodes} struck={target} choose={setTarget} />
        <FaultList
          choices={choicesFor(target, context)}
          moment={context}
          extras={[]}
          strike={(choice) => inject(choice, draftFor(choice, context), null)}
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
        first={draftFor(selected, context)}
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
