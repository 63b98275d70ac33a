/** What is said of the faults of clocks. */
import type { FaultEntry, ParameterWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'
import { named } from './struck.ts'

export const FAULTS: WordTable<FaultEntry> = {
  offset: {
    en: {
      name: 'Skew the clock',
      brief: 'Skew clock',
      does: 'Its clock is ahead of or behind the true time.',
      expect:
        'With timestamps: behind by more than T_fail, it looks stale to all others. Ahead, all others look stale to it, and its own failure is noticed late.',
      of: ({ node, aheadMs }, { duration }) =>
        Number(aheadMs) < 0
          ? `${named(node)}’s clock ${duration(-Number(aheadMs))} behind`
          : `${named(node)}’s clock ${duration(Number(aheadMs))} ahead`,
    },
    zh: {
      name: '时钟偏移',
      brief: '时钟偏移',
      does: '它的时钟比真实时间快或慢一个固定值。',
      expect:
        '在时间戳协议中：慢超过 T_fail 时，其他节点都认为它过期；快时，它认为其他节点都过期，而它自己失效后很晚才被发觉。',
      of: ({ node, aheadMs }, { duration }) =>
        Number(aheadMs) < 0
          ? `${named(node)} 的时钟慢 ${duration(-Number(aheadMs))}`
          : `${named(node)} 的时钟快 ${duration(Number(aheadMs))}`,
    },
  },
  drift: {
    en: {
      name: 'Make the clock drift',
      does: 'Its clock runs too fast or too slowly.',
      expect:
        'No effect at first. With timestamps, once the error reaches T_fail, the same as a skewed clock.',
      of: ({ node, ppt }, { number }) => `${named(node)}’s clock drifts ${number(Number(ppt))} ‰`,
    },
    zh: {
      name: '时钟漂移',
      does: '它的时钟走得太快或太慢。',
      expect: '起初没有影响；在时间戳协议中，偏差累积到 T_fail 后，效果与时钟偏移相同。',
      of: ({ node, ppt }, { number }) => `${named(node)} 的时钟漂移 ${number(Number(ppt))} ‰`,
    },
  },
  sync: {
    en: {
      name: 'Correct the clock',
      does: 'Its clock shows the true time again.',
      expect: 'It judges all members again at once.',
      of: (action) => `Correct ${named(action.node)}’s clock`,
    },
    zh: {
      name: '校准时钟',
      does: '它的时钟恢复为真实时间。',
      expect: '它立即重新判断所有成员的状态。',
      of: (action) => `校准 ${named(action.node)} 的时钟`,
    },
  },
}

export const FIELDS: WordTable<ParameterWords> = {
  aheadMs: {
    en: { label: 'Ahead by', hint: 'Negative: the clock is behind.' },
    zh: { label: '超前', hint: '负数表示落后。' },
  },
  ppt: {
    en: {
      label: 'Drift',
      hint: 'How much too fast the clock runs, in parts per thousand. Negative: too slowly.',
    },
    zh: { label: '漂移', hint: '时钟走快的千分比；负数表示走慢。' },
  },
}
