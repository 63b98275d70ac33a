/** Chinese sentences stay grammatical and spaced once their values are filled in. */
import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { actionLabel } from '../../src/locales/label.ts'
import { zh } from '../../src/locales/zh.ts'
import { FAULTS } from '../../src/sim/faults/registry.ts'

const TIME_BASE = { roundMs: 250, ticksPerRound: 250 }
const UNSPACED = /\p{Script=Han}\w|\w\p{Script=Han}/u

test.each([
  [zh.stamps.timestamp.of(750), 'n0 当前的时间戳为 0.75\u00a0秒'],
  [zh.stamps.timestamp.of(-750), 'n0 当前的时间戳为 -0.75\u00a0秒'],
  [zh.stamps.heartbeat.of(3), 'n0 当前的心跳为 3'],
  [zh.stamps.incarnation.of(2), 'n0 当前的 incarnation 编号为 2'],
])('a node has %s, and is not it', (stamp, clause) => {
  expect(zh.narration.held(0, stamp, '0', '1')).toBe(`${clause}，其他节点记录的是 0 至 1。`)
})

test('the label of a firewall has a verb', () => {
  const action = { at: 0, kind: 'firewall', node: 0, transport: 'both' }
  expect(actionLabel(zh.faultMessages, action, TIME_BASE)).toBe('将 n0 置于防火墙后')
})

test('the label of a corrupted message has neither its number nor the bit', () => {
  const action = { at: 0, kind: 'flip', from: 0, seq: 11, subject: 2, bit: 16 }
  expect([en, zh].map((t) => actionLabel(t.faultMessages, action, TIME_BASE))).toEqual([
    'Corrupt the entry for n2 in n0’s message',
    '损坏 n0 发出的消息中 n2 的条目',
  ])
})

test('a wrong verdict is a false positive, but a wrong suspicion is not', () => {
  const { stale, dead, removed, suspect } = zh.beliefs
  const labels = [stale, dead, removed, suspect, zh.lists.pfail].map(zh.verdicts.label)
  expect(labels).toEqual(['误报为过期', '误报为失效', '被错误移除', '误标为可疑', '误标为主观下线'])
})

test.each([
  [{ kind: 'partition', members: '0,1' }, '网络分区：n0、n1 与其余成员'],
  [{ kind: 'partition', members: '0-5,8,10-12' }, '网络分区：n0–n5、n8、n10–n12 与其余成员'],
  [{ kind: 'loss', percent: 10, from: '', to: '2,3' }, '丢包 10%（全体到 n2、n3）'],
])('the label of %j names each node in full', (action, label) => {
  expect(actionLabel(zh.faultMessages, { ...action, at: 0 }, TIME_BASE)).toBe(label)
})

test('names and numbers are set off from Chinese characters', () => {
  const labels = [...FAULTS.values()].map(({ kind, fields }) => {
    const defaults = Object.fromEntries(fields.map((field) => [field.name, field.default]))
    const target = 'seq' in defaults ? { from: 0, seq: 3 } : {}
    return actionLabel(zh.faultMessages, { ...defaults, ...target, at: 0, kind }, TIME_BASE)
  })
  const { following } = zh.picture
  const sentences = [
    following.tells(0, 1, following.update(2, zh.stamps.heartbeat.of(3))),
    zh.steps.newerStamp([0], [1], 2, zh.stamps.incarnation.name),
  ]
  expect(labels).toContain('丢弃 n0 发出的消息')
  expect([...labels, ...sentences].filter((text) => UNSPACED.test(text))).toEqual([])
})

test('a list has spaces around 和 only beside Latin text', () => {
  expect(zh.format.list(['n0', 'n1', 'n2'])).toBe('n0、n1 和 n2')
  expect(zh.format.list(['丢包', '分区'])).toBe('丢包和分区')
  expect(en.format.list(['n0', 'n1', 'n2'])).toBe('n0, n1, and n2')
})
