/** Keeps the edges of a listing from cutting through a line. */
import type { Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { LINE_HEIGHT } from './theme.ts'

/** CSS scroll snapping would follow line elements that CodeMirror replaces. */
const snapToLines = ViewPlugin.define((view) => {
  const { scrollDOM } = view
  const snap = (): void => {
    const { scrollTop } = scrollDOM
    const { top } = view.lineBlockAtHeight(scrollTop + view.defaultLineHeight / 2)
    const distance = Math.abs(top - scrollTop)
    // Further away, the edge is inside a wrapped line, which the reader must be able to scroll through.
    if (distance >= 1 && distance <= view.defaultLineHeight / 2) scrollDOM.scrollTop = top
  }
  scrollDOM.addEventListener('scrollend', snap)
  return { destroy: () => scrollDOM.removeEventListener('scrollend', snap) }
})

export const WHOLE_LINES: Extension = [
  EditorView.theme({
    '&': { maxHeight: `round(down, 100%, ${LINE_HEIGHT})` },
    '.cm-scroller .cm-content': { paddingBlock: 0 },
  }),
  snapToLines,
]
