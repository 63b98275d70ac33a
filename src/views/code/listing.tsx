/** The running script in the editor, read-only, with the debugger. */
import { useMemo, useRef, useState } from 'react'
import { presenterFor } from '../../model/presenters/registry.ts'
import { useRun } from '../../model/use-run.ts'
import { useStored } from '../../model/use-stored.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import type { RunHandle } from '../../session/session.ts'
import { draftKeyOf, readDraft } from '../../session/storage/drafts.ts'
import { visitOf } from '../../session/visits.ts'
import { useMessages } from '../../ui/messages.ts'
import { useShell } from '../shell.ts'
import { CodeEditor, type EditorCommands } from './editor/code-editor.tsx'
import { LanguageReference } from './editor/language-reference.tsx'
import { ProblemList, useProblems } from './editor/problems.tsx'
import { RunInspector } from './editor/run-inspector.tsx'
import { stepByKey } from './editor/step/step-keys.ts'
import { useDebugger } from './editor/step/use-shown-step.ts'
import { lineOfFunction, OriginalNotes } from './original-notes.tsx'
import './editor/editor.css'

type Panel = 'original' | 'reference'

export function Listing({ run, text }: { readonly run: RunHandle; readonly text: string }) {
  const { open } = useShell()
  const { codeView } = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  const { protocol } = run
  const editor = useRef<EditorCommands>(null)
  // In the article, everything starts from this function.
  const first = isOriginalSystem(scenario) ? 'Gossip' : null
  const [line, setLine] = useState(() => (first ? lineOfFunction(text, first) : 1))
  const [chosenPanel, setPanel] = useState<Panel | null>(first ? 'original' : null)
  // In a failing run, a marked line would be taken for the cause. Beside the notes, it would scroll their function away.
  const isFailingRun = useRun(run, (state) => visitOf(state, 'failure') !== undefined)
  const debug = useDebugger(run, text, { marksLastCall: !isFailingRun && chosenPanel !== 'original' })
  const problems = useProblems(run, text, protocol)
  // A warning is for someone who can act on it.
  const crashes = useMemo(() => problems.filter(({ kind }) => kind === 'crash'), [problems])
  const draft = useStored(() => readDraft(draftKeyOf(scenario)))
  const hasDraft = draft !== null && draft !== text
  // The notes may not be true of an edited script.
  const hasOriginal = presenterFor(protocol).hasGoOriginal === true && !scenario.code
  const panels: Panel[] = hasOriginal ? ['original', 'reference'] : ['reference']
  const panel = panels.find((name) => name === chosenPanel)
  return (
    <section
      className="code"
      aria-label={codeView.listing}
      data-step-nodes={debug?.nodes.join(' ') || undefined}
      onKeyDown={(event) => stepByKey(event, debug?.stepper, line)}
    >
      <div className="code-panel-buttons code-bar">
        <button type="button" className="quiet" onClick={() => open({ kind: 'editor', line })}>
          {hasDraft ? codeView.continueEditing : codeView.edit}
        </button>
        <button type="button" className="quiet" onClick={() => open({ kind: 'tasks' })}>
          {codeView.tasks}
        </button>
        {panels.map((name) => (
          <button
            key={name}
            type="button"
            className="quiet"
            aria-expanded={name === panel}
            onClick={() => setPanel(name === panel ? null : name)}
          >
            {codeView.panels[name]}
          </button>
        ))}
      </div>
      <div className="code-text">
        <CodeEditor
          ref={editor}
          initialSource={text}
          initialLine={line}
          protocol={protocol}
          params={scenario.params}
          problems={crashes}
          marks={debug?.step?.marks}
          onLineNumberClick={debug?.stepper.run}
          onCursorMove={setLine}
        />
        <ProblemList run={run} problems={crashes} goTo={(problem) => editor.current?.goTo(problem)} />
        {hasDraft && <p className="code-status">{codeView.draftNotRunning}</p>}
      </div>
      <div className="code-aside">
        {panel && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          <section key={panel} className="code-panel" aria-label={codeView.panels[panel]} tabIndex={0}>
            {panel === 'original' ? (
              <OriginalNotes
                run={run}
                text={text}
                line={line}
                reveal={(line) => editor.current?.reveal(line)}
              />
            ) : (
              <LanguageReference
                protocol={protocol}
                params={scenario.params}
                line={text.split('\n')[line - 1] ?? ''}
              />
            )}
          </section>
        )}
        {!panel && <RunInspector run={run} text={text} debug={debug} idleTab="variables" />}
      </div>
    </section>
  )
}
