import { nodeName } from './node-name.ts'

/** A message's way, as "n0 → n3" on one line. */
export function route(from: number, to: number): string {
  return `${nodeName(from)}\u00a0→\u00a0${nodeName(to)}`
}
