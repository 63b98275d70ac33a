/** What members tell of each other, and what it weighs. */

import type { SwimSettings } from './settings.ts'
import type { Word } from './verdict.ts'

/** One piece of news about a member. Plain data, never changed. */
export interface Update {
  /** Left is what an operator says of a member: see force-leave.ts; whose asks who bears a name: see vote.ts. */
  readonly word: Word | 'left' | 'whose'
  readonly member: number
  readonly incarnation: number
  /** Who says so; of an alive it is the member itself. */
  readonly from: number
  /** Where the member can be reached, and what it says of itself; only an alive carries them. */
  readonly address: number
  readonly meta: number
  /** The node that says it under the member's name, where that counts: of an alive, and of a question. */
  readonly place: number
}

/** The paper's message of 135 bytes has room for six updates. */
const PAPER_BYTES = 20
/** As MessagePack packs them, with short names and addresses. */
const ALIVE_BYTES = 59
const ACCUSATION_BYTES = 33

/** That a member is alive, as it says itself. */
export function aliveOf(
  member: number,
  incarnation: number,
  address: number,
  meta: number,
  place = member,
): Update {
  return { word: 'alive', member, incarnation, from: member, address, meta, place }
}

/** That a member is suspect or dead. */
export function accusationOf(
  word: 'suspect' | 'dead',
  member: number,
  incarnation: number,
  from: number,
): Update {
  return { word, member, incarnation, from, address: 0, meta: 0, place: member }
}

/** That a member has left, as an operator says for it. */
export function leftOf(member: number, incarnation: number): Update {
  return { word: 'left', member, incarnation, from: member, address: 0, meta: 0, place: member }
}

/** The question who bears a member's name, asked at a tick by the node at `place`, and at which address that is. */
export function questionOf(member: number, asked: number, place: number, address: number): Update {
  return { word: 'whose', member, incarnation: asked, from: member, address, meta: 0, place }
}

/** What an update weighs. */
export function weightOf({ word }: Update, { dialect }: Pick<SwimSettings, 'dialect'>): number {
  if (dialect === 'paper') return PAPER_BYTES
  return word === 'alive' ? ALIVE_BYTES : ACCUSATION_BYTES
}
