import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'

test.each([
  [0, '0%'],
  [1 / 4096, '<1%'],
  [0.005, '1%'],
  [0.994, '99%'],
  [0.995, '>99%'],
  [4095 / 4096, '>99%'],
  [0.7 + 0.2 + 0.1, '100%'],
  [1, '100%'],
])('a share reads as none or all only if it is: %d is %s', (share, text) => {
  expect([en.format.percent(share), zh.format.percent(share)]).toEqual([text, text])
})
