/** Compares how real Serf agents and our nodes resolve a name conflict. */
import { afterEach, describe, expect, test } from 'vitest'
import { exitsOf } from '../../support/exits.ts'
import { liveScenario } from './support/band.ts'
import { endAll, endOf, soon } from './support/processes.ts'
import { type Agent, SERF, startAgent } from './support/serf.ts'
import { withoutStalls } from './support/stalls.ts'

/** Slack for a busy machine and for a starting process's log, in seconds. */
const SLACK_S = 1

/** Returns which simulated nodes shut down, and how many seconds after another process took node 0's name. */
function oursAmong(nodes: number) {
  const actions = [{ at: 2000, kind: 'conflict', node: nodes, other: 0 }]
  // Periods are synchronous, so the process contacts its first member as soon as it starts, like a joining
  // agent.
  const params = { dialect: 'serf', stagger: false }
  const scenario = liveScenario({ protocol: 'swim', nodes: nodes + 1, params, actions })
  return exitsOf(scenario, 40).map(({ node, tick }) => ({ node, seconds: (tick - 2000) / 100 }))
}

describe.skipIf(SERF === undefined)('two Serf agents with the same name', () => {
  afterEach(endAll)

  const started = async (name: string, through?: Agent): Promise<Agent> => {
    const agent = await startAgent(name, through)
    await soon(() => expect(agent.logLines('agent: Serf agent starting|Serf agent running')).not.toEqual([]))
    return agent
  }

  test('the second exits when ours does, and the others keep the first', async () => {
    const first = await started('a0')
    const others = [await started('a1', first), await started('a2', first), await started('a3', first)]
    await soon(async () => expect(Object.keys(await first.members())).toHaveLength(4))
    const { second, seconds } = await withoutStalls(async () => {
      const second = await started('a0', others[0])
      const beganMs = performance.now()
      await endOf(second)
      return { second, seconds: (performance.now() - beganMs) / 1000 }
    })
    const ours = oursAmong(4)
    console.log({ seconds, ours })
    expect(ours).toHaveLength(1)
    expect(ours[0]?.node).toBe(4)
    expect(Math.abs(seconds - (ours[0]?.seconds ?? 0))).toBeLessThan(SLACK_S)
    expect(second.logLines('minority in name conflict resolution')).toHaveLength(1)
    expect(first.process.exitCode).toBeNull()
    for (const other of others) expect((await other.members()).a0).toBe('alive')
  })

  test('both exit when there is no other member to ask, as ours do', async () => {
    const first = await started('a0')
    const second = await started('a0', first)
    await Promise.all([first, second].map(endOf))
    expect(
      oursAmong(1)
        .map(({ node }) => node)
        .sort(),
    ).toEqual([0, 1])
  })
})
