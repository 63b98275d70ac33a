/** Finds the shared runs that a corrected rule may have changed, where no digest can tell. */
import { doublings } from '../sim/core/parameters/timeouts.ts'
import type { Action, Scenario } from '../sim/core/scenario.ts'

const MONITOR = 0
/** Each member's first call is made in the first round, and may arrive in the second. */
const FIRST_CALL_ROUNDS = 2
/** How long a join lasts in φ accrual. */
const PHI_JOIN_ROUNDS = 20
/** By default, chitchat removes a failed member only after this. */
const DAY_MS = 86_400_000

/**
 * Whether a scenario of the edition `rules` has the faults or settings that bring a corrected rule into play. A digest
 * has shown that the run is the same before `checkedTick`.
 */
export function mayDifferSince(rules: number | undefined, scenario: Scenario, checkedTick = 0): boolean {
  if (rules === undefined || rules >= 9) return false
  const { protocol, actions, code } = scenario
  // The simulator restarts a node, so that correction applies to scripts too.
  if (protocol === 'redis' && actions.some(({ kind, memory }) => kind === 'restart' && !memory)) return true
  // A script that runs on every node has its own rules.
  if (code?.members === '') return false
  // These show only a timeout or more after their cause, or without one, so no digest rules them out.
  if (mayDifferInEdition9(scenario)) return true
  const isUnchecked = checkedTick === 0 || actions.some(({ at }) => at >= checkedTick)
  return rules < 8 && isUnchecked && mayDifferInEdition8(scenario)
}

function mayDifferInEdition8(scenario: Scenario): boolean {
  const { protocol, params } = scenario
  if (protocol === 'swim') return params.dialect === 'paper' && mayReadmit(scenario)
  return protocol === 'central' && mayNeverCall(scenario)
}

/** Kills alone matter only while joins are still spreading, which takes up to a round per node, or if one node is left. */
function mayReadmit({ nodes, params, actions }: Scenario): boolean {
  const joinedTick = params.acquainted ? 0 : nodes * params.ticksPerRound
  const isLateKill = ({ kind, at }: Action): boolean =>
    (kind === 'kill' || kind === 'crash') && at >= joinedTick
  return !actions.every(isLateKill) || actions.length >= Math.max(1, nodes - 1)
}

/** Whether a member may be silent from the monitor's start or restart. */
function mayNeverCall({ params, actions }: Scenario): boolean {
  const restartsMonitor = actions.some(({ kind, node }) => kind === 'restart' && node === MONITOR)
  if (restartsMonitor && actions.some(({ node }) => node !== MONITOR)) return true
  return actions.some(({ at }) => at < FIRST_CALL_ROUNDS * params.ticksPerRound)
}

function mayDifferInEdition9(scenario: Scenario): boolean {
  switch (scenario.protocol) {
    case 'timestamps':
    case 'heartbeats':
      return mayRetrySeed(scenario)
    case 'phi':
      return mayNeverHearSeed(scenario)
    case 'ring':
      return mayAnnounceOldCounter(scenario)
    case 'redis':
      return mayLosePing(scenario)
    case 'central':
      return mayLoseJoiner(scenario)
    default:
      return false
  }
}

const endsProcess = ({ kind }: Action): boolean => kind === 'kill' || kind === 'crash' || kind === 'leave'
const startsProcess = ({ kind }: Action): boolean =>
  kind === 'restart' || kind === 'join' || kind === 'conflict'

const concernsOneNode = ({ actions }: Scenario): boolean =>
  actions.every(({ node }) => node !== undefined && node === actions[0]?.node)

/** How long gossip may take to bring a node an update, with a margin for bad luck. */
function spreadRounds({ nodes, params }: Scenario): number {
  const margin = params.exchange === 'push-pull' || params.spread === 'relay' ? 4 : 11
  return (doublings(nodes) + margin) * Math.ceil(params.latencyMaxTicks / params.ticksPerRound)
}

