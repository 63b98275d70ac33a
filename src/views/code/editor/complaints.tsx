import type { Complaint } from '../../../core/complaint.ts'
import { useWords } from '../../../ui/words.ts'
import { WithCode } from '../with-code.tsx'

interface DiagnosticListProps {
  readonly complaints: readonly Complaint[]
  goTo(complaint: Complaint): void
}

/** Lists a script's diagnostics. Clicking one jumps to its line. */
export function Complaints({ complaints, goTo }: DiagnosticListProps) {
  const { code, codeView } = useWords()
  return (
    <div className="code-complaints" aria-live="polite">
      {complaints.length === 0 && <p>{codeView.canRun}</p>}
      <ul>
        {complaints.map((complaint) => (
          <li key={`${complaint.line} ${complaint.column}`}>
            <button type="button" onClick={() => goTo(complaint)}>
              <WithCode>{code.complaint(complaint)}</WithCode>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
