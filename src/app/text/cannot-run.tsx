import type { Complaint } from '../../core/complaint.ts'
import { useWords } from '../../ui/words.ts'
import { WithCode } from '../../views/code/with-code.tsx'

/** Explains why a script cannot be tested. */
export function CannotRun({ complaint }: { readonly complaint: Complaint }) {
  const { code, ownText } = useWords()
  return (
    <p role="alert">
      {ownText.cannotRun} <WithCode>{code.complaint(complaint)}</WithCode>
    </p>
  )
}
