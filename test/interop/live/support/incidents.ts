/** Records the logs of real clusters in which one member is paused and then another is killed. */
import { expect } from 'vitest'
import { endAll, sleep, soon, type Talker } from './processes.ts'
import { endServers, startCluster } from './redis.ts'
import { type Agent, startAgent } from './serf.ts'

export interface LogText {
  readonly name: string
  readonly text: string
}

/** A member's outage by the wall clock. It ends when the member resumes, or when the recording does. */
export interface Outage {
  readonly member: string
  readonly fromMs: number
  readonly toMs: number
}

export interface Recorded {
  /** The logs up to just before the first fault. */
  readonly healthy: readonly LogText[]
  readonly logs: readonly LogText[]
  readonly paused: Outage
  readonly killed: Outage
}

export const MEMBERS = 5
const HEALTHY_S = 4
const NODE_TIMEOUT_MS = 1500

interface Cluster<Member extends Talker> {
  readonly members: readonly Member[]
  holdsFailed(observer: Member, member: Member): boolean | Promise<boolean>
}

async function record<Member extends Talker>({ members, holdsFailed }: Cluster<Member>): Promise<Recorded> {
  const [, toPause, , toKill] = members as [Member, Member, Member, Member]
  const logs = () =>
    members.map(({ name, lines }) => ({
      name: `${name}.log`,
      text: lines.map(({ text }) => `${text}\n`).join(''),
    }))
  const untilAllHold = (member: Member, failed: boolean) =>
    soon(async () => {
      for (const other of members) if (other !== member) expect(await holdsFailed(other, member)).toBe(failed)
    }, 45)

  await sleep(HEALTHY_S)
  const healthy = logs()

  const pausedMs = Date.now()
  toPause.kill('SIGSTOP')
  await untilAllHold(toPause, true)
  await sleep(2)
  const paused = { member: toPause.name, fromMs: pausedMs, toMs: Date.now() }
  toPause.kill('SIGCONT')
  await untilAllHold(toPause, false)
  await sleep(2)

  const killedMs = Date.now()
  toKill.kill('SIGKILL')
  await untilAllHold(toKill, true)
  // The last lines may still be in the pipes.
  await sleep(0.5)
  return {
    healthy,
    logs: logs(),
    paused,
    killed: { member: toKill.name, fromMs: killedMs, toMs: Date.now() },
  }
}

/** Runs Serf agents with their default timing and log level. */
export async function recordSerf(): Promise<Recorded> {
  try {
    const members: Agent[] = []
    for (let i = 1; i <= MEMBERS; i++) {
      const agent = await startAgent(`web-${i}`, members[0], ['-log-level', 'info'])
      members.push(agent)
      await soon(() => expect(agent.logLines('EventMemberJoin')).not.toEqual([]))
    }
    await soon(() => {
      for (const agent of members) expect(agent.logLines('EventMemberJoin')).toHaveLength(MEMBERS)
    }, 45)
    return await record({
      members,
      // Asking the agents instead would fill their logs with the connections.
      holdsFailed: (observer, { name }) =>
        observer.logLines(`EventMember\\w+: ${name} `).at(-1)?.text.includes('Failed') === true,
    })
  } finally {
    await endAll()
  }
}

/** Runs Redis masters with a short node timeout and the default log level. */
export async function recordRedis(): Promise<Recorded> {
  try {
    const members = await startCluster(MEMBERS, NODE_TIMEOUT_MS)
    return await record({
      members,
      holdsFailed: async (observer, { port }) => (await observer.flagsOf(port)) === 'master,fail',
    })
  } finally {
    await endServers()
  }
}