/** Whether a fault or a script may keep a seed node's updates from some node. */
function maySilenceSeed({ nodes, params, actions, code }: Scenario): boolean {
  // A seed node does not count itself, so with three seeds, n3 is one for n0 to n2.
  const lastSeed = params.seeds === 1 ? 0 : params.seeds
  const faults = actions.filter(({ kind, only }) => kind !== 'call' || only)
  const sparesSeeds = (action: Action): boolean =>
    (endsProcess(action) || action.kind === 'restart') && Number(action.node) > lastSeed
  // Calls to the dead are wasted, so many deaths slow every update down.
  const victims = new Set(faults.map(({ node }) => node)).size
  return code !== undefined || !faults.every(sparesSeeds) || victims > nodes / 4
}

/** Whether a node may call a seed node that it has removed, or has not heard of by the end of its join. */
function mayRetrySeed(scenario: Scenario): boolean {
  const { nodes, params } = scenario
  const { topology, spread, tFailMs, tCleanupMs, roundMs } = params
  if (topology !== 'full' || spread === 'broadcast' || nodes < 3) return false
  // Below these timeouts, a seed node can be removed by chance.
  const spreadMs = spreadRounds(scenario) * roundMs
  const isHasty = Number(tFailMs) < spreadMs || Number(tCleanupMs) < (spread === 'relay' ? 1 : 2) * spreadMs
  return isHasty || maySilenceSeed(scenario)
}

/** φ keeps its failed members, so as a rule it retries only a seed node that a process has never heard of. */
function mayNeverHearSeed(scenario: Scenario): boolean {
  const { nodes, params, actions } = scenario
  // The real systems' own choice of contacts has not changed.
  if (params.seedGossip || nodes < 3) return false
  if (spreadRounds(scenario) > PHI_JOIN_ROUNDS) return true
  if (params.form !== 'pekko') return Number(params.graceMs) < DAY_MS || maySilenceSeed(scenario)
  const joinedTick = PHI_JOIN_ROUNDS * params.ticksPerRound
  const disturbsJoin =
    actions.some(({ at }) => at < joinedTick) || (actions.some(startsProcess) && !concernsOneNode(scenario))
  return (disturbsJoin || scenario.code !== undefined) && maySilenceSeed(scenario)
}

/** Whether a watcher may have missed a member's last heartbeats: because it is new, or was itself taken for dead. */
function mayAnnounceOldCounter(scenario: Scenario): boolean {
  const { params, actions, code } = scenario
  const { roundMs, ticksPerRound, latencyMaxTicks, tFailMs } = params
  // A new watcher gets its first heartbeat after two messages, each of which may wait for a round.
  const handoverTicks = 2 * (ticksPerRound + latencyMaxTicks)
  if (code || Number(tFailMs) * ticksPerRound < handoverTicks * roundMs) return true
  // A heartbeat that overtakes a restarted node's hello makes its watcher announce that it is back.
  const sparesRestarts = concernsOneNode(scenario) && latencyMaxTicks <= ticksPerRound
  return !actions.every(
    (action) =>
      action.at >= handoverTicks && (endsProcess(action) || (action.kind === 'restart' && sparesRestarts)),
  )
}

/** Whether a ping to a flagged member may go unanswered for a whole timeout, although the member is running. */
function mayLosePing({ params, actions, code }: Scenario): boolean {
  // A ping and its pong each open a stream, which takes a round trip before the data.
  const pongMs = (6 * params.latencyMaxTicks * params.roundMs) / params.ticksPerRound
  return code !== undefined || Number(params.nodeTimeoutMs) < pongMs || !actions.every(endsProcess)
}

/** Whether a node may have a higher counter for a late joiner than the monitor has. */
function mayLoseJoiner({ actions, code }: Scenario): boolean {
  const losesCounter = (action: Action): boolean =>
    (startsProcess(action) && action.node === MONITOR) || action.kind === 'garble' || action.kind === 'flip'
  const hasJoiner = actions.some(({ kind }) => kind === 'join' || kind === 'conflict')
  return hasJoiner && (code !== undefined || actions.some(losesCounter))
}
