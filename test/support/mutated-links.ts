import { writeFragment } from '../../src/session/share/link.ts'
import type { Rng } from '../../src/sim/core/math/rng.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { scenarioOf } from './play.ts'

const shared = {
  scenario: scenarioOf({
    nodes: 9,
    params: { exchange: 'push-pull', fanout: 2 },
    actions: [
      { at: 40, kind: 'kill', node: 3 },
      { at: 90, kind: 'restart', node: 3 },
    ],
  }),
  tick: 120,
  viewState: {
    selected: 4,
    view: 'graph',
    beside: 'table',
    pair: { observer: 4, subject: 3 },
    observer: 2,
    muted: ['live', 'message list'],
    followed: { member: 3, stamp: 1750 },
  },
  digest: '0123456789abcdef',
}
const { viewState, ...others } = shared
const TEXT = JSON.stringify({ ...others, ...viewState })
const WORDS = [
  '__proto__',
  'constructor',
  '1e309',
  '-1',
  'null',
  '[]',
  '{}',
  '""',
  '9'.repeat(40),
  '\\u0000',
  'true',
]

/** Returns a corrupted or forged link, mutated in either its encoded or its decoded form. */
export function mutateLink(rng: Rng): string {
  const inside = rng.below(2) === 0
  let text = inside ? TEXT : writeFragment(shared, WORKER_REGISTRY).slice(5)
  for (let i = 1 + rng.below(4); i > 0; i--) {
    const at = rng.below(text.length + 1)
    const end = Math.min(text.length, at + rng.below(12))
    const put = [
      () => '',
      () => WORDS[rng.below(WORDS.length)] as string,
      () => String.fromCharCode(rng.below(0x3000)),
      () => text.slice(at, end).repeat(2 + rng.below(3)),
    ][rng.below(4)] as () => string
    text = text.slice(0, at) + put() + text.slice(end)
  }
  return `#run=${inside ? Buffer.from(text).toString('base64url') : text}`
}
