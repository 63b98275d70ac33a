/** Invariants of who may contact or judge whom: topologies, and the ring's watchers. */
import { DEAD } from '../core/members/belief.ts'
import { neighboursOf, topologyOf } from '../core/network/topology.ts'
import { topologyNameOf } from '../core/parameters/cluster-parameters.ts'
import { assertAt, type Invariant, visitEvents } from './invariant.ts'

const sendsAlongLinks: Invariant = {
  name: 'linked',
  sentence: 'every message is sent along a link of the topology',
  check(run) {
    if (topologyNameOf(run.scenario.params) === 'full') return
    const topology = topologyOf(run.scenario)
    visitEvents(run, {
      send: (tick, from, _seq, to) =>
        assertAt(neighboursOf(topology, from).includes(to), tick, () => `${from} has no link to ${to}`),
    })
  },
}

const onlySuccessorsMonitor: Invariant = {
  name: 'watched',
  sentence: 'in a ring without repair, only a node’s k successors get its heartbeats or time it out',
  protocols: ['ring'],
  check(run) {
    const { nodes, params } = run.scenario
    if (params.repair) return
    const watches = (watcher: number, member: number): boolean =>
      (watcher - member + nodes) % nodes <= Number(params.watchers)
    /** Whether the current event comes from a timer, rather than from a message or a restart. */
    let isTimer = false
    const other = (): void => {
      isTimer = false
    }
    visitEvents(run, {
      wake() {
        isTimer = true
      },
      up: other,
      deliver: other,
      send(tick, from, _seq, to, _due, kind) {
        const isBeat = run.protocol.messageKinds[kind]?.name === 'beat'
        assertAt(!isBeat || watches(to, from), tick, () => `${from} sends its heartbeat to ${to}`)
      },
      judge(tick, observer, subject, _from, to) {
        if (isTimer && to === DEAD)
          assertAt(watches(observer, subject), tick, () => `${observer} times out ${subject}`)
      },
    })
  },
}

export const NEIGHBOUR_INVARIANTS = [sendsAlongLinks, onlySuccessorsMonitor]
