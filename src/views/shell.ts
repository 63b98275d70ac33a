/** What the page offers its views: one command to open things, and the state that views share with the shell. */
import { createContext, useContext } from 'react'
import type { TimelineMark } from '../model/event-marks.ts'
import type { GestureKey } from '../session/rerun/commands.ts'
import type { Store } from '../session/store.ts'
import type { MainParameter } from '../sim/core/parameters/main-parameter.ts'
import type { Code } from '../sim/core/user-code/custom-protocol.ts'
import type { StagePictures } from './canvas/stage-pictures.tsx'
import type { MenuRequest } from './menu-request.ts'

/** The dialogs that a view can open. Those that only the shell opens are in `src/app/page.ts`. */
export type ViewDialog = { readonly kind: 'faults'; readonly target: MenuRequest | 'anything' }

export type ViewRequest =
  | ViewDialog
  /** The line is 1-based. A text replaces the one in the editor. */
  | { readonly kind: 'editor'; readonly line?: number; readonly text?: string }
  | { readonly kind: 'tasks' }

export interface EditorState {
  /** The line at which the editor opened; null while it is closed. */
  readonly line: number | null
  /** The text of a file that has been opened, until the editor has taken it. */
  readonly openedText: string | null
  /** What the editor shows; null while it is not on screen. */
  readonly code: Omit<Code, 'members'> | null
  /** Runs what the editor shows, or points out its error. Null unless that differs from the running script. */
  readonly runEdit: (() => Promise<{ readonly ok: boolean }>) | null
  /** The undo histories of editors that have closed, each with the text that it led to. */
  readonly histories: readonly { readonly text: string; readonly json: unknown }[]
}

interface GraphState {
  /** An empty element over the visible graph, into which a panel can put a form with a portal. */
  readonly slot: HTMLElement | null
  /** The last press of a zoom key, which the visible graphs follow. */
  readonly zoom: { readonly factor: number } | null
  /** The partition that the user is drawing. Its side A is null until there is a line. */
  readonly partition: { readonly sideA: ReadonlySet<number> | null } | null
}

/** The slider beside the picture, for a view that draws its value. Calls with the same gesture are one undo step. */
export interface OfferedSlider {
  readonly range: MainParameter
  readonly value: number
  describe(value: number): string
  /** Moves the thumb. The run follows at once if it is short enough. */
  drag(value: number, gesture: GestureKey): void
  change(value: number, gesture: GestureKey): void
  /** Keeps the focus member, and sets `isHeld`. */
  hold(): void
}

export interface Shell {
  open(request: ViewRequest): void
  close(kind: 'editor'): void
  readonly editor: Store<EditorState>
  readonly graph: Store<GraphState>
  /** The protocol's slider, unless it is absent or locked, and whether the user is at work on it, so that axes must hold. */
  readonly timeout: Store<{ readonly slider: OfferedSlider | null; readonly isHeld: boolean }>
  readonly pictures: Store<StagePictures>
  /** The marks that a view adds to the timeline. */
  readonly timeline: Store<{ readonly marks: readonly TimelineMark[] }>
}

/** Holds the whole page. Views may not import its type, so they see only this part of it. */
export const PageContext = createContext<Shell | null>(null)

export function useShell(): Shell {
  const shell = useContext(PageContext)
  if (shell === null) throw new Error('no page is provided here')
  return shell
}
