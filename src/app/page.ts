/** The page's state. One object owns all of it, and components get that object with `usePage`. */

import type { PracticeSlider, QuestionPhase } from '../features/course/lesson.ts'
import type { LessonJson } from '../features/course/lesson-file.ts'
import type { FormState } from '../features/experiments/page/form-state.ts'
import type { RunHandle } from '../session/session.ts'
import type { Store, Watched } from '../session/store.ts'
import type { InputError } from '../sim/core/result.ts'
import { type Shell, useShell, type ViewDialog, type ViewRequest } from '../views/shell.ts'
import type { Opening } from './opening.ts'
import type { PageLanguage } from './page-language.ts'
import type { GuideState } from './playground/guide/guide-state.ts'
import type { Preferences } from './preferences.ts'
import type { Router } from './route.ts'

/** What to share: the run, the Lessons or Experiments page that is showing, or a custom lesson. */
export type ShareContent = 'run' | 'page' | LessonJson

/** Every dialog, with what it needs to open. `overlays.tsx` renders them. */
type DialogRequest =
  | ViewDialog
  | { readonly kind: 'settings' }
  | { readonly kind: 'help' }
  | { readonly kind: 'share'; readonly content: ShareContent }
  /** With files, the dialog reads them. */
  | { readonly kind: 'logs'; readonly files?: readonly File[] }

export type OpenRequest = DialogRequest | ViewRequest

/** The open dialogs by kind. One can cover another, as when logs are dropped on the settings. */
export type OpenDialogs = { readonly [Request in DialogRequest as Request['kind']]?: Request }

/**
 * What a lesson or an exercise shows: a question, a playlist's stop, the closing practice, a form in the panel, a
 * table to fill in on the stage, or a worked table in place of a run.
 */
export type LayoutStep = 'question' | 'stop' | 'practice' | 'form' | 'table' | 'worked'

/** What features tell the shell about its layout. */
interface Layout {
  /** Until the first screen has loaded, nothing that can wait competes with it for the network. */
  readonly hasFirstScreen: boolean
  /** Whether the page was embedded without a run or a lesson to show. */
  readonly linksToFullPage?: boolean
  /** Whether the page was embedded to show a lesson. There would be no way back from closing that. */
  readonly isLessonFrame?: boolean
  readonly step?: LayoutStep
  readonly phase?: QuestionPhase
  readonly isPreparing?: boolean
  /** The slider of a lesson's closing exercise, which takes the place of the protocol's. */
  readonly taskSlider?: PracticeSlider
}

interface CourseState {
  /** The latest completion since the page was opened. Each is a new object. */
  readonly completed: { readonly name: string } | null
  /** The number of the navigation that is to end in printing a question. */
  readonly printNavigation: number | null
  /** A lesson file's warning that it names no edition. The lesson's fragment cannot show it, because it names one. */
  readonly fileWarning: { readonly fragment: string; readonly warning: InputError | undefined } | null
}

/** The side panel's prompt, for the live region. */
export interface Prompt {
  readonly text: string
  /** What to do next, as a sentence; empty if there is nothing to do. */
  readonly action: string
  /** Whether the text says what has just happened, so that the caption and the events would repeat it. */
  readonly isNarration: boolean
  /** How often the user has asked to hear it again. */
  readonly repeats: number
  /** Says what is new in a comparison. The run's own narrator then tells only the faults. It returns null while it cannot tell yet. */
  readonly narrate: ((isRepeated: boolean) => string | null) | null
}

export const NO_PROMPT: Prompt = { text: '', action: '', isNarration: false, repeats: 0, narrate: null }

/** The runs that earlier frames with this link have left. */
interface BackupOffer {
  readonly count: number
  restore(): Promise<void>
  discard(): void
}

export interface Page extends Shell {
  /** The session, for commands. A component renders from its `run` prop, through `useLive`. */
  readonly run: RunHandle
  readonly route: Router
  readonly preferences: Store<Preferences>
  readonly language: Watched<PageLanguage>
  readonly opening: Opening
  /** Opens a dialog, the editor, the tasks or an experiment. */
  open(request: OpenRequest): void
  close(kind: DialogRequest['kind'] | 'editor'): void
  readonly dialogs: Watched<OpenDialogs>
  readonly layout: Store<Layout>
  readonly guide: Store<GuideState>
  readonly course: Store<CourseState>
  readonly forms: Store<FormState>
  readonly prompt: Store<Prompt>
  readonly backups: Store<{ readonly offer: BackupOffer | null }>
  /** Returns a feature's own state. `create` runs once for each page. */
  feature<State>(create: (page: Page) => State): State
}

export function usePage(): Page {
  return useShell() as Page
}
