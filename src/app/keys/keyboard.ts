import type { Run } from '../../run/run.ts'
import { toggleBeside, togglePlay, togglePresenting } from '../commands.ts'
import {
  changeSpeed,
  click,
  killOrRestart,
  playFaster,
  seekEnd,
  showNextView,
  toggleFollow,
  toggleObserver,
} from '../later-commands.ts'
import { keyName } from './key-name.ts'
import { isForPage, isLeftToPage } from './key-owner.ts'

/** What the keys do beside the run itself. */
export interface KeyboardListener {
  openHelp(): void
  openBreaking(): void
}

type KeyCommand = (run: Run, listener: KeyboardListener) => void

const COMMANDS: Readonly<Record<string, KeyCommand>> = {
  ' ': (run) => togglePlay(run),
  ArrowRight: (run) => void run.player.step(1),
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
  /** Whether the last that moved the focus was a click, and not the Tab key. */
  let clicked = false
  let taken: string | null = null
  const hear = (event: KeyboardEvent, isPages: (key: string) => boolean): void => {
    const key = keyName(event)
    if (event.defaultPrevented || event.altKey || !isPages(key)) return
    const undoes = (event.ctrlKey || event.metaKey) && key === 'z' && !event.shiftKey
    const command = Object.hasOwn(COMMANDS, key) ? COMMANDS[key] : undefined
    if (!undoes && (!command || event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    event.stopPropagation()
    taken = event.key
    if (event.repeat && ONCE.has(key)) return
    if (undoes) void run.undo()
    else command?.(run, listener)
  }
  const over = new AbortController()
  const [early, late] = [{ capture: true, signal: over.signal }, { signal: over.signal }]
  const touch = (): void => {
    clicked = true
  }
  window.addEventListener('mousedown', touch, early)
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Tab') clicked = false
      hear(event, (key) => isForPage(event, key, clicked))
    },
    early,
  )
  window.addEventListener('keydown', (event) => hear(event, (key) => isLeftToPage(event, key)), late)
  // Some browsers press a button when the key comes up, whatever became of its going down.
  window.addEventListener(
    'keyup',
    (event) => {
      if (event.key === taken) event.preventDefault()
      taken = null
    },
    early,
  )
  return () => over.abort()
}

function followSelected(run: Run): void {
  const { selected } = run.looks.get()
  if (selected !== null) toggleFollow(run, selected)
}

function strikeSelected(run: Run): void {
  const { selected } = run.looks.get()
  if (selected !== null) killOrRestart(run, selected)
}
