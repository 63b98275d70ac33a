/** Implements `window.playground`, the API that scripts, lessons, embedding pages and tests call. */

import type * as Reader from '../../formats/reader.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { NO_ACTION } from '../../session/commands/schedule-commands.ts'
import { failedDownloads, retryDownloads } from '../../session/downloads.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { peek, type RunHandle } from '../../session/session.ts'
import { FURTHEST_TICK, type SharedRun } from '../../session/share/link.ts'
import { readInteger } from '../../sim/core/parameters/parameter.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import type { Page } from '../page.ts'
import { pageUrl } from '../route.ts'
import { createCallOrder } from './call-order.ts'
import { playgroundStateOf, readFollowedStamp, readFrame } from './state.ts'
import type { Playground } from './types.ts'

declare global {
  interface Window {
    playground: Playground
  }
}

export type { Playground }

/** The methods that need the file reader. It is large, so it is loaded by the first of them that is called. */
const READING: readonly (keyof Playground)[] = ['load', 'act', 'edit']

/** Copies an argument that has to wait, because its caller may change it for the next call. */
function snapshot(argument: unknown): unknown {
  try {
    return structuredClone(argument)
  } catch {
    // It is not plain data, which the reader will report.
    return argument
  }
}

const NEEDS_WORKERS: readonly (keyof Playground)[] = ['load', 'step', 'play', 'seek', 'act', 'edit']

/** Whether a call may have the nodes compute rounds. The others only read, pause or select. */
function drivesRun(name: keyof Playground, [argument]: readonly unknown[]): boolean {
  if (name === 'twin') return argument !== undefined && argument !== null
  return NEEDS_WORKERS.includes(name) || name === 'undo' || name === 'redo'
}

const lacksWorkers = (): boolean => failedDownloads.get().some(({ kind }) => kind === 'cluster')

