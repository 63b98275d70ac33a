/** The script editor's column: the editor, its problems, the Run button and the panels below them. */
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { draftKeyOf, readDraft, replacedDrafts } from '../../../session/storage/drafts.ts'
import { keepEarlierScript } from '../../../session/storage/earlier-scripts.ts'
import { unsavedWork } from '../../../session/storage/storage.ts'
import { showView } from '../../../session/view-state.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { BLANK_SCRIPT, TEMPLATES } from '../../../sim/script/templates.ts'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { EditorState } from '../../shell.ts'
import { useShell } from '../../shell.ts'
import { TasksButton } from '../tasks-button.tsx'
import { CodeEditor, type EditorCommands } from './code-editor.tsx'
import { DeclarationForm, useDeclarationEditor } from './declaration-form.tsx'
import { LanguageReference } from './language-reference.tsx'
import { mayLog, OutputPane } from './output-pane.tsx'
import { ProblemList, useProblems } from './problems.tsx'
import { savedCode } from './run-draft.ts'
import { RunScriptForm } from './run-script-form.tsx'
import { ScriptPresets } from './script-presets.tsx'
import { useDraft, useSavedProtocol } from './use-draft.ts'
import './edit-pane.css'

interface Props {
  readonly run: RunHandle
  /** The line to open at (1-based). */
  readonly line: number
  /** Whether Run is the page's main action. A lesson has its own. */
  readonly isPrimary: boolean
  /** The buttons that open and save a file. */
  readonly children: ReactNode
  onRun(): void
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

function originalOf({ code, protocol }: Scenario): string {
  return code?.text ?? protocolListingOf(protocol)?.text ?? BLANK_SCRIPT
}

/** Edits, checks and runs the protocol's script. The draft persists when the editor closes. */
function ScriptEditor({ run, line: firstLine, isPrimary, children, onRun }: Props) {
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
  useSavedProtocol(text, declares, isFollowed)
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
    showView(run.viewState, 'code')
  }
  return (
    <section className="edit-pane" aria-label={codeView.editorHeading}>
      <div className="code-bar">
        <p className="code-editor-heading">
          <strong>{codeView.editorHeading}</strong>
        </p>
        <button type="button" className="quiet" onClick={() => editor.current?.openSearch()}>
          {codeView.find}
        </button>
        <button type="button" className="quiet" onClick={close}>
          {codeView.closeEditor}
        </button>
        <TasksButton />
      </div>
      <CodeEditor
        ref={editor}
        initialSource={text}
        initialLine={line}
        protocol={protocol}
        params={scenario.params}
        problems={problems}
        onChange={change}
        onReplace={keep}
        onCursorMove={setLine}
      />
      <ProblemList
        run={run}
        problems={problems}
        declarationError={error}
        goTo={(problem) => editor.current?.goTo(problem)}
      />
      <RunScriptForm
        key={scenario.code?.members ?? ''}
        run={run}
        code={code}
        hasErrors={error !== null || problems.some(({ kind }) => kind === 'error')}
        isPrimary={isPrimary}
        onRun={onRun}
      >
        <p aria-live="polite">{error === null && problems.length === 0 && codeView.canRun}</p>
        {children}
      </RunScriptForm>
      <Panels
        byDefault={mayLog(scenario.code?.text) ? 'output' : 'drafts'}
        output={<OutputPane run={run} />}
        declaration={form && <DeclarationForm {...form} />}
        reference={
          <LanguageReference
            protocol={protocol}
            params={scenario.params}
            line={text.split('\n')[line - 1] ?? ''}
          />
        }
        drafts={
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
        }
      />
    </section>
  )
}

const PANELS = ['output', 'declaration', 'reference', 'drafts'] as const
type Panel = (typeof PANELS)[number]

/** Shows one panel at a time. Closing it leaves the room to the code. */
function Panels({ byDefault, ...contents }: Record<Panel, ReactNode> & { readonly byDefault: Panel }) {
  const { codeView } = useMessages()
  const isPhone = useMedia(PHONE)
  const [open = isPhone ? null : byDefault, setOpen] = useState<Panel | null>()
  return (
    <>
      <div className="code-panel-buttons">
        {PANELS.filter((name) => contents[name]).map((name) => (
          <button
            key={name}
            type="button"
            className="quiet"
            aria-expanded={name === open}
            onClick={() => setOpen(name === open ? null : name)}
          >
            {codeView.panels[name]}
          </button>
        ))}
      </div>
      {open && (
        <div key={open} className="code-panel">
          {contents[open]}
        </div>
      )}
    </>
  )
}
