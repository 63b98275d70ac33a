import type { Run } from '../../run/run.ts'
import { requestZoom, ZOOM_STEP } from '../../views/graph/zoom-requests.ts'
import { killOrRestart, toggleBeside, togglePlay, togglePresenting } from '../commands.ts'
import {
  changeSpeed,
  click,
  playFaster,
  seekEnd,
  showNextView,
  toggleFollow,
  toggleObserver,
} from '../later-commands.ts'
import { hearKeys } from './hear-keys.ts'
import { isForPage, isLeftToPage } from './key-owner.ts'

/** What the keys do beside the run itself. */
export interface KeyboardListener {
  openHelp(): void
  openBreaking(): void
}

type KeyCommand = (run: Run, listener: KeyboardListener) => void

const COMMANDS: Readonly<Record<string, KeyCommand>> = {
  ' ': (run) => togglePlay(run),
  ArrowRight: (run) => void run.player.nextRound(),
  ArrowLeft: (run) => void run.player.step(-1),
  // Presenters' clickers send these.
  PageDown: (run) => click(run, 1),
  PageUp: (run) => click(run, -1),
  '.': (run) => togglePlay(run),
  // The keys of film editors: back, halt, on; pressed again, faster.
  j: (run) => playFaster(run, true),
  k: (run) => run.player.pause(),
  l: (run) => playFaster(run, false),
  '[': (run) => void run.player.stepMessage(-1),
  ']': (run) => void run.player.stepMessage(1),
  n: (run) => void run.player.runToNews(),
  Home: (run) => void run.player.seek(0),
  End: seekEnd,
  r: (run) => void run.reset(),
  v: showNextView,
  e: toggleObserver,
  b: toggleBeside,
  f: followSelected,
  p: togglePresenting,
  i: () => requestZoom(ZOOM_STEP),
  o: () => requestZoom(1 / ZOOM_STEP),
  '+': (run) => changeSpeed(run, 1),
  '=': (run) => changeSpeed(run, 1),
  '-': (run) => changeSpeed(run, -1),
  Delete: strikeSelected,
  Backspace: strikeSelected,
  Escape: (run) => {
    const { selected, present } = run.looks.get()
    run.looks.set(selected === null && present ? { present: false } : { selected: null })
  },
  x: (_run, listener) => listener.openBreaking(),
  '?': (_run, listener) => listener.openHelp(),
}

/** What a key does only once while it is held. */
const ONCE: ReadonlySet<string> = new Set([...' .rjklnvebfpx?', 'Delete', 'Backspace'])

/** Listens to the keys of the whole page; the answer ends it. */
export function listenToKeys(run: Run, listener: KeyboardListener): () => void {
  return hearKeys({
    isFirst: isForPage,
    isLeft: isLeftToPage,
    commandOf({ ctrlKey, metaKey, shiftKey, repeat }, key) {
      if (ctrlKey || metaKey) return key === 'z' && !shiftKey ? () => void run.undo() : null
      if (!Object.hasOwn(COMMANDS, key)) return null
      return () => {
        if (!repeat || !ONCE.has(key)) COMMANDS[key]?.(run, listener)
      }
    },
  })
}

function followSelected(run: Run): void {
  const { selected } = run.looks.get()
  if (selected !== null) toggleFollow(run, selected)
}

function strikeSelected(run: Run): void {
  const { selected } = run.looks.get()
  if (selected !== null) killOrRestart(run, selected)
}
