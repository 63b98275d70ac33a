import type { Diagnostic } from '../../core/complaint.ts'
import { useMessages } from '../../ui/words.ts'
import { InlineCode } from '../../views/code/with-code.tsx'

/** Explains why a script cannot be tested. */
export function CannotRun({ complaint }: { readonly complaint: Diagnostic }) {
  const { code, ownText } = useMessages()
  return (
    <p role="alert">
      {ownText.cannotRun} <InlineCode>{code.complaint(complaint)}</InlineCode>
    </p>
  )
}
