/** The script editor's column: its tools, the editor, its problems and what the run shows of it. */
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { draftKeyOf, readDraft, replacedDrafts } from '../../../session/storage/drafts.ts'
import { keepEarlierScript } from '../../../session/storage/earlier-scripts.ts'
import { unsavedWork } from '../../../session/storage/storage.ts'
import { showView } from '../../../session/view-state.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { TEMPLATES } from '../../../sim/script/templates.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { EditorState } from '../../shell.ts'
import { useShell } from '../../shell.ts'
import { CodeEditor, type EditorCommands } from './code-editor.tsx'
import { SCRIPT_FILE_NAME } from './custom-script.ts'
import { DeclarationForm, useDeclarationEditor } from './declaration-form.tsx'
import { LanguageReference } from './language-reference.tsx'
import { PendingEdit } from './pending-edit.tsx'
import { ProblemList, useProblems } from './problems.tsx'
import { originalOf, savedCode } from './run-draft.ts'
import { RunInspector } from './run-inspector.tsx'
import { ScriptPresets } from './script-presets.tsx'
import { stepByKey } from './step/step-keys.ts'
import { useDebugger } from './step/use-shown-step.ts'
import { useDraft, useSavedProtocol } from './use-draft.ts'
import './editor.css'

interface Props {
  readonly run: RunHandle
  /** The line to open at (1-based). */
  readonly line: number
  /** The buttons that open and save a file. */
  readonly children: ReactNode
  /** Called before an edit is played. Resolves when the run that it belongs in is shown. */
  beforeRun(): Promise<void>
}

/** Keeps the editor, with its cursor and undo history, when its script is run. Any other script gets a new one. */
export function EditPane(props: Props) {
  const shell = useShell()
  const scenario = useRun(props.run, (state) => state.scenario)
  const script = JSON.stringify([scenario.protocol, scenario.code])
  const [opened, setOpened] = useState({ script, count: 0 })
  if (script !== opened.script)
    setOpened({ script, count: opened.count + (isInEditor(scenario, shell.editor.get()) ? 0 : 1) })
  return <ScriptEditor key={opened.count} {...props} line={opened.count === 0 ? props.line : 1} />
}

function isInEditor(scenario: Scenario, { code }: EditorState): boolean {
  return (
    code?.text === (readDraft(draftKeyOf(scenario)) ?? originalOf(scenario)) &&
    JSON.stringify(code.declares) === JSON.stringify(savedCode(scenario)?.declares)
  )
}

/** Edits, checks and runs the protocol's script. The draft persists when the editor closes. */
function ScriptEditor({ run, line: firstLine, children, beforeRun }: Props) {
  const shell = useShell()
  const { codeView } = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  const editor = useRef<EditorCommands>(null)
  const [line, setLine] = useState(firstLine)
  const draftKey = draftKeyOf(scenario)
  const original = originalOf(scenario)
  const { text, savedDraft, isFollowed, change } = useDraft({
    draftKey,
    original,
    show: (source) => editor.current?.follow(source),
  })
  const { protocol, declares, form, error } = useDeclarationEditor(run)
  useSavedProtocol(text, declares, isFollowed, scenario.code?.declares)
  const code = { text, ...(declares && { declares }) }
  useLayoutEffect(() => {
    shell.editor.set({ code })
    return () => shell.editor.set({ code: null })
  })
  const isSaved = useStore(unsavedWork, ({ files }) => files.size === 0)
  const problems = useProblems(run, text, protocol)
  const crashLine = problems.find(({ kind }) => kind === 'crash')?.line
  useEffect(() => {
    if (crashLine) editor.current?.reveal(crashLine)
  }, [crashLine])
  const openedText = useStore(shell.editor, (state) => state.openedText)
  useEffect(() => {
    if (openedText === null) return
    editor.current?.replace(openedText)
    // What was said about the previous script's numbers may be false of the file's.
    form?.changeStamp('number')
    shell.editor.set({ openedText: null })
  }, [shell, openedText, form])
  const keep = (source: string): void => {
    const provided = [...Object.values(TEMPLATES), protocolListingOf(scenario.protocol)?.text]
    if (source.trim() !== '' && !provided.includes(source))
      keepEarlierScript({ protocol: scenario.protocol, text: source, savedAt: Date.now() })
  }
  const close = (): void => {
    shell.close('editor')
    if (!declares) showView(run.viewState, 'code')
  }
  const debug = useDebugger(run, text)
  const firstError = problems.find(({ kind }) => kind === 'error')
  const [panel, setPanel] = useState<Panel | null>(null)
  const panels: Record<Panel, ReactNode> = {
    drafts: (
      <>
        <ScriptPresets
          run={run}
          text={text}
          original={original}
          savedDraft={savedDraft}
          replaced={replacedDrafts(draftKey).at(-1)?.text ?? null}
          isCustom={declares !== undefined}
          replace={(source) => editor.current?.replace(source)}
        />
        <p className="note">{isSaved ? codeView.storage.saved : codeView.storage.unsaved}</p>
      </>
    ),
    declaration: form && <DeclarationForm {...form} />,
    reference: (
      <LanguageReference
        protocol={protocol}
        params={scenario.params}
        line={text.split('\n')[line - 1] ?? ''}
      />
    ),
  }
  return (
    <section
      className="edit-pane"
      aria-label={codeView.editorHeading}
      onKeyDown={(event) => stepByKey(event, debug?.stepper, line)}
    >
      <div className="code-panel-buttons code-editor-bar">
        <strong className="code-editor-heading" translate="no">
          {SCRIPT_FILE_NAME}
        </strong>
        {children}
        {PANELS.filter((name) => panels[name]).map((name) => (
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
        <RoundButton icon="close" label={codeView.closeEditor} onClick={close} />
      </div>
      {panel && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
        <section key={panel} className="code-panel" aria-label={codeView.panels[panel]} tabIndex={0}>
          {panels[panel]}
        </section>
      )}
      <CodeEditor
        ref={editor}
        initialSource={text}
        initialLine={line}
        protocol={protocol}
        params={scenario.params}
        problems={problems}
        marks={debug?.step?.marks}
        editing={{ onChange: change, onReplace: keep }}
        onLineNumberClick={debug?.stepper.run}
        onCursorMove={setLine}
      />
      <ProblemList
        run={run}
        problems={problems}
        declarationError={error}
        goTo={(problem) => editor.current?.goTo(problem)}
      />
      <PendingEdit
        key={scenario.code?.members ?? ''}
        run={run}
        code={code}
        hasErrors={error !== null || firstError !== undefined}
        revealError={() => (firstError ? editor.current?.reveal(firstError.line) : setPanel('declaration'))}
        beforeRun={beforeRun}
      />
      <RunInspector run={run} text={text} debug={debug} />
    </section>
  )
}

const PANELS = ['drafts', 'declaration', 'reference'] as const
type Panel = (typeof PANELS)[number]
