import '../../break/break-dialog.css'
import { useState } from 'react'
import type { Result } from '../../../core/problem.ts'
import { type Column, type CrowdState, crowd } from '../../../run/crowd/crowd.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useLaterWords } from '../../../ui/words.ts'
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

/** All that can be done to the cluster on the page can be done to a crowd, but for what strikes a single message. */
export function CrowdBreak({ state, now, close }: Props) {
  const { acting, crowd: words } = useLaterWords()
  const [moment] = useState(() => momentIn(state, now))
  const [struck, setStruck] = useState<Struck>({ kind: 'node', node: state.close ?? state.member })
  const [chosen, setChosen] = useState<Choice | null>(null)
  const strike = (choice: Choice, draft: FaultDraft, tick: number | null): Result<unknown> | null => {
    const done = crowd.strike({ ...fieldsOf(choice.fault, draft), kind: choice.fault.kind }, tick)
    if (done?.ok) remember(choice, draft)
    if (done?.ok !== false) close()
    return done
  }
  if (chosen === null)
    return (
      <div className="break-body">
        <CrowdTarget nodes={moment.nodes} struck={struck} choose={setStruck} />
        <FaultList
          choices={choicesFor(struck, moment)}
          moment={moment}
          extras={[]}
          strike={(choice) => strike(choice, draftFor(choice, moment), null)}
          adjust={setChosen}
        />
      </div>
    )
  return (
    <div className="break-body">
      <FaultForm
        moment={moment}
        fault={chosen.fault}
        fields={chosen.fields}
        first={draftFor(chosen, moment)}
        firstTick={null}
        whenHint={words.whenHint}
        submitLabel={(what) => what}
        perform={async (draft, tick) => strike(chosen, draft, tick) ?? { ok: true, value: null }}
      >
        <button type="button" className="quiet" onClick={() => setChosen(null)}>
          <Icon name="back" /> {acting.menu.back}
        </button>
      </FaultForm>
    </div>
  )
}
