import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { endAll, endOf, joinThrough, type Ours, soon } from './support/processes.ts'
import { type Agent, SERF, startAgent } from './support/serf.ts'

const keyOf = (fill) => Buffer.alloc(16, fill).toString('base64')

describe.skipIf(SERF === undefined)('our node in an encrypted Serf cluster', () => {
  let first: Agent
  let second: Agent
  let ours: Ours
  const statusIs = (status) =>
    soon(async () => {
      for (const agent of [first, second]) expect((await agent.members()).my_node).toBe(status)
    }, 60)

  beforeAll(async () => {
    first = await startAgent('s1', undefined, ['-encrypt', keyOf(1)])
    await soon(async () => expect(await first.members()).toEqual({ s1: 'alive' }))
    second = await startAgent('s2', first, ['-encrypt', keyOf(1)])
    ours = joinThrough(first.port, 'my_node', 0, ['--encrypt', keyOf(1)])
  })
  afterAll(endAll)

  test('joins', async () => {
    await statusIs('alive')
    await soon(() => expect(ours.beliefs).toEqual({ s1: 'live', s2: 'live' }), 60)
  })

  test('passes `serf reachability`', () =>
    soon(
      async () =>
        expect(await first.command('reachability')).toContain('Successfully contacted all live nodes'),
      60,
    ))

  test('refutes `serf force-leave`', async () => {
    await first.command('force-leave', 'my_node')
    await soon(() => expect(first.logLines('messageJoinType: my_node')).not.toEqual([]))
    await statusIs('alive')
  })

  test.each([
    [[], 'Give the gossip key with --encrypt.'],
    [['--encrypt', keyOf(2)], 'is encrypted with another key'],
  ])('is told what is wrong with the flags %j', async (flags, advice) => {
    const refused = joinThrough(first.port, 'other', 0, flags)
    await endOf(refused)
    await soon(() => expect(refused.lines.map(({ text }) => text).join()).toContain(advice))
  })

  test('leaves', async () => {
    ours.kill('SIGINT')
    await statusIs('left')
  })
})
