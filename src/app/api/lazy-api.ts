/**
 * A stub of `window.playground` that exists from the start and loads the implementation on the first call.
 */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Playground } from './api.ts'

/** Same interface as `createApi`, without adding it to the opening page. */
export function createLazyApi(run: Run, fetchMessages: () => Promise<Messages>): Playground {
  const api = async (): Promise<Playground> => (await import('./api.ts')).createApi(run, fetchMessages)
  return {
    load: async (scenario) => (await api()).load(scenario),
    step: async (rounds) => (await api()).step(rounds),
    play: async () => (await api()).play(),
    pause: async () => (await api()).pause(),
    seek: async (tick) => (await api()).seek(tick),
    act: async (action) => (await api()).act(action),
    edit: async (index, action) => (await api()).edit(index, action),
    undo: async () => (await api()).undo(),
    redo: async () => (await api()).redo(),
    follow: async (member, stamp) => (await api()).follow(member, stamp),
    select: async (node) => (await api()).select(node),
    state: async () => (await api()).state(),
    frame: (async (part: never) => (await api()).frame(part)) as Playground['frame'],
    twin: async (...scenario) => (await api()).twin(...scenario),
    digest: async () => (await api()).digest(),
    link: async () => (await api()).link(),
  }
}
