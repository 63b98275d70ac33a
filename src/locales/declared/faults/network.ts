/** What is said of the faults of the whole network. */
import type { FaultEntry, ParameterWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'
import { onlyEn, onlyZh, someEn, someZh } from './struck.ts'

export const FAULTS: WordTable<FaultEntry> = {
  partition: {
    en: {
      name: 'Partition',
      does: 'No message gets through between some members and the rest.',
      expect:
        'Each side believes the other failed. Once they have removed each other, most reunite only through a seed node; Serf also calls failed members again.',
      of: (action) => `Partition: ${someEn(action.members)} from the rest${onlyEn(action.transport)}`,
    },
    zh: {
      name: '分区',
      does: '一部分成员与其余成员之间的消息全部丢弃。',
      expect:
        '双方互相认为对方失效。彼此移除后，多数协议只能通过种子节点重新汇合；Serf 还会重新呼叫失效的成员。',
      of: (action) => `分区：${someZh(action.members)} 与其余成员${onlyZh(action.transport)}`,
    },
  },
  heal: {
    en: {
      name: 'Heal the network',
      does: 'All faults of links end.',
      expect: 'Both sides have to hear from each other again.',
    },
    zh: {
      name: '恢复网络',
      does: '结束所有链路故障。',
      expect: '双方需要重新收到彼此的消息。',
    },
  },
  region: {
    en: {
      name: 'Distant region',
      does: 'Messages between some members and the rest take longer.',
      expect: 'News spreads fast within a region and slowly between them.',
      of: (action, { lasting }) =>
        `Region: ${someEn(action.members)}, ${lasting(action.minTicks)}–${lasting(action.maxTicks)} away`,
    },
    zh: {
      name: '远程区域',
      does: '一部分成员与其余成员之间的延迟增大。',
      expect: '区域内传播快，跨区域传播慢。',
      of: (action, { lasting }) =>
        `区域：${someZh(action.members)}，相距 ${lasting(action.minTicks)}–${lasting(action.maxTicks)}`,
    },
  },
  swizzle: {
    en: {
      name: 'Cut links one by one',
      does: 'Links are cut one by one, then restored in a different order.',
      expect: 'Partial partitions that keep changing.',
      of: (action, { number }) => `Cut ${number(Number(action.percent))} % of the links one by one`,
    },
    zh: {
      name: '逐条切断链路',
      does: '逐条切断链路，再按不同顺序恢复。',
      expect: '出现不断变化的部分分区。',
      of: (action, { number }) => `逐条切断 ${number(Number(action.percent))} % 的链路`,
    },
  },
}

export const FIELDS: WordTable<ParameterWords> = {
  members: {
    en: { label: 'Members', hint: 'The selected nodes are side A, the rest side B.' },
    zh: { label: '成员', hint: '选中的节点为 A 侧，其余为 B 侧。' },
  },
}
