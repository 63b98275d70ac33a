/** Keeps an editor's undo history in the page's state while the editor is not on screen. */
import { historyField, redoDepth, undoDepth } from '@codemirror/commands'
import { EditorState, type Extension } from '@codemirror/state'
import type { Shell } from '../../shell.ts'

const FIELDS = { history: historyField }

/** A lesson's task, or another protocol, may be edited in between. */
const MAX_HISTORIES = 10

export function keepHistory({ editor }: Shell, state: EditorState): void {
  if (undoDepth(state) + redoDepth(state) === 0) return
  const text = state.doc.toString()
  const others = editor.get().histories.filter((one) => one.text !== text)
  editor.set({ histories: [...others, { text, json: state.toJSON(FIELDS) }].slice(-MAX_HISTORIES) })
}

/** Creates an editor's state, with the history that led to this text if one was kept. */
export function restoreState({ editor }: Shell, text: string, extensions: Extension): EditorState {
  const kept = editor.get().histories.find((one) => one.text === text)
  return kept
    ? EditorState.fromJSON(kept.json, { extensions }, FIELDS)
    : EditorState.create({ doc: text, extensions })
}
