/** CodeMirror as a React component, which edits a script or only shows it. */
import { isolateHistory } from '@codemirror/commands'
import { setDiagnostics } from '@codemirror/lint'
import { searchPanelOpen } from '@codemirror/search'
import { Compartment } from '@codemirror/state'
import { EditorView, lineNumbers, type ViewUpdate } from '@codemirror/view'
import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { isFocusUnclaimed } from '../../../ui/focus.ts'
import { useMessages } from '../../../ui/messages.ts'
import { type Shell, useShell } from '../../shell.ts'
import { EDITING, READ_ONLY, translatedInterface } from './extensions.ts'
import { languageSupport, offsetOf, type SourcePosition, toEditorDiagnostic } from './language-support.ts'
import type { Problem } from './problems.tsx'
import type { LineMark } from './step/line-marks.ts'
import { LINE_MARKS, setLineMarks } from './step/mark-extension.ts'
import { keepHistory, restoreState } from './undo-history.ts'

/** Each command but `follow` and `reveal` also focuses the editor. */
export interface EditorCommands {
  goTo(position: SourcePosition): void
  /** Replaces the whole script, as one undo step. */
  replace(source: string): void
  /** Shows an edit that was made elsewhere. The focus, the cursor and the scroll position stay. */
  follow(source: string): void
  /** Scrolls a line into view. */
  reveal(line: number): void
}

interface Props {
  readonly ref: Ref<EditorCommands>
  /** From then on the editor owns the source and the cursor, and reports their changes. */
  readonly initialSource: string
  /** 1-based. */
  readonly initialLine: number
  /** The declaration and parameters whose names the script can use. */
  readonly protocol: Declaration
  readonly params: Params
  readonly problems: readonly Problem[]
  /** The first is scrolled into view. */
  readonly marks: readonly LineMark[] | undefined
  /** Without it, the script is read-only. */
  readonly editing?: {
    onChange(source: string): void
    /** Called with the source before an edit that replaces or deletes most of it. */
    onReplace(source: string): void
  }
  readonly onLineNumberClick: ((line: number) => void) | undefined
  onCursorMove(line: number): void
}

/** The extensions that depend on props. */
const configuration = new Compartment()

export function CodeEditor(props: Props) {
  const { ref, protocol, params, problems, marks } = props
  const isReadOnly = !props.editing
  const shell = useShell()
  const messages = useMessages()
  const host = useRef<HTMLDivElement>(null)
  const [view, setView] = useState<EditorView | null>(null)
  // When a hidden editor is shown again, `view` is the destroyed one until the next render.
  const liveView = useRef<EditorView | null>(null)
  const latest = useRef(props)
  latest.current = props

  useLayoutEffect(() => {
    if (!host.current) return
    const created = createView(host.current, shell, () => latest.current)
    // The button that opened the editor has unmounted. Do not steal focus from elsewhere.
    if (!created.state.readOnly && isFocusUnclaimed()) created.focus()
    liveView.current = created
    setView(created)
    return () => {
      keepHistory(shell, created.state)
      created.destroy()
    }
  }, [shell])
  useLayoutEffect(() => {
    const extensions = [
      translatedInterface(messages, isReadOnly),
      languageSupport({ protocol, params, messages }),
    ]
    view?.dispatch({ effects: configuration.reconfigure(extensions) })
  }, [view, protocol, params, messages, isReadOnly])
  // This comes after the configuration, because new phrases make CodeMirror drop a pending scroll.
  useLayoutEffect(() => {
    view?.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { y: 'center' }) })
  }, [view])
  useEffect(() => {
    if (!view) return
    const diagnostics = problems.map((problem) => toEditorDiagnostic(view.state.doc, problem))
    view.dispatch(setDiagnostics(view.state, diagnostics))
  }, [view, problems])
  useEffect(() => {
    view?.dispatch({ effects: setLineMarks.of(marks ?? []) })
    if (view && marks?.[0]) revealLine(view, marks[0].line)
  }, [view, marks])
  useImperativeHandle(
    ref,
    () => ({
      goTo(position) {
        view?.dispatch({ selection: { anchor: offsetOf(view.state.doc, position) }, scrollIntoView: true })
        view?.focus()
      },
      replace(source) {
        const live = liveView.current
        live?.dispatch({
          changes: { from: 0, to: live.state.doc.length, insert: source },
          selection: { anchor: 0 },
          scrollIntoView: true,
          annotations: isolateHistory.of('full'),
        })
        live?.focus()
      },
      follow(source) {
        const live = liveView.current
        live?.dispatch({
          changes: changeBetween(live.state.doc.toString(), source),
          annotations: isolateHistory.of('full'),
        })
      },
      reveal(line) {
        if (liveView.current) revealLine(liveView.current, line)
      },
    }),
    [view],
  )
  return <div ref={host} className="code-editor" translate="no" data-walked />
}

