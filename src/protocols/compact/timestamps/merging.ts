/** Merges a received list or single timestamp. */
import { flipBit } from '../../../core/bit.ts'
import type { Lists } from '../lists.ts'
import type { Numbering } from '../numbering.ts'
import type { CompactEnv } from './beliefs.ts'
import type { Introduction } from './calls.ts'

/** The id of an in-flight list, or the sender's own timestamp. */
export type CompactBody = number | Introduction

export interface Merging {
  /** Merges by maximum, skipping entries that are stale or too far ahead by the receiver's clock. */
  merge(body: CompactBody, env: CompactEnv): void
  /** Returns the body with one bit of the subject's timestamp flipped. */
  garble(body: CompactBody, subject: number, bit: number): CompactBody
}

/**
 * `scratch` is a list for temporary results; `oldestFor` returns the lowest ranks that are not older than a
 * time.
 */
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
    merge(body, { nodeIndex, clockMs, params }) {
      const { tFailMs, maxFutureMs } = params
      const list = typeof body === 'number' ? body : listOf(body)
      const received = maxFutureMs > 0 ? withoutFuture(list, clockMs + maxFutureMs) : list
      const own = lists.at(nodeIndex)[nodeIndex] as number
      lists.merge(nodeIndex, received, oldestFor(clockMs - tFailMs))
      lists.at(nodeIndex)[nodeIndex] = own
    },
    garble(body, subject, bit) {
      if (typeof body !== 'number')
        return body.member === subject ? { ...body, stampMs: flipBit(body.stampMs, bit) } : body
      const number = lists.at(body)[subject] as number
      if (number === 0) return body
      const flipped = numbering.numberOf(subject, flipBit(numbering.stampMsOf(subject, number), bit))
      const copy = lists.take()
      lists.at(copy).set(lists.at(body))
      lists.at(copy)[subject] = flipped
      return copy
    },
  }
}
