import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'

const samples = ({ time }: typeof en): string[] =>
  [
    time.moment(20, 250),
    time.range(20, 30, 250),
    time.duration(1, 250),
    time.axisLabel(0, 250),
    time.axisLabel(5, 250),
  ].map((text) => text.replaceAll('\u00a0', ' '))

test('rounds are shown with their time in seconds', () => {
  expect(samples(en)).toEqual([
    'round 20 (5 s)',
    'rounds 20 – 30 (5 – 7.5 s)',
    '1 round (0.25 s)',
    'round 0',
    '5 (1.25 s)',
  ])
  expect(samples(zh)).toEqual([
    '第 20 轮（5 秒）',
    '第 20–30 轮（5–7.5 秒）',
    '1 轮（0.25 秒）',
    '第 0 轮',
    '5 (1.25 秒)',
  ])
})
