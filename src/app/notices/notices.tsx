/** The notices above the views: errors, worker crashes and custom scripts. */

import { useState } from 'react'
import { useRun, useViewState } from '../../model/use-run.ts'
import type { SessionProps } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import { unpackDiagnostic } from '../../sim/core/diagnostic.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/notice.tsx'
import { useStore } from '../../ui/use-store.ts'
import { ErrorNotice, FailureNotice, MemoryNotice, StormNotice } from './error-notice.tsx'
import './notices.css'

/** Shows urgent notices: a rejected input, an unexpected worker crash, or a failed cluster. */
export function Notices({ run }: SessionProps) {
  const t = useMessages()
  const { error, status, failure, question, crashes } = useStore(run.store)
  const [read, setRead] = useState<typeof crashes>([])
  const crash = read === crashes ? undefined : crashes.at(-1)
  const diagnostic = crash && unpackDiagnostic(crash.message)
  const isStorm = error?.code === 'message-storm'
  return (
    <div className="notices-stack">
      <CustomScriptNotice run={run} isHidden={isStorm} />
      {question && <MemoryNotice question={question} />}
      {failure && run.simulation && <FailureNotice run={run.simulation} failure={failure} />}
      {status === 'failed' && !failure && (
        <Notice text={t.news.failed} label={t.later.again} act={() => location.reload()} />
      )}
      {crash && (
        <Notice
          text={
            diagnostic
              ? t.codeView.crashedBecause(crash.nodes[0] ?? 0, t.code.diagnostic(diagnostic))
              : t.acting.crashNotice(crash.nodes, crash.message)
          }
          label={t.dismiss}
          act={() => setRead(crashes)}
        />
      )}
      {isStorm && <StormNotice run={run} storm={error} />}
      {error && !isStorm && <ErrorNotice error={error} dismiss={() => run.dismiss()} />}
    </div>
  )
}

/** Points out that the run uses a custom script, until the user has viewed it. */
function CustomScriptNotice({ run, isHidden }: SessionProps & { readonly isHidden: boolean }) {
  const { codeView } = useMessages()
  const text = useRun(run, ({ scenario, replay }) => (replay ? undefined : scenario.code?.text))
  const isShown = useViewState(run, ({ view, beside }) => view === 'code' || beside === 'code')
  const [seen, setSeen] = useState<string | undefined>()
  if (isShown && seen !== text) setSeen(text)
  if (text === undefined || isHidden || isShown || seen === text) return null
  return (
    <Notice
      text={codeView.customScriptNotice}
      label={codeView.showScript}
      act={() => showView(run.viewState, 'code')}
    />
  )
}
