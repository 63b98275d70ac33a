/** Draws line marks in CodeMirror. The notes are generated content, so they cannot be selected or copied. */
import { StateEffect, StateField, type Text } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { LineMark } from './line-marks.ts'

export const setLineMarks = StateEffect.define<readonly LineMark[]>()

export const LINE_MARKS = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(decorations, { effects, docChanged, newDoc }) {
    const marks = effects.find((effect) => effect.is(setLineMarks))?.value
    if (marks) return decorate(newDoc, marks)
    return docChanged ? Decoration.none : decorations
  },
  provide: (field) => EditorView.decorations.from(field),
})

function decorate(doc: Text, marks: readonly LineMark[]): DecorationSet {
  const ranges = marks
    .filter(({ line }) => line <= doc.lines)
    .map(({ line, notes, isHighlighted }) =>
      Decoration.line({
        class: isHighlighted ? 'cm-marked' : '',
        attributes: notes.length > 0 ? { 'data-note': notes.join(' · ') } : {},
      }).range(doc.line(line).from),
    )
  return Decoration.set(ranges, true)
}
