/** The debugger's panel: its buttons, and a node's variables or the script's output. */
import { type KeyboardEvent, useState } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { tableOf } from '../../../sim/core/members/holding.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { mayLog, OutputPane } from './output-pane.tsx'
import { StepSentence } from './step/step-sentence.tsx'
import { StepVariables } from './step/step-variables.tsx'
import type { Debugger } from './step/use-shown-step.ts'
import type { Stepper } from './step/use-stepper.ts'

interface Props {
  readonly run: RunHandle
  readonly text: string
  /** Null if `text` is not the running script. */
  readonly debug: Debugger | null
  /** What is open while no call is shown, if the script prints nothing. */
  readonly idleTab?: Tab
}

type Tab = 'variables' | 'output'

/** Until the user chooses, it shows whichever has content. Closing it leaves the room to the code. */
export function RunInspector({ run, text, debug, idleTab }: Props) {
  const { panels, shownStep: t } = useMessages().codeView
  const isPhone = useMedia(PHONE)
  const nodes = useRun(run, ({ scenario }) => (tableOf(run.protocol) ? null : scenario.nodes))
  const step = debug?.step
  const hasOutput = useRun(run, ({ scenario }) => mayLog(scenario.code?.text))
  const withoutStep = hasOutput ? 'output' : idleTab
  const suggested = step ? 'variables' : withoutStep
  // On a phone the code needs the room.
  const [open = isPhone ? null : suggested, setOpen] = useState<Tab | null>()
  const labels = {
    variables: step ? t.variablesOf(step.call.node) : t.variables,
    output: panels.output,
  }
  return (
    <div className="run-inspector" aria-busy={debug?.isLoading}>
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
        {debug && <StepButtons stepper={debug.stepper} />}
      </div>
      <StepSentence debug={debug} text={text} />
      {open === 'variables' && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        <section className="code-panel" aria-label={labels.variables} tabIndex={0}>
          {step ? (
            <StepVariables step={step} nodes={nodes} />
          ) : (
            <p className="note">{debug ? t.howTo : t.playFirst}</p>
          )}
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

/** The arrow keys press these buttons while one of them has the focus. In the code, they move the text cursor. */
function StepButtons({ stepper }: { readonly stepper: Stepper }) {
  const { shownStep: t } = useMessages().codeView
  const buttons = [
    { key: 'ArrowLeft', icon: 'back', label: t.previousCall, press: () => stepper.call(-1) },
    { key: 'ArrowUp', icon: 'up', label: t.previousLine, press: () => stepper.line(-1) },
    { key: 'ArrowDown', icon: 'down', label: t.nextLine, press: () => stepper.line(1) },
    { key: 'ArrowRight', icon: 'step', label: t.nextCall, press: () => stepper.call(1) },
  ] as const
  const onKeyDown = (event: KeyboardEvent): void => {
    const button = buttons.find(({ key }) => key === event.key)
    if (!button || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    button.press()
  }
  return (
    <fieldset className="step-buttons" aria-label={t.lineByLine} data-walked onKeyDown={onKeyDown}>
      <span className="note">{t.lineByLine}</span>
      {buttons.map(({ key, icon, label, press }) => (
        <RoundButton key={key} icon={icon} label={label} onClick={press} />
      ))}
    </fieldset>
  )
}
