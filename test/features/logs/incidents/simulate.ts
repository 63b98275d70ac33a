/** Runs incidents in the simulator, and writes the lines that Serf and Redis log at their default levels. */
import { DEAD, LIVE, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { FAIL } from '../../../../src/sim/protocols/redis/messages.ts'
import { redis } from '../../../../src/sim/protocols/redis.ts'
import { at } from '../../../../src/sim/protocols/swim/by-member.ts'
import { entriesFor } from '../../../../src/sim/protocols/swim/push-pull-list.ts'
import { ALIVE, STATUS_DEAD, STATUS_LEFT, SUSPECTED } from '../../../../src/sim/protocols/swim/state.ts'
import { dueAt } from '../../../../src/sim/protocols/swim/suspicion.ts'
import { swim } from '../../../../src/sim/protocols/swim.ts'
import { scenarioOf } from '../../../support/play.ts'
import type { CAUSES, CONSECUTIVE, KnownIncident } from './incidents.ts'

const TICKS_PER_SECOND = 20
const FIRST_SEED = 1000
const FAULT_S = 10
/** How long the logs go on after the last fault begins or ends. */
const AFTER_S = 25
/** web-2, as in the recordings. */
const node = 1

const hostOf = (member) => `web-${member + 1}`
const idOf = (member) => (member + 1).toString(16).repeat(40)
const NUMBERS = [...Array(16).keys()]
const everyone = (nodes) => NUMBERS.slice(0, nodes)

const SERF_EVENTS = { [ALIVE]: 'Join', [SUSPECTED]: 'Join', [STATUS_DEAD]: 'Failed', [STATUS_LEFT]: 'Leave' }

/** The seed varies the lengths, the direction of a one-way link, and whether an outage ends. */
function actionsFor(cause, nodes, seed) {
  const ticks = (seconds) => Math.round(seconds * TICKS_PER_SECOND)
  const start = ticks(FAULT_S) + seed
  const outage = { at: start, forTicks: seed % 3 === 0 ? 0 : ticks(15 + seed) }
  const oneWay = (other) => (seed % 2 === 0 ? { from: other, to: node } : { from: node, to: other })
  const oneAfterAnother = [
    { at: start, node },
    { at: start + ticks(20 + 3 * seed), node: 3 },
  ]
  return {
    'two-crashes': oneAfterAnother.flatMap((fault) => [
      { ...fault, kind: 'kill' },
      { ...fault, at: fault.at + ticks(15), kind: 'restart', memory: true },
    ]),
    'two-pauses': oneAfterAnother.map((fault) => ({ ...fault, kind: 'freeze', forTicks: ticks(2 + seed) })),
    healthy: [{ at: 0, kind: 'loss', percent: seed % 3 }],
    crash: [{ at: start, kind: 'kill', node }],
    'short-pause': [{ at: start, kind: 'freeze', node, forTicks: ticks(3.5 + seed / 10) }],
    'long-pause': [{ at: start, kind: 'freeze', node, forTicks: ticks(10 + seed) }],
    leave: [{ at: start, kind: 'leave', node }],
    'rolling-restart': everyone(nodes).flatMap((one) => [
      { at: start + ticks(8 * one), kind: 'leave', node: one },
      { at: start + ticks(8 * one + 5), kind: 'restart', node: one, memory: true },
    ]),
    partition: [{ ...outage, kind: 'partition', members: '0,1' }],
    'one-way': everyone(nodes).flatMap((other) =>
      other === node ? [] : { ...outage, kind: 'one-way', ...oneWay(other) },
    ),
    'udp-blocked': [{ ...outage, kind: 'partition', members: String(node), transport: 'datagrams' }],
    'slow-accuser': [{ ...outage, kind: 'slow', node, every: ticks(2 + (seed % 4)) }],
  }[cause]
}

/** `watch` is called before a handler, and returns a function that gives its lines afterwards. */
const SERF = {
  protocol: swim,
  params: { dialect: 'serf' },
  format: (date, text) => `${date.toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')} ${text}`,
  start: (self) => ['[INFO] agent: Serf agent starting', serfEvent('Join', self)],
  leave: (self) => [serfEvent('Leave', self)],
  watch(state, { self, nodes, tick }, message) {
    const eventOf = (member) => SERF_EVENTS[at(state.statuses, member)]
    const [before, incarnation, { probe }] = [
      everyone(nodes).map(eventOf),
      at(state.incarnations, self),
      state,
    ]
    const timeouts = (message ? [] : dueAt(state.suspicions, tick)).map(
      (member) =>
        `[INFO] memberlist: Marking ${hostOf(member)} as failed, suspect timeout reached (${state.suspicions.get(member).accusers.length - 1} peer confirmations)`,
    )
    return () => {
      const lines = timeouts
      if (!message && probe && tick >= probe.endTick)
        lines.push(
          probe.isReached
            ? `[WARN] memberlist: Was able to connect to ${hostOf(probe.target)} but other probes failed, network may be misconfigured`
            : `[INFO] memberlist: Suspect ${hostOf(probe.target)} has failed, no acks received`,
        )
      const refuted =
        message &&
        at(state.incarnations, self) > incarnation &&
        entriesFor(message.body).find(({ member, word }) => member === self && /suspect|dead/.test(word))
      if (refuted)
        lines.push(`[WARN] memberlist: Refuting a ${refuted.word} message (from: ${hostOf(refuted.from)})`)
      for (const member of everyone(nodes)) {
        const event = eventOf(member)
        const isNews = event !== before[member] && (event === 'Join' || before[member] !== undefined)
        if (member !== self && event && isNews) lines.push(serfEvent(event, member))
      }
      return lines
    }
  },
}

function serfEvent(event, member) {
  return `[INFO] serf: EventMember${event}: ${hostOf(member)} 192.0.2.${member + 1}`
}

const REDIS = {
  protocol: redis,
  params: { nodeTimeoutMs: 2000, latencyMaxTicks: 1 },
  format: (date, text) => `1:M 01 Jan 2025 ${date.toISOString().slice(11, 23)} ${text}`,
  start: (self, isFirst) => [
    `* ${isFirst ? 'No cluster configuration found' : 'Node configuration loaded'}, I'm ${idOf(self)}`,
  ],
  leave: () => ['# User requested shutdown...'],
  watch(state, { nodes }, message) {
    const isDown = (beliefs) =>
      beliefs.includes(DEAD) || beliefs.filter((belief) => belief === SUSPECT).length >= nodes / 2
    const before = state.beliefs.slice()
    return () => {
      const lines = everyone(nodes).flatMap((member) => {
        const [was, is, id] = [before[member], state.beliefs[member], idOf(member)]
        if (was === DEAD && is === LIVE) return `* Clear FAIL state for node ${id}: is reachable again.`
        if (was === DEAD || is !== DEAD) return []
        return message?.kind === FAIL
          ? `* FAIL message received from ${idOf(message.from)} about ${id}`
          : `* Marking node ${id} as failing (quorum reached).`
      })
      if (isDown(before) === isDown(state.beliefs)) return lines
      return [...lines, `# Cluster state changed: ${isDown(before) ? 'ok' : 'fail'}`]
    }
  },
}

function simulate(system, cause, seed): KnownIncident {
  const { protocol } = system
  const nodes = 4 + (seed % 7)
  const logs = Object.fromEntries(everyone(nodes).map((member) => [hostOf(member), []]))
  const log = ({ self, tick }, lines) => {
    if (lines.length === 0) return
    const date = new Date(Date.UTC(2025, 0, 1, 12) + (tick * 1000) / TICKS_PER_SECOND)
    for (const line of lines) logs[hostOf(self)].push(system.format(date, line))
  }
  const watched = (state, env, message, handle) => {
    const linesAfter = system.watch(state, env, message)
    const outgoing = handle()
    log(env, linesAfter())
    return outgoing
  }
  const logging = {
    ...protocol,
    start(env) {
      log(env, system.start(env.self, env.tick === 0))
      return protocol.start(env)
    },
    resume(memory, env) {
      log(env, system.start(env.self, false))
      return protocol.resume(memory, env)
    },
    onTick: (state, env) => watched(state, env, null, () => protocol.onTick(state, env)),
    onMessage: (state, message, env) =>
      watched(state, env, message, () => protocol.onMessage(state, message, env)),
    onLeave(state, env) {
      log(env, system.leave(env.self))
      return protocol.onLeave?.(state, env) ?? []
    },
  }
  const params = { ...system.params, ticksPerRound: TICKS_PER_SECOND, stagger: true }
  const scenario = scenarioOf({
    protocol: protocol.name,
    nodes,
    seed: FIRST_SEED + seed,
    params,
    actions: actionsFor(cause, nodes, seed),
  })
  const endTick = Math.max(...scenario.actions.map(({ at, forTicks = 0 }) => at + forTicks))
  createLocalEngine({ scenario, registry: { ...LOCAL_REGISTRY, protocols: [logging] } }).run(
    endTick + AFTER_S * TICKS_PER_SECOND,
  )
  return { name: `${protocol.name}-${cause}-${seed}`, cause, logs }
}

/** Fifteen of each cause for Serf, and four for Redis, which does not use UDP. */
export function simulatedIncidents(causes: typeof CAUSES | typeof CONSECUTIVE): KnownIncident[] {
  return causes.flatMap((cause) => [
    ...everyone(15).map((seed) => simulate(SERF, cause, seed + 1)),
    ...everyone(cause === 'udp-blocked' ? 0 : 4).map((seed) => simulate(REDIS, cause, seed + 1)),
  ])
}
