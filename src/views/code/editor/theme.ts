/**
 * The editor's styles. The page's style sheets do not reach into its shadow root, but the design tokens are
 * inherited, so one theme serves for light, dark and projector.
 */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const CODE_FONT = { fontFamily: 'var(--code-font)', fontSize: 'var(--text-2)' }
export const LINE_HEIGHT = '1.125rem'
const FOCUS_RING = '3px solid var(--focus)'

const HIGHLIGHTING = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: 'var(--live-text)' },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], fontWeight: '650' },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: '650' },
  { tag: tags.string, color: 'var(--ok-text)' },
  { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
])

const TEXT = {
  '&': { height: '100%', background: 'var(--panel)' },
  // The scroller would cover an outline on the editor itself.
  '&.cm-focused': { outline: 'none' },
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    inset: 0,
    zIndex: 300,
    border: FOCUS_RING,
    pointerEvents: 'none',
  },
  '.cm-scroller': { ...CODE_FONT, overflow: 'auto', lineHeight: LINE_HEIGHT },
  // Page breaks make the text taller than its box, which would then cut off the last lines.
  '@media print': { '.cm-scroller': { overflow: 'visible' } },
  code: CODE_FONT,
  '.cm-content': { paddingBlock: 'var(--space-2) var(--space-6)', caretColor: 'var(--ink)' },
  '.cm-line': { paddingInline: 'var(--space-3)' },
  '.cm-content ::selection': { background: 'color-mix(in srgb, var(--focus) 35%, transparent)' },
  '.cm-gutters': {
    border: 'none',
    background: 'var(--panel)',
    color: 'var(--removed-text)',
    fontSize: 'var(--text-1)',
  },
  '.cm-lineNumbers .cm-gutterElement:hover': { cursor: 'pointer', textDecorationLine: 'underline' },
  '.cm-activeLine, .cm-activeLineGutter': { background: 'var(--mute)' },
  '.cm-specialChar': { color: 'var(--alarm-text)' },
  '&.cm-focused .cm-matchingBracket': { background: 'none', outline: '1px solid var(--field)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'none' },
}

/** The line's bar and the note's border also show with forced colours. */
const MARKS = {
  '.cm-line.cm-marked': {
    borderLeft: '0.1875rem solid var(--follow)',
    paddingLeft: 'calc(var(--space-3) - 0.1875rem)',
    background: 'var(--follow-soft)',
  },
  '.cm-line[data-note]::after': {
    content: 'attr(data-note)',
    display: 'inline-block',
    // With its border, it is as high as a line.
    marginLeft: '2ch',
    verticalAlign: 'top',
    padding: '0 var(--space-3)',
    border: '1px solid var(--follow)',
    borderRadius: 'var(--radius-1)',
    background: 'var(--panel)',
    color: 'var(--follow)',
    fontSize: 'var(--text-1)',
    lineHeight: `calc(${LINE_HEIGHT} - 2px)`,
  },
  '.cm-marked[data-note]::after': { fontWeight: '650' },
}

/** WebKit rejects the shorthand if it has several values. */
const underline = (style: string, thickness: string, color: string) => ({
  background: 'none',
  textDecorationLine: 'underline',
  textDecorationStyle: style,
  textDecorationThickness: thickness,
  textDecorationColor: color,
})

const DIAGNOSTICS = {
  '.cm-lintRange-error': underline('wavy', '1.5px', 'var(--alarm)'),
  '.cm-lintRange-warning': underline('dotted', '2px', 'var(--stale-text)'),
  '.cm-line:has(.cm-crash)': { background: 'var(--warn)', boxShadow: 'inset 0.1875rem 0 var(--alarm)' },
  '.cm-lintPoint:after': { borderBottomColor: 'var(--alarm)' },
  '.cm-lintRange-active': { background: 'none' },
  '.cm-gutter-lint': { width: 'var(--space-6)' },
  '.cm-gutter-lint .cm-gutterElement': { padding: 'var(--space-3) 0 0 var(--space-4)' },
  '.cm-lint-marker': {
    content: 'normal',
    width: 'var(--space-4)',
    height: 'var(--space-4)',
    borderRadius: 'var(--radius-full)',
    background: 'var(--alarm)',
    forcedColorAdjust: 'none',
  },
  '.cm-lint-marker-warning': {
    borderRadius: 0,
    background: 'var(--stale-text)',
    clipPath: 'polygon(50% 0, 100% 100%, 0 100%)',
  },
  '.cm-diagnostic-warning': { borderLeft: '0.25rem solid var(--stale)' },
  '.cm-diagnostic-error': { borderLeft: '0.25rem solid var(--alarm)' },
}

