/** The page's keyboard shortcuts. */

import { addMoment } from '../../features/course/page/playlist/add-moment.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { peek, type Run, type Session } from '../../session/session.ts'
import { isTruthHidden, observerOf } from '../../session/view-as.ts'
import { err } from '../../sim/core/result.ts'
import { ZOOM_STEP } from '../../views/graph/use-zoom.ts'
import type { Page } from '../page.ts'
import {
  changeSpeed,
  killOrRestart,
  playFaster,
  showNextView,
  skipForward,
  toggleFollow,
  toggleObserver,
  togglePlay,
  togglePresenting,
  toggleSplitView,
} from '../playground/commands.ts'
import { breakInSecret } from '../playground/view-as/secret-fault.ts'
import { addKeyListener, isTypedWithAlt } from './key-listener.ts'

type KeyCommands<Target> = Readonly<Record<string, (run: Target, page: Page) => void>>

const COMMANDS: KeyCommands<Session> = {
  ' ': (_run, page) => togglePlay(page),
  ArrowRight: (_run, page) => skipForward(page, 'round'),
  ArrowLeft: (run) => run.controls.skip(-1, 'round'),
  // Presenters' clickers send these.
  PageDown: (run, page) => skipForward(page, run.viewState.get().clicker),
  PageUp: (run) => run.controls.skip(-1, run.viewState.get().clicker),
  '.': (_run, page) => togglePlay(page),
  // As in video editors: backward, pause, forward. Pressing again speeds up.
  j: (_run, page) => playFaster(page, true),
  k: (run) => run.controls.pause(),
  l: (_run, page) => playFaster(page, false),
  '[': (run) => run.controls.skip(-1, 'message'),
  ']': (_run, page) => skipForward(page, 'message'),
  n: (_run, page) => skipForward(page, 'event'),
  Home: (run) => run.controls.seek(0),
  End: ({ controls }) => controls.seek(controls.end),
  r: (run) => void run.reset(),
  v: showNextView,
  b: toggleSplitView,
  p: togglePresenting,
  i: (_run, page) => page.graph.set({ zoom: { factor: ZOOM_STEP } }),
  o: (_run, page) => page.graph.set({ zoom: { factor: 1 / ZOOM_STEP } }),
  '+': (run) => changeSpeed(run, 1),
  '=': (run) => changeSpeed(run, 1),
  '-': (run) => changeSpeed(run, -1),
  Escape: ({ replay, viewState }) => {
    if ((replay?.store ?? viewState).get().selected === null) {
      // On a slide, Escape returns the keys to the deck, and the picture must stay as it is.
      if (document.documentElement.dataset.embedded !== 'true') viewState.set({ present: false })
    } else if (replay) replay.select(null)
    else viewState.dispatch({ type: 'select', node: null })
  },
  '?': (_run, page) => page.open({ kind: 'help' }),
}

/** Keys that do not auto-repeat. */
const NO_REPEAT: ReadonlySet<string> = new Set([...' .rjklnvebfpax?', 'Delete', 'Backspace'])

/** Keys that act on a simulated run. In a real cluster's logs they say why they cannot. */
const SIMULATION_COMMANDS: KeyCommands<Run> = {
  a: (_run, page) => addMoment(page),
  e: toggleObserver,
  f: followSelected,
  x: breakSomething,
  Delete: killOrRestartSelected,
  Backspace: killOrRestartSelected,
}

/** Keys that also work on the Lessons and Experiments pages. */
const ON_EVERY_PAGE: ReadonlySet<string> = new Set('p?')

/** An editor whose undo key must not undo a change to the run. */
const OWN_UNDO = '[data-own-undo]'

/** Installs the page's shortcuts. Returns a function that removes them. */
export function installShortcuts(page: Page): () => void {
  const run = peek(page.run)
  return addKeyListener((event, key) => {
    const { ctrlKey, metaKey, shiftKey, repeat, target } = event
    if (page.route.get().page !== 'playground' && !ON_EVERY_PAGE.has(key)) return null
    const hasOwnUndo = target instanceof Element && target.closest(OWN_UNDO) !== null
    if (metaKey || (ctrlKey && !isTypedWithAlt(event)))
      return key === 'z' && !hasOwnUndo ? () => void (shiftKey ? run.redo() : run.undo()) : null
    const isCommon = Object.hasOwn(COMMANDS, key)
    if (!isCommon && !Object.hasOwn(SIMULATION_COMMANDS, key)) return null
    return () => {
      const { simulation } = run
      // A held key would request rounds faster than thousands of nodes can run them.
      const isBehind =
        simulation && !capabilitiesOf(run).hasTrace && simulation.player.store.get().destinationTick !== null
      if (repeat && (NO_REPEAT.has(key) || isBehind)) return
      if (isCommon) COMMANDS[key]?.(run, page)
      else if (simulation) SIMULATION_COMMANDS[key]?.(simulation, page)
      else run.reportError(err('incident-open'))
    }
  })
}

function breakSomething(run: Run, page: Page): void {
  const observer = observerOf(run)
  if (observer !== null && isTruthHidden(run)) void breakInSecret(run, observer)
  else page.open({ kind: 'faults', target: 'anything' })
}

function followSelected(run: Run): void {
  const { selected } = run.viewState.get()
  if (selected !== null) toggleFollow(run, selected)
}

function killOrRestartSelected(run: Run): void {
  const { selected } = run.viewState.get()
  if (selected !== null) killOrRestart(run, selected)
}
