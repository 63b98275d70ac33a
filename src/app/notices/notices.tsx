import './notices.css'
import { useState } from 'react'
import { unpackComplaint } from '../../core/complaint.ts'
import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useWords } from '../../ui/words.ts'
import { useRun } from '../../views/use-run.ts'
import { OwnText } from './own-text.tsx'

const ErrorNotice = later(async () => (await import('./problem-notice.tsx')).ProblemNotice)

interface Props {
  readonly run: Run
}

/** Shows urgent notices: a rejected input, an unexpected worker crash, or a failed cluster. */
export function Notices({ run }: Props) {
  const words = useWords()
  const problem = useRun(run, (state) => state.problem)
  const failed = useRun(run, (state) => state.status === 'failed')
  const crashes = useRun(run, (state) => state.crashes)
  const [read, setRead] = useState<typeof crashes>([])
  const crash = read === crashes ? undefined : crashes.at(-1)
  const diagnostic = crash && unpackComplaint(crash.message)
  return (
    <div className="notices-stack">
      <OwnText run={run} />
      {failed && <Notice text={words.news.failed} label={words.later.again} act={() => location.reload()} />}
      {crash && (
        <Notice
          text={
            diagnostic
              ? words.codeView.endedBy(crash.nodes[0] ?? 0, words.code.complaint(diagnostic))
              : words.acting.crashNotice(crash.nodes, crash.message)
          }
          label={words.dismiss}
          act={() => setRead(crashes)}
        />
      )}
      {problem && <ErrorNotice problem={problem} dismiss={() => run.dismiss()} />}
    </div>
  )
}
