/** The notices above the views: errors, worker crashes and custom scripts. */

import { useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { describeFailedSearch } from '../../model/simulated/current-step.ts'
import { useLiveValue, useRun, useViewState } from '../../model/use-run.ts'
import { runsOriginalRule } from '../../session/script/original-rule.ts'
import { peek, type RunHandle, type RunProps, type SessionProps } from '../../session/session.ts'
import type { MemoryQuestion } from '../../session/state.ts'
import { showView } from '../../session/view-state.ts'
import type { InputError } from '../../sim/core/result.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'
import { debugCrash, useScriptCrash } from '../../views/code/use-script-crash.ts'
import { usePage } from '../page.ts'
import './notices.css'

/** Shows urgent notices: a rejected input, an unexpected worker crash, or a failed cluster. */
export function Notices({ run }: SessionProps) {
  const t = useMessages()
  const { error, status, failure, question, crashes } = useStore(run.store)
  const crash = crashes.findLast(({ recurs }) => !recurs)
  const { showsTruth } = useCapabilities(run)
  const isStorm = error?.code === 'message-storm'
  return (
    <>
      {isStorm && (
        <div className="storm-notice">
          <StormNotice run={run} storm={error} />
        </div>
      )}
      <div className="notices-stack">
        {run.simulation && <ScriptNotice run={run.simulation} isHidden={isStorm || !showsTruth} />}
        {run.simulation && <SearchNotice run={run.simulation} />}
        {question && <MemoryNotice question={question} />}
        {failure && run.simulation && <FailureNotice run={run.simulation} failure={failure} />}
        {status === 'failed' && !failure && (
          <Notice text={t.news.failed} label={t.later.again} act={() => location.reload()} />
        )}
        {crash && <Notice text={t.acting.crashNotice(crash.nodes, crash.message)} cause={crash} />}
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
        cause={crashText}
        onDismiss={markSeen}
      />
    )
  return (
    <Notice
      text={codeView.customScriptNotice}
      label={codeView.showScript}
      act={() => showView(run.viewState, 'code')}
      cause={text}
      onDismiss={markSeen}
    />
  )
}

/** Says that a search has found nothing. The style sheet hides it wherever a caption does that. */
function SearchNotice({ run }: RunProps) {
  const t = useMessages()
  const text = useLiveValue(run, (live) => describeFailedSearch(live, t))
  return (
    text && (
      <div className="search-notice">
        <Notice text={text} cause={text} />
      </div>
    )
  )
}

interface ErrorProps {
  readonly error: InputError
  dismiss(): void
}

/** Shows an error and how to fix it. */
export function ErrorNotice({ error, dismiss }: ErrorProps) {
  const t = useMessages()
  return <Notice text={t.errors[error.code](error.values)} cause={error} onDismiss={dismiss} />
}

/** Says that a script's messages have multiplied, and leads to the script. */
function StormNotice({ run, storm }: SessionProps & { readonly storm: InputError }) {
  const t = useMessages()
  // The user did not write the original's rule, so do not ask them to check their code.
  const text = runsOriginalRule(run.store.get().scenario)
    ? t.spread.storm.limit
    : t.errors[storm.code](storm.values)
  const showScript = (): void => {
    run.dismiss()
    showView(run.viewState, 'code')
  }
  const goOn = (): void => {
    const { simulation } = run
    if (simulation) void (simulation.memoryGuard.continueAnyway() ?? simulation.player.step(1))
  }
  const canGoOn = 'isPrecaution' in storm
  return (
    <Notice
      text={canGoOn ? `${text} ${t.spread.storm.risk}` : text}
      label={t.codeView.showScript}
      act={showScript}
      cause={storm}
      onDismiss={run.dismiss}
    >
      {canGoOn && (
        <button type="button" className="quiet" onClick={goOn}>
          {t.spread.storm.goOn}
        </button>
      )}
    </Notice>
  )
}

/** Says why a large cluster has stopped. Trying again replays it and runs the next round. */
function FailureNotice({ run, failure }: { readonly run: RunHandle; readonly failure: InputError }) {
  const t = useMessages()
  const retry = (): void => {
    const { rounds, ticksPerRound } = peek(run).trace
    void run.player.seek((rounds + 1) * ticksPerRound)
  }
  return <Notice text={t.errors[failure.code](failure.values)} label={t.later.again} act={retry} />
}

/** States the memory that a link or file needs, before any of it is allocated. */
function MemoryNotice({ question: { nodes, megabytes, answer } }: { readonly question: MemoryQuestion }) {
  const { settings } = useMessages()
  return (
    <Notice
      text={settings.needsMemory(nodes, megabytes)}
      label={settings.openAnyway}
      act={() => answer(true)}
    >
      <button type="button" className="quiet" onClick={() => answer(false)}>
        {settings.cancel}
      </button>
    </Notice>
  )
}
