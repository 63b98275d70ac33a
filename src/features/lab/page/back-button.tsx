import { usePage } from '../../../app/page.ts'
import { useMessages } from '../../../ui/messages.ts'
import { leaveFailingRun } from './failing-run.ts'
import type { ScriptTests } from './use-script-tests.ts'

/** Leads out of a failing run, while one is shown. */
export function BackButton({ tests: { visit } }: { readonly tests: ScriptTests }) {
  const page = usePage()
  const { ownText, lab } = useMessages()
  if (!visit) return null
  return (
    <button type="button" onClick={() => void leaveFailingRun(page)}>
      {visit.home === null ? lab.withoutFaults : ownText.back}
    </button>
  )
}
