import { useRef, useState } from 'react'
import { protocolListingOf } from '../../../code/texts/registry.ts'
import type { Run } from '../../../run/run.ts'
import { useMessages } from '../../../ui/words.ts'
import { useRun } from '../../use-run.ts'
import { LineGlossary } from '../line-words.tsx'
import { TasksButton } from '../tasks-button.tsx'
import { useScrollIntoView } from '../use-in-sight.ts'
import { CallBar } from './call-bar.tsx'
import { Listing } from './code-text.tsx'
import { ORIGINAL, ORIGINAL_OF } from './original.ts'
import { StepBar } from './step-bar.tsx'
import { StepSummary } from './this-line.tsx'
import { useCall } from './use-call.ts'
import { useCallReplay } from './use-followed.ts'
import { useStepper } from './use-walk.ts'
import { Variables } from './values.tsx'

interface Props {
  readonly run: Run
  readonly text: string
  /** Whether there are edits that have not been run. */
  readonly hasDraft: boolean
  /** Opens the editor at a line. */
  edit(line: number): void
}

/** Steps through the nodes' handler calls line by line. */
export function ScriptDebugger({ run, text, hasDraft, edit }: Props) {
  const { codeView } = useMessages()
  const calls = useCall(run)
  const following = useCallReplay(run, text, calls.call)
  const { shown } = following
  const walk = useStepper(run, following, calls)
  const scenario = useRun(run, (state) => state.scenario)
  // Next to an edited script, the Go would look like a target to reach.
  const hasOriginal = scenario.protocol === ORIGINAL_OF && !scenario.code
  const [showsOriginal, showOriginal] = useState(false)
  const followed = calls.call === null ? null : (shown?.followed ?? null)
  const steps = followed?.steps ?? []
  const line = steps[walk.at]?.line ?? 1
  const withOriginal = hasOriginal && showsOriginal
  const lines = useRef<HTMLDivElement>(null)
  const aside = useRef<HTMLDivElement>(null)
  useScrollIntoView(aside, '.pointed', steps[walk.at])
  /** Replaying a distant call takes a moment. */
  const isLoading = calls.call !== null && shown?.call.position !== calls.call.position
  return (
    <section className={withOriginal ? 'code with-original' : 'code'} aria-busy={isLoading}>
      <CallBar run={run} calls={calls} shown={shown?.call ?? null} toLines={() => lines.current?.focus()}>
        <button type="button" className="quiet" onClick={() => edit(line)}>
          {hasDraft ? codeView.goOn : codeView.change}
        </button>
        {hasOriginal && (
          <button
            type="button"
            className="quiet"
            aria-pressed={showsOriginal}
            onClick={() => showOriginal(!showsOriginal)}
          >
            {codeView.original}
          </button>
        )}
        <TasksButton />
      </CallBar>
      {(hasDraft || walk.missed !== null) && (
        <p className="code-unrun" role="status">
          {walk.missed === null ? codeView.unrun : codeView.missed(walk.missed)}
        </p>
      )}
      <Listing
        text={text}
        steps={steps}
        walk={walk}
        params={scenario.params}
        rule={protocolListingOf(scenario.protocol)?.rule}
        original={withOriginal ? ORIGINAL : []}
        place={lines}
      />
      {shown && followed && steps.length > 0 && (
        <>
          <div className="code-aside" ref={aside}>
            <StepSummary text={text} followed={followed} at={walk.at} next={calls.next} />
            <LineGlossary line={text.split('\n')[line - 1] ?? ''} params={scenario.params} />
            {!withOriginal && <Variables followed={followed} at={walk.at} node={shown.call.node} />}
          </div>
          <StepBar walk={walk} steps={steps.length} />
        </>
      )}
      {shown && calls.call && steps.length === 0 && <p className="note code-silent">{codeView.silent}</p>}
    </section>
  )
}
