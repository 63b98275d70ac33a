/** The dialog for injecting a fault or editing a scheduled one. */
import './fault-dialog.css'
import { useState } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { RunProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Dialog } from '../../../ui/overlays/dialog.tsx'
import type { MenuRequest } from '../../../views/menu-request.ts'
import { usePage } from '../../page.ts'
import { ActionEditor } from './action-editor.tsx'
import type { InjectionTarget } from './fault-choices.ts'
import { FaultMenu } from './fault-menu.tsx'

/** The dialog's target, or 'anything' to pick one in the dialog. */
type FaultDialogTarget = MenuRequest | 'anything'

/** Shows the faults for a target, next to that target. */
export function FaultDialog({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const breaking = useStore(page.dialogs, ({ faults }) => faults?.target ?? null)
  const pointed = breaking === 'anything' ? null : breaking
  const targetRun = pointed?.run?.simulation ?? run
  // Keep the last heading while the dialog closes.
  const [last, setLast] = useState<FaultDialogTarget>('anything')
  if (breaking !== null && breaking !== last) setLast(breaking)
  return (
    <Dialog
      heading={headingOf(last, t)}
      open={breaking !== null}
      className={last !== 'anything' && last.target.kind === 'action' ? 'break' : 'break menu-sized'}
      at={pointed}
      close={() => page.close('faults')}
    >
      {pointed?.target.kind === 'action' ? (
        <ActionEditor run={targetRun} action={pointed.target.action} />
      ) : (
        <FaultMenu run={targetRun} pointed={(pointed?.target as InjectionTarget | undefined) ?? null} />
      )}
    </Dialog>
  )
}

function headingOf(
  breaking: FaultDialogTarget,
  { breaking: { anything }, acting: { headings } }: Messages,
): string {
  if (breaking === 'anything') return anything
  const { target } = breaking
  switch (target.kind) {
    case 'node':
      return nodeName(target.node)
    case 'link':
      return headings.link(target.from, target.to)
    case 'message':
      return headings.message(target.from, target.to)
    case 'cluster':
      return headings.cluster
    case 'action':
      return headings.scheduled
  }
}
