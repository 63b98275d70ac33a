import { expect, test } from 'vitest'
import { startCallStepper } from '../../../src/session/script/call-stepper.ts'
import type { FollowRequest } from '../../../src/sim/engine/workers/follow/follow-thread.ts'
import { turn, withDummyWorkers } from '../../support/dummy-worker.ts'

const worker = withDummyWorkers()

function open() {
  const stepper = startCallStepper()
  const answers: unknown[] = []
  const ask = (text: string, line?: number): void =>
    void stepper.follow({ text, line } as FollowRequest).then((answer) => answers.push([text, answer]))
  return { stepper, answers, ask }
}

test('only the latest call request and line request are answered, calls first', async () => {
  const { answers, ask } = open()
  ask('a')
  ask('b', 1)
  ask('c', 2)
  ask('d')
  ask('e')
  expect(worker().told).toHaveLength(1)
  for (const answer of [1, 2, 3, 4]) await worker().responds(answer)
  expect(worker().requests).toMatchObject([{ text: 'a' }, { text: 'e' }, { text: 'c' }])
  expect(answers).toEqual([
    ['e', 2],
    ['c', 3],
  ])
})

test('a line search does not supersede a call request', async () => {
  const { answers, ask } = open()
  ask('a')
  ask('b', 7)
  ask('c', 8)
  await worker().responds('call')
  ask('d')
  await worker().responds(null)
  await worker().responds('next call')
  expect(answers).toEqual([
    ['a', 'call'],
    ['c', null],
    ['d', 'next call'],
  ])
})

test('a stepper resolves to null when its worker throws, and continues in a new one', async () => {
  const { stepper, answers, ask } = open()
  const first = worker()
  ask('a')
  first.throws('lost')
  await turn()
  ask('b')
  await worker().responds(1)
  expect(answers).toEqual([
    ['a', null],
    ['b', 1],
  ])
  expect([first.isEnded, worker().isEnded]).toEqual([true, false])
  stepper.dispose()
  expect(worker().isEnded).toBe(true)
})
