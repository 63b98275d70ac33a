/** The one door: what scripts, lessons, embedding pages and tests call, on `window.playground`. */
import { readWhole } from '../../core/parameter.ts'
import { bad, good, type Result } from '../../core/problem.ts'
import type { LaterMessages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import { FURTHEST_TICK, type Shared } from '../../run/share/link.ts'
import { pageAddress } from '../page-address.ts'
import { followedOf, frameOf, stateOf } from './door-state.ts'
import type { Playground } from './playground.ts'

declare global {
  interface Window {
    playground: Playground
  }
}

export type { Playground }

/** The door to a run; `fetchWords` answers with the page's language at the time. */
export function createDoor(run: Run, fetchWords: () => Promise<LaterMessages>): Playground {
  const accept = async <T>(result: Result<T>): Promise<T> => {
    if (result.ok) return result.value
    const { problems } = await fetchWords()
    throw new Error(problems[result.problem.code](result.problem.values))
  }
  /** Whoever asks for what a cluster has to do is told when there is none. */
  const runs = async <T>(done: Promise<T>): Promise<T> => {
    const answer = await done
    if (run.store.get().status === 'failed') await accept(bad('no-cluster'))
    return answer
  }
  const readNode = (name: string, node: unknown): Promise<number> =>
    accept(readWhole(name, node, 0, run.store.get().scenario.nodes - 1))

  return {
    load: async (scenario) => accept(await runs(run.load(scenario))),
    async step(rounds = 1) {
      const { cursorTick } = run.player.store.get()
      const { ticksPerRound } = run.trace
      const most = Math.floor((FURTHEST_TICK - cursorTick) / ticksPerRound)
      await runs(run.player.step(await accept(readWhole('rounds', rounds, -FURTHEST_TICK, most))))
    },
    play: async () => runs(Promise.resolve(run.player.play())),
    pause: async () => run.player.pause(),
    seek: async (tick) => runs(run.player.seek(await accept(readWhole('tick', tick, 0, FURTHEST_TICK)))),
    act: async (action) => accept(await runs(run.act(action))),
    edit: async (index, action) => accept(await runs(run.edit(index, action))),
    undo: async () => run.undo(),
    follow: async (member, stamp) =>
      run.looks.set({ followed: await accept(followedOf(run, member, stamp)) }),
    select: async (node) => run.looks.set({ selected: node === null ? null : await readNode('node', node) }),
    state: async () => stateOf(run),
    frame: async () => frameOf(run),
    twin: async (scenario) => accept(await (await import('./twin-door.ts')).twinAfter(run, scenario)),
    digest: async () => run.digest(),
    link: async () => accept(linkOf(run)),
  }
}

/** The address that opens this run at its cursor, or as `said` says, unless it is too long for one. */
export function linkOf(run: Run, said?: Partial<Shared>): Result<string> {
  const fragment = run.fragment(said)
  return fragment.ok ? good(new URL(fragment.value, pageAddress()).href) : fragment
}
