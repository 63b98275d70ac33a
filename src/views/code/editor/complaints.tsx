import type { Diagnostic } from '../../../core/complaint.ts'
import { useMessages } from '../../../ui/words.ts'
import { InlineCode } from '../with-code.tsx'

interface DiagnosticListProps {
  readonly complaints: readonly Diagnostic[]
  goTo(complaint: Diagnostic): void
}

/** Lists a script's diagnostics. Clicking one jumps to its line. */
export function DiagnosticList({ complaints, goTo }: DiagnosticListProps) {
  const { code, codeView } = useMessages()
  return (
    <div className="code-complaints" aria-live="polite">
      {complaints.length === 0 && <p>{codeView.canRun}</p>}
      <ul>
        {complaints.map((complaint) => (
          <li key={`${complaint.line} ${complaint.column}`}>
            <button type="button" onClick={() => goTo(complaint)}>
              <InlineCode>{code.complaint(complaint)}</InlineCode>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
