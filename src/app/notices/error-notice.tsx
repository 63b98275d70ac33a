/** The notices for an input error, a message storm, a large cluster that has stopped, and one that needs much memory. */
import { runsOriginalRule } from '../../session/script/original-rule.ts'
import { peek, type RunHandle, type SessionProps } from '../../session/session.ts'
import type { MemoryQuestion } from '../../session/state.ts'
import { showView } from '../../session/view-state.ts'
import type { InputError } from '../../sim/core/result.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'

interface Props {
  readonly error: InputError
  dismiss(): void
}

/** Shows an error and how to fix it. */
export function ErrorNotice({ error, dismiss }: Props) {
  const t = useMessages()
  return <Notice text={t.errors[error.code](error.values)} subject={error} onDismiss={dismiss} />
}

/** Says that a script's messages have multiplied, and leads to the script. */
export function StormNotice({ run, storm }: SessionProps & { readonly storm: InputError }) {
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
      subject={storm}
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
export function FailureNotice({ run, failure }: { readonly run: RunHandle; readonly failure: InputError }) {
  const t = useMessages()
  const retry = (): void => {
    const { rounds, ticksPerRound } = peek(run).trace
    void run.player.seek((rounds + 1) * ticksPerRound)
  }
  return <Notice text={t.errors[failure.code](failure.values)} label={t.later.again} act={retry} />
}

/** States the memory that a link or file needs, before any of it is allocated. */
export function MemoryNotice({
  question: { nodes, megabytes, answer },
}: {
  readonly question: MemoryQuestion
}) {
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
