/** Applies a membership update by carrying out the action in the precedence table. */

import type { Env } from '../../core/protocol.ts'
import { durationTicks } from '../../core/time/clock.ts'
import { enqueue } from './broadcast-queue.ts'
import { at, put } from './by-member.ts'
import { suspicionBounds } from './limits.ts'
import { dropFromOrder, setStatus } from './member-list.ts'
import { markNameless, nameHolder, setNameHolder } from './name-conflicts.ts'
import { type HeldState, type IncarnationAge, updateAction } from './precedence.ts'
import { refute } from './refutation.ts'
import { applyLeaveIntent, markLeftIfIntended, startConflictQuery } from './serf.ts'
import type { SwimSettings } from './settings.ts'
import {
  ALIVE,
  CONFIRMATIONS,
  CONFLICTS,
  memberCount,
  NOT_LISTED,
  STATUS_DEAD,
  STATUS_LEFT,
  SUSPECTED,
  type SwimState,
} from './state.ts'
import { confirmSuspicion, createSuspicion } from './suspicion.ts'
import { insertTarget } from './targets.ts'
import { type Update, updateBytes } from './update.ts'

/** Applies a received or local update, and queues it for dissemination if it is new. */
export function applyUpdate(state: SwimState, update: Update, settings: SwimSettings, env: Env): void {
  const { word, member, incarnation, from } = update
  if (word === 'whose') return
  if (word === 'left') {
    applyLeaveIntent(state, update, settings, env)
    return
  }
  // The member has returned since this confirm.
  if (word === 'dead' && incarnation < at(state.readmissions, member)) return
  switch (updateAction(settings, word, heldStateOf(state, member, env), ageOf(state, update))) {
    case 'ignore':
      return
    case 'refute':
      refute(state, incarnation, settings, env)
      return
    case 'dispute':
      if (update.meta !== at(state.metas, member)) refute(state, incarnation, settings, env)
      return
    case 'add':
      addMember(state, update, settings, env)
      return
    case 'readmit':
      put(state.readmissions, member, incarnation)
      addMember(state, update, settings, env)
      return
    case 'mark-alive':
      markAlive(state, update, settings, env)
      return
    case 'reclaim':
      if (isReclaimable(state, member, settings, env)) markAlive(state, update, settings, env)
      else handleConflict(state, update, settings, env)
      return
    case 'conflict':
      handleConflict(state, update, settings, env)
      return
    case 'confirm': {
      const confirmations = confirmSuspicion(state.suspicions, member, from, env)
      if (confirmations === null) return
      put(state.notes[CONFIRMATIONS], member, confirmations)
      rebroadcast(state, update, settings)
      return
    }
    case 'suspect':
      dropSuspicion(state, member)
      setStatus(state, member, SUSPECTED, incarnation, env)
      state.suspicions.set(
        member,
        createSuspicion(member, from, suspicionBounds(memberCount(state), settings), env),
      )
      rebroadcast(state, update, settings)
      return
    case 'mark-dead':
      dropSuspicion(state, member)
      setStatus(state, member, from === member ? STATUS_LEFT : STATUS_DEAD, incarnation, env)
      // Serf includes left members in push-pull, so a node that was cut off does not consider them failed.
      if (settings.dialect === 'serf' && from === member) put(state.leaveIntents, member, 1)
      markLeftIfIntended(state, member)
      if (settings.dialect === 'paper') dropFromOrder(state, member)
      rebroadcast(state, update, settings)
      return
  }
}

/** Returns the locally held state of a member, as the precedence table's row. */
export function heldStateOf(state: SwimState, member: number, { self }: Env): HeldState {
  const status = at(state.statuses, member)
  if (member === self) return status === STATUS_LEFT ? 'gone' : state.isLeaving ? 'leaving' : 'self'
  switch (status) {
    case NOT_LISTED:
      return 'unknown'
    case ALIVE:
      return 'alive'
    case SUSPECTED:
      return 'suspect'
    case STATUS_DEAD:
      return 'dead'
    default:
      return 'left'
  }
}

function ageOf(state: SwimState, update: Update): IncarnationAge {
  const { word, member, incarnation } = update
  if (word === 'alive' && isFromOtherAddress(state, update)) return 'elsewhere'
  const stored = at(state.incarnations, member)
  return incarnation < stored ? 'older' : incarnation > stored ? 'newer' : 'same'
}

function isFromOtherAddress(state: SwimState, { member, address, place }: Update): boolean {
  if (at(state.statuses, member) === NOT_LISTED) return false
  return address !== at(state.addresses, member) || place !== nameHolder(state, member)
}

/**
 * Handles an alive from another address. A single process that has moved is not counted as a conflict, but
 * cannot tell the difference itself: it hears of itself at the old address.
 */
function handleConflict(state: SwimState, { member, place }: Update, settings: SwimSettings, env: Env): void {
  if (place !== nameHolder(state, member)) {
    const conflicts = state.notes[CONFLICTS]
    put(conflicts, member, at(conflicts, member) + 1)
    if (member === env.self) markNameless(state, place, env)
  }
  if (member === env.self) startConflictQuery(state, settings, env)
}

function addMember(state: SwimState, update: Update, settings: SwimSettings, env: Env): void {
  const { member, incarnation, address, meta, place } = update
  insertTarget(state, member, settings, env)
  setNameHolder(state, member, place, env)
  put(state.addresses, member, address)
  put(state.metas, member, meta)
  if (settings.dialect === 'paper' || incarnation > 0) {
    markAlive(state, update, settings, env)
    return
  }
  // memberlist adds an unknown member as dead at incarnation 0, so an alive at 0 changes nothing.
  setStatus(state, member, STATUS_DEAD, 0, env)
  put(state.changedTicks, member, Number.NEGATIVE_INFINITY)
}

function markAlive(state: SwimState, update: Update, settings: SwimSettings, env: Env): void {
  const { member, incarnation, address, meta, place } = update
  dropSuspicion(state, member)
  put(state.leaveIntents, member, 0)
  setNameHolder(state, member, place, env)
  put(state.addresses, member, address)
  put(state.metas, member, meta)
  setStatus(state, member, ALIVE, incarnation, env)
  rebroadcast(state, update, settings)
}

function isReclaimable(
  { changedTicks }: SwimState,
  member: number,
  { deadReclaimMs }: SwimSettings,
  env: Env,
): boolean {
  return deadReclaimMs > 0 && env.tick - at(changedTicks, member) > durationTicks(deadReclaimMs, env)
}

function rebroadcast(state: SwimState, update: Update, settings: SwimSettings): void {
  enqueue(state.queue, update.member, update, updateBytes(update, settings))
}

function dropSuspicion({ statuses, suspicions, notes }: SwimState, member: number): void {
  if (at(statuses, member) !== SUSPECTED) return
  suspicions.delete(member)
  put(notes[CONFIRMATIONS], member, 0)
}
