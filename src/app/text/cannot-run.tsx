import type { Complaint } from '../../core/complaint.ts'
import { useLaterWords } from '../../ui/words.ts'
import { WithCode } from '../../views/code/with-code.tsx'

/** Explains why a script cannot be tested. */
export function CannotRun({ complaint }: { readonly complaint: Complaint }) {
  const { code, ownText } = useLaterWords()
  return (
    <p role="alert">
      {ownText.cannotRun} <WithCode>{code.complaint(complaint)}</WithCode>
    </p>
  )
}
