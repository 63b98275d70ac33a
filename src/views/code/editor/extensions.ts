/** The editor's general features and their keys: undo, indentation, search and the completion list. */
import { acceptCompletion, autocompletion, closeCompletion } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab, simplifySelection } from '@codemirror/commands'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { lintGutter, nextDiagnostic, previousDiagnostic } from '@codemirror/lint'
import { closeSearchPanel, search, searchKeymap } from '@codemirror/search'
import { EditorState, type Extension, Prec } from '@codemirror/state'
import {
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  tooltips,
} from '@codemirror/view'
import type { Messages } from '../../../locales/index.ts'
import { THEME } from './theme.ts'
import { WHOLE_LINES } from './whole-lines.ts'

/**
 * Closes whatever is open, and lets the next Tab move the focus. CodeMirror does that only for two seconds,
 * and only if there was nothing to close.
 */
function releaseTab(view: EditorView): boolean {
  if (!closeCompletion(view) && !closeSearchPanel(view)) simplifySelection(view)
  view.setTabFocusMode(Number.POSITIVE_INFINITY)
  return true
}

/** Enter always starts a line. A suggestion may only resemble what was typed, as `values` does `value`. */
function dismissCompletion(view: EditorView): boolean {
  closeCompletion(view)
  return false
}

/**
 * Replaces the selection without the browser's help. Chromium would give the new text the old one's style,
 * in a style attribute, which the content security policy forbids.
 */
function typeOverSelection(view: EditorView, text: string): boolean {
  if (view.state.selection.main.empty) return false
  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true })
  return true
}

const READING: Extension = [
  keymap.of([...searchKeymap, ...defaultKeymap]),
  search({ top: true }),
  highlightSpecialChars(),
  // The view clips anything outside it.
  tooltips({ tooltipSpace: (view) => view.dom.getBoundingClientRect() }),
  EditorView.lineWrapping,
  THEME,
]

/** It keeps the text cursor, with which a screen reader reads it, but a phone shows no keyboard. */
export const READ_ONLY: Extension = [
  EditorState.readOnly.of(true),
  EditorView.contentAttributes.of({ inputmode: 'none' }),
  WHOLE_LINES,
  READING,
]

export const EDITING: Extension = [
  // These must see their keys before the completion list does.
  Prec.highest(
    keymap.of([
      { key: 'Escape', run: releaseTab },
      { key: 'Enter', run: dismissCompletion },
      { key: 'Tab', run: acceptCompletion },
    ]),
  ),
  autocompletion({ icons: false }),
  keymap.of([...historyKeymap, indentWithTab, { key: 'F8', run: nextDiagnostic, shift: previousDiagnostic }]),
  EditorView.domEventHandlers({
    beforeinput: ({ inputType, data }, view) =>
      inputType === 'insertText' && data !== null && typeOverSelection(view, data),
    compositionstart: (_, view) => void typeOverSelection(view, ''),
    blur: (_, view) => view.setTabFocusMode(false),
    // The page opens a dropped file. CodeMirror would also paste it into the script.
    drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length),
  }),
  history(),
  indentOnInput(),
  bracketMatching(),
  lintGutter(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  READING,
]

/** The editor's accessible name and description, and CodeMirror's own labels and announcements. */
export function translatedInterface({ codeView }: Messages, isReadOnly: boolean): Extension {
  return [
    EditorState.phrases.of(codeView.editorPhrases),
    EditorView.contentAttributes.of({
      'aria-label': isReadOnly ? codeView.listing : codeView.editor,
      'aria-description': isReadOnly ? codeView.stepKeys : `${codeView.editorKeys} ${codeView.stepKeys}`,
      // Accessibility checkers do not count editable content as focusable inside a scrolling region.
      tabindex: '0',
    }),
  ]
}
