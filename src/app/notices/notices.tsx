/** The notices above the views: errors, worker crashes and custom scripts. */

import { useState } from 'react'
import { useRun, useViewState } from '../../model/use-run.ts'
import { runsOriginalRule } from '../../session/script/original-rule.ts'
import type { RunProps, SessionProps } from '../../session/session.ts'
import { showView } from '../../session/view-state.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'
import { debugCrash, useScriptCrash } from '../../views/code/use-script-crash.ts'
import { usePage } from '../page.ts'
import { ErrorNotice, FailureNotice, MemoryNotice, StormNotice } from './error-notice.tsx'
import './notices.css'

/** Shows urgent notices: a rejected input, an unexpected worker crash, or a failed cluster. */
export function Notices({ run }: SessionProps) {
  const t = useMessages()
  const { error, status, failure, question, crashes } = useStore(run.store)
  const crash = crashes.findLast(({ recurs }) => !recurs)
  const isStorm = error?.code === 'message-storm'
  return (
    <>
      {isStorm && (
        <div className="storm-notice">
          <StormNotice run={run} storm={error} />
        </div>
      )}
      <div className="notices-stack">
        {run.simulation && <ScriptNotice run={run.simulation} isHidden={isStorm} />}
        {question && <MemoryNotice question={question} />}
        {failure && run.simulation && <FailureNotice run={run.simulation} failure={failure} />}
        {status === 'failed' && !failure && (
          <Notice text={t.news.failed} label={t.later.again} act={() => location.reload()} />
        )}
        {crash && <Notice text={t.acting.crashNotice(crash.nodes, crash.message)} subject={crash} />}
        {error && !isStorm && <ErrorNotice error={error} dismiss={() => run.dismiss()} />}
      </div>
    </>
  )
}

/** Points out that the run uses a custom script, or that the script has crashed, until the user has viewed it. */
function ScriptNotice({ run, isHidden }: RunProps & { readonly isHidden: boolean }) {
  const page = usePage()
  const { code, codeView } = useMessages()
  // The original's rule is the page's own script.
  const text = useRun(run, ({ scenario }) => (runsOriginalRule(scenario) ? undefined : scenario.code?.text))
  const crash = useScriptCrash(run)
  const crashText = crash && codeView.crashedBecause(crash.node, code.diagnostic(crash.diagnostic))
  const isEditing = useStore(page.editor, ({ line }) => line !== null)
  const isShown = useViewState(run, ({ view, beside }) => view === 'code' || beside === 'code') || isEditing
  const [seen, setSeen] = useState<{ readonly text?: string; readonly crashText?: string | null }>({})
  const isSeen = seen.text === text && (crashText === null || seen.crashText === crashText)
  const markSeen = (): void => setSeen({ text, crashText })
  if (isShown && !isSeen) markSeen()
  if (text === undefined || isHidden || isShown || isSeen) return null
  if (crash && crashText)
    return (
      <Notice
        text={crashText}
        label={codeView.showCrash}
        act={() => debugCrash(page, run, crash)}
        subject={crashText}
        onDismiss={markSeen}
      />
    )
  return (
    <Notice
      text={codeView.customScriptNotice}
      label={codeView.showScript}
      act={() => showView(run.viewState, 'code')}
    />
  )
}
