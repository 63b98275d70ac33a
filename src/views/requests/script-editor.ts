/** The script editor is a column of the page, beside the views. The Code view asks for it here. */
import type { Session } from '../../session/session.ts'
import { createStore } from '../../session/store.ts'
import { showView } from '../../session/view-state.ts'

/** `request` is null while the editor is closed. Its line is 1-based. */
export const scriptEditor = createStore<{ readonly request: { readonly line: number } | null }>({
  request: null,
})

/** Opens the editor at a line. The graph takes the place of the Code view. */
export function openScriptEditor({ viewState }: Session, line: number): void {
  scriptEditor.set({ request: { line } })
  showView(viewState, 'graph')
  viewState.set({ beside: null })
}

export function closeScriptEditor(): void {
  scriptEditor.set({ request: null })
}

/** The text of a file that has been opened, until the editor has taken it. */
export const openedScript = createStore<{ readonly text: string | null }>({ text: null })
