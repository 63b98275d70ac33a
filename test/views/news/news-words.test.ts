import { expect, test } from 'vitest'
import { BELIEFS } from '../../../src/core/belief.ts'
import { enLater } from '../../../src/locales/en-later.ts'
import { zhLater } from '../../../src/locales/zh-later.ts'
import type { PassingNews } from '../../../src/trace/questions/news-lines.ts'
import { passingInWords } from '../../../src/views/news/news-words.ts'

test('many successive suspicions do not read as if no node were believed alive now', () => {
  const doubt = (tick: number, node: number, observer: number): PassingNews => ({
    kind: 'false-alarm',
    tick,
    node,
    observer,
    to: BELIEFS.indexOf('stale'),
  })
  const items = [doubt(80, 1, 2), doubt(95, 3, 4)] as const
  expect(passingInWords(items, false, enLater)).toBe(
    'false positive: 2 nodes were each suspected or marked as failed by another',
  )
  expect(passingInWords(items, false, zhLater)).toContain('2 个节点曾被其他节点怀疑或判为故障')
})
