import { expect, test } from 'vitest'
import { createCommandQueue } from '../../../src/session/commands/command-queue.ts'

test('queued commands run in order, and a failure does not block the rest', async () => {
  const inTurn = createCommandQueue()
  const done: string[] = []
  const slow = inTurn(async () => {
    await Promise.resolve()
    done.push('slow')
    return 7
  })
  const failing = inTurn(async () => {
    done.push('failing')
    throw new Error('no')
  })
  const quick = inTurn(async () => done.push('quick'))
  await expect(failing).rejects.toThrow('no')
  await quick
  expect(await slow).toBe(7)
  expect(done).toEqual(['slow', 'failing', 'quick'])
})
