/** Maps faults to icons. */
import type { Fault } from '../../sim/core/actions/fault.ts'
import type { IconName } from '../../ui/icon.tsx'

const BY_KIND: Readonly<Record<string, IconName>> = {
  kill: 'cross',
  restart: 'reset',
  crash: 'bolt',
  freeze: 'pause',
  thaw: 'play',
  leave: 'leave',
  join: 'plus',
  sync: 'check',
  heal: 'check',
  partition: 'split',
  region: 'region',
  swizzle: 'shuffle',
  reorder: 'shuffle',
  drop: 'cross',
  delay: 'slow',
  deliver: 'step',
  duplicate: 'copy',
  flip: 'bit',
  write: 'list',
  delete: 'trash',
}

/** Fallback icons by fault category. */
const BY_CATEGORY: Readonly<Record<Fault['category'], IconName>> = {
  process: 'bolt',
  slowdown: 'slow',
  clock: 'clock',
  omission: 'cut',
  delay: 'slow',
  duplication: 'copy',
  corruption: 'bit',
  message: 'letter',
  recovery: 'check',
  choice: 'letter',
}

export function faultIcon({ kind, category }: Pick<Fault, 'kind' | 'category'>): IconName {
  return (Object.hasOwn(BY_KIND, kind) ? BY_KIND[kind] : undefined) ?? BY_CATEGORY[category]
}
