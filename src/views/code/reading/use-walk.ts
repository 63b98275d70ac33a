import { type KeyboardEvent, useRef, useState } from 'react'
import type { Scenario } from '../../../core/scenario.ts'
import type { Run } from '../../../run/run.ts'
import type { CallStep } from '../../../trace/questions/calls.ts'
import { useLooks, usePlayer, useRun } from '../../use-run.ts'
import type { NearCalls } from './use-call.ts'
import type { CallFollowing } from './use-followed.ts'
import { changeBeside } from './walk.ts'

export interface Walk {
  /** Which step is on the page. */
  readonly at: number
  goTo(step: number): void
  /** To the next line or the last, on into the call beside it where this one ends. */
  line(way: -1 | 1): void
  /** To where something changes or is sent, or else to the end of the call, and only from there on into the one beside it. */
  change(way: -1 | 1): void
  /** To where a line of the text runs next, in this call or a later one. */
  run(line: number): void
  /** The line that was looked for from here, when it does not run soon. */
  readonly missed: number | null
  onKeyDown(event: KeyboardEvent): void
}

/** Where somebody stands who looks for a line. */
interface SearchStart {
  readonly scenario: Scenario
  /** Null while it plays: then it is another all the time. */
  readonly cursorTick: number | null
  readonly step: CallStep | null
}

function isSame(one: SearchStart, other: SearchStart): boolean {
  return one.scenario === other.scenario && one.cursorTick === other.cursorTick && one.step === other.step
}

/** Goes through the steps of one call after the other. */
export function useWalk(run: Run, { shown, find }: CallFollowing, calls: NearCalls): Walk {
  const here: SearchStart = {
    scenario: useRun(run, ({ scenario }) => scenario),
    cursorTick: usePlayer(run, ({ playing, cursorTick }) => (playing ? null : cursorTick)),
    step: useLooks(run, ({ step }) => step),
  }
  const now = useRef(here)
  now.current = here
  const [missed, setMissed] = useState<{ readonly line: number; readonly from: SearchStart } | null>(null)
  /** Whoever goes back line by line comes to the end of the call before. */
  const [comesBack, setComesBack] = useState(false)
  const followed = shown?.followed ?? null
  const steps = followed?.steps ?? []
  const last = Math.max(0, steps.length - 1)
  const position = shown?.call.position
  const at = here.step?.position === position ? Math.min(here.step?.step ?? 0, last) : comesBack ? last : 0
  const setAt = (step: number): void => {
    if (position !== undefined) run.looks.set({ step: { position, step } })
  }

  const leave = (way: -1 | 1, toItsEnd = way < 0): void => {
    setComesBack(toItsEnd)
    void calls.go(way)
  }
  const goTo = (step: number | null, way: -1 | 1): void => {
    if (step === null || step < 0 || step > last || followed === null) leave(way)
    else setAt(step)
  }
  const line = (way: -1 | 1): void => goTo(at + way, way)
  const change = (way: -1 | 1): void => {
    const end = way > 0 ? last : 0
    goTo((followed && changeBeside(followed, at, way)) ?? (at === end ? null : end), way)
  }
  const runLine = async (number: number): Promise<void> => {
    const next = steps.findIndex((step, i) => i > at && step.line === number)
    if (next >= 0) return setAt(next)
    setMissed(null)
    // Whoever looks for a line wants to be led there, and not to be carried on meanwhile.
    if (calls.isPlaying) run.player.pause()
    const { cursorTick } = run.player.store.get()
    const from = { ...here, cursorTick }
    // While it plays no call is on the page.
    const found = await find(calls.call ?? { tick: Math.ceil(cursorTick) - 1 }, number)
    // To find it may take so long that one has gone elsewhere.
    if (!isSame(from, now.current)) return
    if (!found) return setMissed({ line: number, from })
    const step = found.steps.findIndex((one) => one.line === number)
    await calls.goTo(found.call, step)
  }
  const commands: Readonly<Record<string, () => void>> = {
    ArrowDown: () => line(1),
    ArrowUp: () => line(-1),
    'Shift ArrowDown': () => change(1),
    'Shift ArrowUp': () => change(-1),
    ArrowRight: () => leave(1),
    ArrowLeft: () => leave(-1, false),
    Home: () => setAt(0),
    End: () => setAt(last),
  }
  return {
    at,
    goTo: setAt,
    line,
    change,
    run: (number) => void runLine(number),
    missed: missed && isSame(missed.from, here) ? missed.line : null,
    onKeyDown(event) {
      if (event.ctrlKey || event.metaKey || event.altKey) return
      const key = event.shiftKey ? `Shift ${event.key}` : event.key
      const command = Object.hasOwn(commands, key) ? commands[key] : undefined
      if (!command) return
      event.preventDefault()
      event.stopPropagation()
      command()
    },
  }
}