export function createApi({ run: handle, language, opening }: Page): Playground {
  const run = peek(handle)
  let reader: typeof Reader
  let readerLoad: Promise<void> | null = null
  const loadReader = async (): Promise<void> => {
    reader = await import('../../formats/reader.ts').catch((error: unknown) => {
      readerLoad = null
      throw error
    })
  }
  const unwrap = async <T>(result: Result<T>): Promise<T> => {
    if (result.ok) return result.value
    const { errors } = language.get().t
    throw new Error(errors[result.error.code](result.error.values))
  }
  /** Rejects a call that needs the cluster if the cluster has failed. */
  const requireCluster = async <T>(done: Promise<T>): Promise<T> => {
    const answer = await done
    const { status, failure } = run.store.get()
    if (status === 'failed') await unwrap(failure ? { ok: false, error: failure } : err('no-cluster'))
    return answer
  }
  /** The page waits for the user to retry the workers' download. A program gets an error instead. */
  const requireWorkers = (send: () => Promise<unknown>): Promise<unknown> => {
    if (lacksWorkers()) return unwrap(err('no-cluster'))
    return new Promise((resolve, reject) => {
      const unwatch = failedDownloads.watch(() => {
        if (lacksWorkers()) unwrap(err('no-cluster')).catch(reject)
      })
      send().then(resolve, reject).finally(unwatch)
    })
  }
  /** Also rejects a move to a tick that a message storm keeps the run from reaching. */
  const requireArrival = async (move: Promise<void>, tick: number): Promise<void> => {
    await requireCluster(run.inWorkers(move))
    const { storm, end } = run.player
    if (storm && tick > end) await unwrap({ ok: false, error: storm })
  }
  /** Uses a valid argument at once, so that calls keep their order even if the caller does not await them. */
  const withValid = async <T, Answer>(
    read: Result<T>,
    use: (value: T) => Answer | Promise<Answer>,
  ): Promise<Answer> => (read.ok ? use(read.value) : unwrap<never>(read))
  const withAction = <T>(action: unknown, use: (clean: unknown) => Promise<Result<T>>): Promise<T> =>
    withValid(
      run.reportError(reader.readActionInput(action, run.store.get().wantedScenario, run.registry)),
      async (clean) => unwrap(await requireCluster(run.inWorkers(use(clean)))),
    )
  const readNode = (node: unknown): Result<number | null> =>
    node === null ? ok(null) : readInteger('node', node, 0, run.store.get().scenario.nodes - 1)

  const api: Playground = {
    async load(input) {
      const read = run.reportError(reader.readScenarioFile(input, run.loadRegistry))
      if (!read.ok) return unwrap(read)
      const loading = run.load(read.value.scenario, { instead: opening.isUnclaimed() })
      const loaded = await requireCluster(run.inWorkers(loading))
      const [error] = read.value.warnings
      if (loaded.ok && error) run.reportError({ ok: false, error })
      return unwrap(loaded)
    },
    async step(rounds = 1) {
      const { cursorTick } = run.player.store.get()
      const { ticksPerRound } = run.trace
      const maxRounds = Math.floor((FURTHEST_TICK - cursorTick) / ticksPerRound)
      const read = readInteger('rounds', rounds, -FURTHEST_TICK, maxRounds)
      const round = Math.floor(cursorTick / ticksPerRound)
      await withValid(read, (count) =>
        requireArrival(run.player.step(count), (round + count) * ticksPerRound),
      )
    },
    play: async () => requireCluster(Promise.resolve(run.player.playThrough())),
    async pause() {
      run.player.pause()
      // Wait for a large cluster to finish its round.
      if (!capabilitiesOf(run).hasTrace) await run.player.step(0)
    },
    seek: (tick) =>
      withValid(readInteger('tick', tick, 0, FURTHEST_TICK), (to) => requireArrival(run.player.seek(to), to)),
    act: (action) => withAction(action, (clean) => run.act(clean)),
    // A getter, because the index counts the actions at the time of the call, which may then wait for its turn.
    get edit(): Playground['edit'] {
      const { actions } = run.store.get().scenario
      return (index, action) =>
        withAction(action, (next) => run.revise([{ old: actions[index] ?? NO_ACTION, next }]))
    },
    undo: async () => run.inWorkers(run.undo()),
    redo: async () => run.inWorkers(run.redo()),
    follow: (member, stamp) =>
      withValid(readFollowedStamp(run, member, stamp), (update) =>
        run.viewState.dispatch({ type: 'follow', update }),
      ),
    select: (node) =>
      withValid(readNode(node), (selected) => run.viewState.dispatch({ type: 'select', node: selected })),
    state: async () => playgroundStateOf(run),
    frame: (async (part?: unknown) => unwrap(await readFrame(run, part))) as Playground['frame'],
    twin: async (scenario) => unwrap(await (await import('./twin.ts')).setComparison(run, scenario)),
    digest: async () => run.digest() ?? unwrap<string>(err('needs-trace')),
    link: async () => unwrap(runLink(run)),
  }
  /** While an incident is open, most calls would read or change the run that waits unseen behind it. */
  const forIncident = (replay: Replay): Partial<Playground> => ({
    load: api.load,
    undo: api.undo,
    // The replay plays even if the waiting run has failed.
    play: async () => replay.play(),
    pause: async () => replay.pause(),
  })
  const dispatch = async (
    name: keyof Playground,
    forRun: Playground[keyof Playground],
    args: unknown[],
  ): Promise<unknown> => {
    if (READING.includes(name)) readerLoad ??= loadReader()
    // Every later call waits for the same promises, so the calls keep their order.
    const pending = [run.memoryGuard.claimLink(), readerLoad]
    for (const promise of pending) if (promise) await promise
    const method = run.replay ? forIncident(run.replay)[name] : forRun
    if (!method) return unwrap(err('incident-open'))
    const call = () => Reflect.apply(method, undefined, args)
    return drivesRun(name, args) ? run.byProgram(call) : call()
  }
  const names = Object.keys(api) as (keyof Playground)[]
  const inOrder = createCallOrder()
  const methodOf =
    (name: keyof Playground) =>
    (...given: unknown[]) => {
      const args = given.map(snapshot)
      const method = api[name]
      const send = () => inOrder(name, () => dispatch(name, method, args))
      if (name === 'load') retryDownloads({ isByUser: false })
      return NEEDS_WORKERS.includes(name) && capabilitiesOf(run).hasScenario ? requireWorkers(send) : send()
    }
  const methods = names.map((name) => [name, methodOf(name)])
  return Object.fromEntries(methods)
}

/**
 * Returns the link to the run at its cursor, with optional overrides. Fails if the run is too long for a
 * link.
 */
export function runLink(run: RunHandle, overrides?: Partial<SharedRun>): Result<string> {
  const fragment = run.fragment(overrides)
  return fragment.ok ? ok(new URL(fragment.value, pageUrl()).href) : fragment
}
