import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'

test('a node that has just stopped did not do so 0.0 s ago', () => {
  const labels = [en, zh].flatMap(({ truth, ends }) => [49, 50].map((ms) => truth.ended(ends.killed, ms)))
  expect(labels).toEqual(['killed just now', 'killed 0.1\u00a0s ago', '刚刚被终止', '0.1\u00a0秒前被终止'])
})

test('Chinese has one unit for short and long times', () => {
  expect([25, 2500].map(zh.format.duration)).toEqual(['0.025\u00a0秒', '2.5\u00a0秒'])
  expect(en.format.duration(25)).toBe('25\u00a0ms')
})

test('Chinese says “all” only if all nodes have removed a member', () => {
  expect(zh.narration.removed(3, 4, 4)).toBe('n3 已宕机，4 个节点均已将它移除。')
  expect(zh.narration.removed(3, 3, 4)).toBe('n3 已宕机，4 个节点中有 3 个已将它移除，其余节点判定它失效。')
})
