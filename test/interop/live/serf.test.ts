import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { reservePort } from '../../support/ports.ts'
import { bandOf } from './support/band.ts'
import {
  endAll,
  joinThrough,
  type Line,
  type Ours,
  sleep,
  soon,
  suspicions,
  whenBelieved,
} from './support/processes.ts'
import { type Agent, SERF, startAgent } from './support/serf.ts'
import { withoutStalls } from './support/stalls.ts'

/** How long the cluster must run without a suspicion. */
const QUIET_S = Number(process.env.QUIET_S ?? 60)
/** Slack for real message latency, Serf's logging and the pipe, in one-second periods. */
const SLACK = 0.5

describe.skipIf(SERF === undefined)('three Serf agents and three of our nodes', () => {
  let agents: Agent[] = []
  let ours: Ours[] = []
  /** The members that were killed or stopped, and when. */
  const signalled: { readonly name: string; readonly atMs: number }[] = []
  const signalNode = ({ name, kill }: Agent | Ours, signal: NodeJS.Signals) => {
    const atMs = performance.now()
    signalled.push({ name, atMs })
    kill(signal)
    return atMs
  }
  const band = bandOf(6)
  const all = () => [...agents, ...ours].map(({ name }) => name)

  let names = 3
  /** The name of a killed member is never reused. */
  const nextName = (kind: 'a' | 'ts') => `${kind}${++names}`

  /** Waits for in-flight messages to arrive. */
  const rest = () => sleep(1)
  /** Waits until every member believes every other alive. */
  const whole = () =>
    soon(async () => {
      for (const agent of agents)
        expect(await agent.members()).toMatchObject(Object.fromEntries(all().map((name) => [name, 'alive'])))
      for (const node of ours) {
        const others = all().filter((name) => name !== node.name)
        expect(node.beliefs).toMatchObject(Object.fromEntries(others.map((name) => [name, 'live'])))
      }
      // Gossip may miss a member in a small cluster; that member then catches up by push/pull.
    }, 60).then(rest)
  /** Returns the agents' statuses for a member. */
  const heldBySerf = (name: string) => Promise.all(agents.map(async (agent) => (await agent.members())[name]))
  const join = async (name: string) => {
    const port = await reservePort()
    ours = [...ours, joinThrough((agents[0] as Agent).port, name, port)]
  }
  const without = <T extends { readonly name: string }>(list: readonly T[], gone: T) =>
    list.filter(({ name }) => name !== gone.name)
  const inBand = (seconds: readonly number[], { least, most }: { least: number; most: number }) => {
    for (const value of seconds) {
      expect(value).toBeGreaterThan(least - SLACK)
      expect(value).toBeLessThan(most + SLACK)
    }
  }

  /** Whether a node removed a member directly from the live state. */
  const sawLeave = ({ events }: Ours, name: string) =>
    events.some(
      (item) =>
        item.event === 'belief' && item.member === name && item.was === 'live' && item.belief === 'removed',
    )

  beforeAll(async () => {
    const first = await startAgent('a1')
    await soon(() => expect(first.logLines('agent: Serf agent starting|Serf agent running')).not.toEqual([]))
    agents = [first, ...(await Promise.all(['a2', 'a3'].map((name) => startAgent(name, first))))]
    await whole()
    for (const name of ['ts1', 'ts2', 'ts3']) await join(name)
    await whole()
  })
  afterAll(endAll)

  test(`suspect no member for ${QUIET_S} s, and Serf logs no error about us`, async () => {
    const found = await withoutStalls(async () => {
      await whole()
      const fromMs = performance.now()
      await sleep(QUIET_S)
      const warnings = /\[ERR\]|\[WARN\]|Suspect|Refuting|Failed ping/
      return {
        ours: ours.flatMap((node) => suspicions(node, fromMs)),
        serf: agents.flatMap((agent) => agent.logLines(warnings, fromMs)),
      }
    })
    expect(found).toEqual({ ours: [], serf: [] })
  }, 900_000)

  test('recognise a graceful leave by either kind of member', async () => {
    const agent = agents.at(-1) as Agent
    await agent.leave()
    agents = without(agents, agent)
    // The agents' views of each other are not checked: they forward leave intents, and our nodes do not.
    await soon(() => {
      for (const node of ours) expect(['removed', 'dead']).toContain(node.beliefs[agent.name])
    })
    const node = ours.at(-1) as Ours
    node.kill('SIGINT')
    ours = without(ours, node)
    await soon(async () => {
      expect(await heldBySerf(node.name)).toEqual(['left', 'left'])
      for (const other of ours) expect(['removed', 'dead']).toContain(other.beliefs[node.name])
    })
    expect(node.events.at(-1)?.event).toBe('left')
    // Gossip may miss a node in a small cluster, which then declares the member dead, but this must be the
    // exception.
    for (const { name } of [agent, node])
      expect(ours.filter((other) => sawLeave(other, name)).length).toBeGreaterThan(0)
    agents = [...agents, await startAgent(nextName('a'), agents[0])]
    await join(nextName('ts'))
    await whole()
  })

  test('declare a killed agent dead within the simulated detection time', async () => {
    const found = await withoutStalls(async () => {
      const victim = agents.at(-1) as Agent
      const killedMs = signalNode(victim, 'SIGKILL')
      agents = without(agents, victim)
      await soon(() => {
        for (const node of ours) expect(node.beliefs[victim.name]).toBe('dead')
      })
      await soon(async () => expect(await heldBySerf(victim.name)).toEqual(['failed', 'failed']))
      agents = [...agents, await startAgent(nextName('a'), agents[0])]
      await whole()
      const since = (belief: string) =>
        ours.map((node) => (whenBelieved(node, victim.name, belief, killedMs) - killedMs) / 1000)
      return { killed: victim.name, suspected: since('suspect'), dead: since('dead') }
    })
    console.log({ ...found, band })
    // A node that misses the suspicion still learns of the death.
    inBand(
      found.suspected.filter((value) => !Number.isNaN(value)),
      band.suspected,
    )
    inBand(found.dead, band.dead)
  }, 600_000)

  test('declare a killed node of ours failed within the same time', async () => {
    const found = await withoutStalls(async () => {
      const victim = ours.at(-1) as Ours
      const killedMs = signalNode(victim, 'SIGKILL')
      ours = without(ours, victim)
      const failures = () =>
        agents.flatMap((agent) => agent.logLines(`EventMemberFailed: ${victim.name} `, killedMs)[0] ?? [])
      await soon(() => expect(failures()).toHaveLength(3))
      // The others learn of it shortly afterwards.
      await soon(async () => {
        expect(await heldBySerf(victim.name)).toEqual(['failed', 'failed', 'failed'])
        for (const node of ours) expect(node.beliefs[victim.name]).toBe('dead')
      })
      await join(nextName('ts'))
      await whole()
      return { killed: victim.name, failed: failures().map(({ atMs }) => (atMs - killedMs) / 1000) }
    })
    console.log({ ...found, band: band.dead })
    inBand(found.failed, band.dead)
  }, 600_000)

  test('readmit a paused agent, and a paused node of ours', async () => {
    for (const victim of [agents.at(-1) as Agent, ours.at(-1) as Ours]) {
      const witnesses = without(ours, victim as Ours)
      signalNode(victim, 'SIGSTOP')
      await soon(() => {
        for (const node of witnesses) expect(node.beliefs[victim.name]).toBe('dead')
      })
      victim.kill('SIGCONT')
      await whole()
    }
  })

  test('leave no error in Serf’s log except that the killed nodes do not respond', () => {
    for (const agent of agents) {
      const isExcused = ({ text, atMs }: Line) =>
        /Failed fallback ping|connection refused|timed? ?out/.test(text) ||
        signalled.some(({ name, atMs: signalledMs }) => text.includes(`with ${name} `) && atMs >= signalledMs)
      const errors = agent.logLines(/\[ERR\]/).filter((line) => !isExcused(line))
      expect(errors).toEqual([])
    }
  })
})
