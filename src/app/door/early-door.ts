/** A stub of `window.playground` that exists from the start and loads the implementation on the first call. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import type { Playground } from './door.ts'

/** Same interface as `createApi`, without adding it to the opening page. */
export function openDoor(run: Run, fetchWords: () => Promise<Messages>): Playground {
  const door = async (): Promise<Playground> => (await import('./door.ts')).createDoor(run, fetchWords)
  return {
    load: async (scenario) => (await door()).load(scenario),
    step: async (rounds) => (await door()).step(rounds),
    play: async () => (await door()).play(),
    pause: async () => (await door()).pause(),
    seek: async (tick) => (await door()).seek(tick),
    act: async (action) => (await door()).act(action),
    edit: async (index, action) => (await door()).edit(index, action),
    undo: async () => (await door()).undo(),
    follow: async (member, stamp) => (await door()).follow(member, stamp),
    select: async (node) => (await door()).select(node),
    state: async () => (await door()).state(),
    frame: async () => (await door()).frame(),
    twin: async (...scenario) => (await door()).twin(...scenario),
    digest: async () => (await door()).digest(),
    link: async () => (await door()).link(),
  }
}
