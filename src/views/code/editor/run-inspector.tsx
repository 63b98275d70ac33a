/** The panel below the code, with the selected node's variables or the script's output. */
import { type KeyboardEvent, useState } from 'react'
import { useRun, useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { mayLog, OutputPane } from './output-pane.tsx'
import { StepSentence, StepVariables } from './step/step-variables.tsx'
import type { ShownStep } from './step/use-shown-step.ts'

interface Props {
  readonly run: RunHandle
  readonly step: ShownStep | null
}

type Tab = 'variables' | 'output'

/** Until the user chooses, it shows whichever has content. Closing it leaves the room to the code. */
export function RunInspector({ run, step }: Props) {
  const { panels, shownStep: t } = useMessages().codeView
  const isPhone = useMedia(PHONE)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const nodes = useRun(run, ({ scenario }) => scenario.nodes)
  const hasOutput = useRun(run, ({ scenario }) => mayLog(scenario.code?.text)) && !isPhone
  const withoutStep = hasOutput ? 'output' : null
  const [open = step ? 'variables' : withoutStep, setOpen] = useState<Tab | null>()
  const labels = {
    variables: selected === null ? t.variables : t.variablesOf(selected),
    output: panels.output,
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (open === 'variables' && /^Arrow(Up|Down)$/.test(event.key)) step?.stepper.onKeyDown(event)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it takes the arrow keys of the controls inside it.
    <div className="run-inspector" onKeyDown={onKeyDown}>
      <div className="code-panel-buttons">
        {(['variables', 'output'] as const).map((name) => (
          <button
            key={name}
            type="button"
            className="quiet"
            aria-expanded={name === open}
            onClick={() => setOpen(name === open ? null : name)}
          >
            {labels[name]}
          </button>
        ))}
        {step && (
          <div className="step-buttons">
            <span className="note">{t.lineByLine}</span>
            <RoundButton icon="up" label={t.previousLine} onClick={() => step.stepper.line(-1)} />
            <RoundButton icon="down" label={t.nextLine} onClick={() => step.stepper.line(1)} />
          </div>
        )}
      </div>
      <StepSentence step={step} />
      {open === 'variables' && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        <section className="code-panel" aria-label={labels.variables} tabIndex={0}>
          {step ? <StepVariables step={step} nodes={nodes} /> : <p className="note">{t.howTo}</p>}
        </section>
      )}
      {open === 'output' && (
        <div className="code-panel">
          <OutputPane run={run} />
        </div>
      )}
    </div>
  )
}
