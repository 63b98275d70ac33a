import { expect, test } from 'vitest'
import type { FollowRequest } from '../../../../../src/sim/engine/workers/follow/follow-thread.ts'
import { startFollower } from '../../../../../src/sim/engine/workers/follow/follower.ts'
import { turn, withDummyWorkers } from '../../../../support/dummy-worker.ts'

const worker = withDummyWorkers()

function open() {
  const follower = startFollower()
  const answers: unknown[] = []
  const ask = (text: string, line?: number): void =>
    void follower.follow({ text, line } as FollowRequest).then((answer) => answers.push([text, answer]))
  return { follower, answers, ask }
}

test('only the latest call request and line request are answered, calls first', async () => {
  const { answers, ask } = open()
  ask('a')
  ask('b', 1)
  ask('c', 2)
  ask('d')
  ask('e')
  expect(worker().told).toHaveLength(1)
  for (const answer of [1, 2, 3, 4]) worker().says(answer)
  await turn()
  expect(worker().told).toMatchObject([{ text: 'a' }, { text: 'e' }, { text: 'c' }])
  expect(answers).toEqual([
    ['e', 2],
    ['c', 3],
  ])
})

test('a follower resolves to null when its worker throws, and terminates it on dispose', async () => {
  const { follower, answers, ask } = open()
  ask('a')
  worker().throws('lost')
  await turn()
  follower.dispose()
  expect([answers, worker().isEnded]).toEqual([[['a', null]], true])
})