const TOOLTIPS = {
  '.cm-tooltip': {
    border: '1px solid var(--line)',
    borderRadius: 'var(--radius-1)',
    background: 'var(--panel)',
    boxShadow: 'var(--shadow)',
    fontSize: 'var(--text-3)',
  },
  '.cm-tooltip-section:not(:first-child)': { borderTop: '1px solid var(--line)' },
  '.cm-help, .cm-diagnostic': {
    boxSizing: 'border-box',
    maxWidth: '20rem',
    padding: 'var(--space-3) var(--space-5)',
  },
  '.cm-tooltip.cm-completionInfo': { padding: 0, whiteSpace: 'normal' },
  // Without room beside the list, CodeMirror would put the help over it.
  '.cm-completionInfo-left-narrow, .cm-completionInfo-right-narrow': {
    top: '100% !important',
    bottom: 'auto !important',
  },
  // Beside or below a list that opens upwards, the help would cover the line that is being typed.
  '.cm-tooltip-above > .cm-completionInfo': { top: 'auto !important', bottom: '0 !important' },
  '.cm-tooltip-above > .cm-completionInfo-left-narrow, .cm-tooltip-above > .cm-completionInfo-right-narrow': {
    bottom: '100% !important',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { ...CODE_FONT, minWidth: '10rem' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--space-2) var(--space-4)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--prime)',
    color: 'var(--on-prime)',
    // Visible only with forced colours.
    outline: '2px solid transparent',
    outlineOffset: '-2px',
  },
}

const SEARCH = {
  '.cm-panels': { background: 'var(--paper)', color: 'inherit' },
  '.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  '.cm-panels-bottom': { borderTop: '1px solid var(--line)' },
  '.cm-panels :focus-visible': { outline: FOCUS_RING },
  '.cm-panel.cm-search': { padding: 'var(--space-2) var(--space-9) var(--space-2) var(--inset)' },
  '.cm-panel.cm-search label': { display: 'inline-block', fontSize: 'var(--text-2)' },
  '.cm-panel.cm-search [name=close]': {
    width: 'var(--space-9)',
    height: 'var(--space-9)',
    color: 'inherit',
    cursor: 'pointer',
  },
  // It selects all matches, and the editor has only one selection.
  '.cm-search [name=select]': { display: 'none' },
  '.cm-textfield, .cm-button, .cm-button:active': {
    boxSizing: 'border-box',
    minHeight: 'var(--control-small)',
    padding: '0 var(--space-4)',
    border: '1px solid var(--field)',
    borderRadius: 'var(--radius-2)',
    background: 'var(--panel)',
    color: 'inherit',
    font: 'inherit',
    fontSize: 'var(--text-2)',
  },
  '.cm-panels [type=checkbox]': { verticalAlign: 'middle' },
  '.cm-textfield': { width: 'min(12rem, 45%)' },
  '.cm-textfield::placeholder': { color: 'var(--soft)' },
  '.cm-button': { borderColor: 'var(--line)', cursor: 'pointer' },
  '.cm-searchMatch': { background: 'var(--warn)', outline: '1px solid var(--field)' },
  '.cm-searchMatch-selected': { outline: '2px solid var(--ink)' },
}

export const THEME: Extension = [
  syntaxHighlighting(HIGHLIGHTING),
  EditorView.theme({ ...TEXT, ...MARKS, ...DIAGNOSTICS, ...TOOLTIPS, ...SEARCH }),
]
