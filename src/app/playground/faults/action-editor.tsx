/** The fault dialog's page for an action that is already scheduled. */
import { useState } from 'react'
import { compareWith } from '../../../model/race/start-comparison.ts'
import { peek, type RunProps } from '../../../session/session.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { faultContextOf } from './fault-choices.ts'
import { faultDraftOf, parseFaultDraft } from './fault-draft.ts'
import { FaultForm } from './fault-form.tsx'

/** Edits or removes a scheduled action. */
export function ActionEditor({ run, action }: RunProps & { readonly action: Action }) {
  const page = usePage()
  const { acting, compare } = useMessages()
  const [context] = useState(() => faultContextOf(peek(run)))
  const fault = FAULTS.find(({ kind }) => kind === action.kind)
  if (fault === undefined) return null
  const indexNow = (): number => run.store.get().scenario.actions.indexOf(action)
  return (
    <FaultForm
      context={context}
      fault={fault}
      fields={fault.fields}
      first={faultDraftOf(fault, action)}
      firstTick={action.at}
      submitLabel={acting.menu.change}
      perform={async (draft, tick) => {
        const next = { ...parseFaultDraft(fault, draft), at: tick ?? action.at, kind: action.kind }
        const done = await run.edit(indexNow(), next)
        run.dismiss()
        if (done.ok) page.close('faults')
        return done
      }}
    >
      <button
        type="button"
        onClick={() => {
          page.close('faults')
          void run.edit(indexNow(), null)
        }}
      >
        <Icon name="trash" /> {acting.menu.remove}
      </button>
      <button
        type="button"
        onClick={() => {
          page.close('faults')
          void compareWith(run, { without: [action] })
        }}
      >
        {compare.withoutThis}
      </button>
    </FaultForm>
  )
}