/** Enough to show the lines around it, such as the head of its function. */
const REVEAL_MARGIN_LINES = 6

function revealLine(view: EditorView, line: number): void {
  const offset = offsetOf(view.state.doc, { line, column: 1 })
  const yMargin = Math.min(REVEAL_MARGIN_LINES * view.defaultLineHeight, 0.4 * view.dom.clientHeight)
  // Someone who is editing keeps their place.
  const selection = view.state.readOnly ? { anchor: offset } : view.state.selection
  view.dispatch({ selection, effects: EditorView.scrollIntoView(offset, { yMargin }) })
}

/** Returns one change that leaves the common start and end of two texts alone. */
function changeBetween(old: string, next: string) {
  const shorter = Math.min(old.length, next.length)
  let start = 0
  while (start < shorter && old[start] === next[start]) start++
  let end = 0
  while (start + end < shorter && old.at(-1 - end) === next.at(-1 - end)) end++
  return { from: start, to: old.length - end, insert: next.slice(start, next.length - end) }
}

function removesMost({ changes }: ViewUpdate): boolean {
  let removed = 0
  changes.iterChangedRanges((from, to) => {
    removed += to - from
  })
  return removed > Math.max(1, changes.length / 2)
}

/**
 * Mounts the editor in a shadow root. There CodeMirror adopts a constructed style sheet; in the document it
 * would add a style element, which the content security policy forbids.
 */
function createView(host: HTMLElement, shell: Shell, props: () => Props): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  let lineHeight: number | null = null
  // Presenting changes the size of the type, which would move a listing's current line out of view.
  const keepPlace = EditorView.updateListener.of(({ view, state, geometryChanged }) => {
    if (!geometryChanged || !state.readOnly) return
    const hasChanged = lineHeight !== null && lineHeight !== view.defaultLineHeight
    lineHeight = view.defaultLineHeight
    if (hasChanged) revealLine(view, state.doc.lineAt(state.selection.main.head).number)
  })
  const listener = EditorView.updateListener.of((update) => {
    const { state, startState, docChanged, selectionSet } = update
    // While nothing can be typed, Space and the letters still control the run.
    host.toggleAttribute('data-text-input', !state.readOnly || searchPanelOpen(state))
    if (!docChanged && !selectionSet) return
    if (removesMost(update)) props().editing?.onReplace(startState.doc.toString())
    if (docChanged) props().editing?.onChange(state.doc.toString())
    props().onCursorMove(state.doc.lineAt(state.selection.main.head).number)
  })
  const numbers = lineNumbers({
    domEventHandlers: {
      click({ state }, { from }) {
        props().onLineNumberClick?.(state.doc.lineAt(from).number)
        return true
      },
    },
  })
  const { initialSource, initialLine, editing } = props()
  const extensions = [
    configuration.of([]),
    editing ? EDITING : READ_ONLY,
    numbers,
    LINE_MARKS,
    listener,
    keepPlace,
  ]
  const view = new EditorView({ root, parent: root, state: restoreState(shell, initialSource, extensions) })
  const anchor = offsetOf(view.state.doc, { line: initialLine, column: 1 })
  view.dispatch({ selection: { anchor } })
  return view
}
