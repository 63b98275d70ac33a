/** Creates the page's state, and carries out its commands to open and close things. */

import { createStore, watchPart } from '../session/store.ts'
import { refusesForSecrecy } from '../session/view-as.ts'
import { showView } from '../session/view-state.ts'
import { createOpening } from './opening.ts'
import { NO_PROMPT, type OpenDialogs, type OpenRequest, type Page } from './page.ts'
import { FRESH_GUIDE } from './playground/guide/guide-state.ts'
import { asksForLogs, LOGS } from './route.ts'

export type PageParts = Pick<Page, 'run' | 'route' | 'preferences' | 'language'>

export function createPage(parts: PageParts): Page {
  const { run, route } = parts
  const dialogs = createStore<OpenDialogs>({})
  const features = new Map<(page: Page) => unknown, unknown>()

  function open(request: OpenRequest): void {
    // These show the faults, or the other nodes' variables.
    if (['faults', 'settings', 'editor'].includes(request.kind) && refusesForSecrecy(run)) return
    if (request.kind === 'editor') {
      page.editor.set({ line: request.line ?? 1, openedText: request.text ?? page.editor.get().openedText })
      // The graph takes the place of the Code view.
      showView(run.viewState, 'graph')
      run.viewState.set({ beside: null })
    } else if (request.kind === 'tasks') route.navigate({ page: 'lessons', at: 'tasks' })
    // The empty form has an address, so that the manual can link to it.
    else if (request.kind === 'logs' && !request.files) route.navigate({ at: LOGS })
    else dialogs.set({ [request.kind]: request })
  }

  const page: Page = {
    ...parts,
    open,
    close(kind) {
      if (kind === 'editor') page.editor.set({ line: null })
      else dialogs.set({ [kind]: undefined })
      if (kind === 'logs' && asksForLogs(route.get())) route.update({ at: null })
    },
    dialogs,
    opening: createOpening(run, route),
    editor: createStore({ line: null, openedText: null, code: null, runEdit: null, histories: [] }),
    graph: createStore({ slot: null, zoom: null, partition: null }),
    timeout: createStore({ slider: null, isHeld: false }),
    pictures: createStore({ first: null, second: null }),
    timeline: createStore({ marks: [] }),
    layout: createStore({ hasFirstScreen: false }),
    guide: createStore(FRESH_GUIDE),
    course: createStore({ completed: null, printNavigation: null, fileWarning: null }),
    forms: createStore({ draft: null, question: null, pasted: null, leftOut: null }),
    prompt: createStore(NO_PROMPT),
    backups: createStore({ offer: null }),
    feature<State>(create: (page: Page) => State): State {
      if (!features.has(create)) features.set(create, create(page))
      return features.get(create) as State
    },
  }

  watchPart(route, 'navigations', () => {
    // The dialog that reads logs stays, because they open on whichever page is showing.
    for (const kind of Object.keys(dialogs.get())) if (kind !== 'logs') dialogs.set({ [kind]: undefined })
  })
  return page
}
