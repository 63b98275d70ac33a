/** Tracks which members are in trouble, and which of them a fault has hit, through the happenings of a round. */
import { isCall } from '../../sim/core/actions/chosen-calls.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { isSuspectedOrFailed, LIVE, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import type { Happening } from './happenings.ts'

export interface ClusterWatch {
  belief(observer: number, member: number): number
  isRunning(node: number): boolean
  isInTrouble(member: number): boolean
  /** The members in trouble that have stopped, or that an action has named. */
  victims(): readonly number[]
  apply(happening: Happening): void
}

const isListed = (belief: number): boolean => belief === LIVE || belief === SUSPECT || belief === STALE

/** Whether a running member is suspected or given up, or one that is not running is still listed. */
export function isInTrouble(
  frame: Frame,
  member: number,
  runs = (node: number): boolean => isRunning(frame, node),
): boolean {
  const counts = runs(member) ? isSuspectedOrFailed : isListed
  return frame.up.some(
    (_, node) =>
      node !== member && runs(node) && counts(frame.beliefs[node * frame.nodes + member] as number),
  )
}

/** Starts at a frame, which it leaves unchanged. */
export function watchCluster({ scenario }: FaultSchedule, frame: Frame): ClusterWatch {
  const { nodes, tick } = frame
  const running = Array.from(frame.up, (_, node) => isRunning(frame, node))
  const beliefs = frame.beliefs.slice()
  const belief = (observer: number, member: number): number => beliefs[observer * nodes + member] as number
  const named = new Set(
    scenario.actions.filter((one) => one.at <= tick && !isCall(one)).map(({ node }) => node),
  )
  // A round can have 65,000 happenings, and few of them change either of these.
  const troubled: (boolean | undefined)[] = []
  let victims: readonly number[] | null = null

  const state = { ...frame, beliefs }
  const isTroubled = (member: number): boolean => {
    troubled[member] ??= isInTrouble(state, member, (node) => running[node] === true)
    return troubled[member]
  }
  return {
    belief,
    isRunning: (node) => running[node] === true,
    isInTrouble: isTroubled,
    victims() {
      victims ??= [...running.keys()].filter(
        (node) => (!running[node] || named.has(node)) && isTroubled(node),
      )
      return victims
    },
    apply({ kind, node, changes }) {
      const wasRunning = running[node]
      if (kind === 'up' || kind === 'resume') running[node] = true
      if (kind === 'down' || kind === 'freeze') running[node] = false
      if (kind === 'down') beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
      for (const { member, to } of changes) {
        beliefs[node * nodes + member] = to
        troubled[member] = undefined
        victims = null
      }
      if (running[node] === wasRunning) return
      named.add(node)
      troubled.length = 0
      victims = null
    },
  }
}
