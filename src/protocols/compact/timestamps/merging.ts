/** What a node makes of a list or of an introduction that it was sent. */
import { turnBit } from '../../../core/bit.ts'
import type { Lists } from '../lists.ts'
import type { Numbering } from '../numbering.ts'
import type { OwnEnv } from './beliefs.ts'
import type { Introduction } from './calls.ts'

/** A list under way, or the one timestamp of whoever only introduces itself. */
export type CompactBody = number | Introduction

export interface Merging {
  /** Merges by maximum; what is stale by the receiver's clock, or too far in its future, is not installed. */
  merge(body: CompactBody, env: OwnEnv): void
  /** What is read when a bit of the member's timestamp was turned on the way. */
  garble(body: CompactBody, subject: number, bit: number): CompactBody
}

/** `scratch` is a list for what is not sent, and `oldestFor` says what is too old to be told. */
export function createMerging(
  lists: Lists,
  numbering: Numbering,
  scratch: number,
  oldestFor: (ms: number) => number,
): Merging {
  const listOf = ({ member, stampMs }: Introduction): number => {
    const number = numbering.numberOf(member, stampMs)
    lists.at(scratch).fill(0)
    lists.at(scratch)[member] = number
    return scratch
  }
  const withoutFuture = (list: number, newestMs: number): number => {
    const numbers = lists.at(scratch)
    numbers.set(lists.at(list))
    for (let member = 0; member < numbers.length; member++)
      if ((numbers[member] as number) >= numbering.boundOf(member, newestMs + 1)) numbers[member] = 0
    return scratch
  }
  return {
    merge(body, { place, clockMs, params }) {
      const { tFailMs, maxFutureMs } = params
      const list = typeof body === 'number' ? body : listOf(body)
      const said = maxFutureMs > 0 ? withoutFuture(list, clockMs + maxFutureMs) : list
      const own = lists.at(place)[place] as number
      lists.merge(place, said, oldestFor(clockMs - tFailMs))
      lists.at(place)[place] = own
    },
    garble(body, subject, bit) {
      if (typeof body !== 'number')
        return body.member === subject ? { ...body, stampMs: turnBit(body.stampMs, bit) } : body
      const number = lists.at(body)[subject] as number
      if (number === 0) return body
      const turned = numbering.numberOf(subject, turnBit(numbering.stampMsOf(subject, number), bit))
      const copy = lists.take()
      lists.at(copy).set(lists.at(body))
      lists.at(copy)[subject] = turned
      return copy
    },
  }
}
