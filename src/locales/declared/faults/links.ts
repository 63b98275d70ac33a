/** What is said of the faults of links. */
import type { FaultEntry, ParameterWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'
import { linksEn, linksZh, named, onlyEn, onlyZh } from './struck.ts'

export const FAULTS: WordTable<FaultEntry> = {
  loss: {
    en: {
      name: 'Lose messages',
      does: 'A share of the messages is lost.',
      expect:
        'What is lost is soon sent again, so a little loss only slows things down. To see false alarms, lose more or shorten the timeouts in the settings.',
      of: (action, { number }) => `${number(Number(action.percent))} % loss${linksEn(action)}`,
    },
    zh: {
      name: '丢包',
      does: '按比例随机丢弃消息。',
      expect: '丢失的内容很快会重新发送，少量丢包只会稍慢。要看到误报，可提高丢包率，或在设置里缩短超时。',
      of: (action, { number }) => `丢包 ${number(Number(action.percent))} %${linksZh(action)}`,
    },
  },
  latency: {
    en: {
      name: 'Change the latency',
      does: 'Messages take longer or shorter to arrive.',
      expect:
        'With a higher latency, news arrives later. To see false alarms, shorten the timeouts in the settings.',
      of: (action, { lasting }) =>
        action.minTicks === action.maxTicks
          ? `Latency ${lasting(action.minTicks)}${linksEn(action)}`
          : `Latency ${lasting(action.minTicks)}–${lasting(action.maxTicks)}${linksEn(action)}`,
    },
    zh: {
      name: '改变延迟',
      does: '改变消息的传输时间。',
      expect: '延迟增大后，信息到达更晚。要看到误报，可在设置里缩短超时。',
      of: (action, { lasting }) =>
        action.minTicks === action.maxTicks
          ? `延迟 ${lasting(action.minTicks)}${linksZh(action)}`
          : `延迟 ${lasting(action.minTicks)}–${lasting(action.maxTicks)}${linksZh(action)}`,
    },
  },
  spikes: {
    en: {
      name: 'Latency spikes',
      does: 'A share of the messages takes much longer.',
      expect:
        'Late news is ignored, because newer information wins. A node that waits for a reply may time out.',
      of: (action, { number, lasting }) =>
        `${number(Number(action.percent))} % delayed by ${lasting(action.ticks)}${linksEn(action)}`,
    },
    zh: {
      name: '延迟抖动',
      does: '一部分消息的延迟大幅增加。',
      expect: '迟到的旧信息会被忽略，因为以新的为准；等待应答的节点可能超时。',
      of: (action, { number, lasting }) =>
        `${number(Number(action.percent))} % 延迟 ${lasting(action.ticks)}${linksZh(action)}`,
    },
  },
  reorder: {
    en: {
      name: 'Reorder messages',
      does: 'A share of the messages arrives after later ones.',
      expect:
        'No effect where lists are merged, because the order does not matter. A node that waits for a reply may time out.',
      of: (action, { number }) => `${number(Number(action.percent))} % out of order${linksEn(action)}`,
    },
    zh: {
      name: '消息乱序',
      does: '一部分消息晚于后发的消息到达。',
      expect: '合并列表与顺序无关，没有影响；等待应答的节点可能超时。',
      of: (action, { number }) => `${number(Number(action.percent))} % 乱序${linksZh(action)}`,
    },
  },
  duplicates: {
    en: {
      name: 'Duplicate messages',
      does: 'A share of the messages arrives twice.',
      expect: 'No effect: merging the same list again changes nothing.',
      of: (action, { number }) => `${number(Number(action.percent))} % duplicated${linksEn(action)}`,
    },
    zh: {
      name: '消息重复',
      does: '一部分消息到达两次。',
      expect: '没有影响：合并是幂等的。',
      of: (action, { number }) => `${number(Number(action.percent))} % 重复${linksZh(action)}`,
    },
  },
  garble: {
    en: {
      name: 'Corrupt messages',
      does: 'In a share of the messages, one bit of one timestamp is flipped.',
      expect:
        'A timestamp far in the future keeps a failed member alive in the lists, unless such timestamps are rejected.',
      of: (action, { number }) => `${number(Number(action.percent))} % corrupted${linksEn(action)}`,
    },
    zh: {
      name: '消息损坏',
      does: '一部分消息中，某个时间戳有一个比特翻转。',
      expect: '远超当前时间的时间戳会让失效成员一直显示为存活，除非拒收这类时间戳。',
      of: (action, { number }) => `${number(Number(action.percent))} % 损坏${linksZh(action)}`,
    },
  },
  cut: {
    en: {
      name: 'Cut the link',
      does: 'No message gets through between the two nodes.',
      expect:
        'Hardly any effect with gossip: they hear of each other through the rest. Without it, they believe each other failed.',
      of: ({ from, to, transport }) => `Cut ${named(from)} – ${named(to)}${onlyEn(transport)}`,
    },
    zh: {
      name: '切断链路',
      does: '两个节点之间的消息全部丢弃。',
      expect: '使用 Gossip 时几乎没有影响，两者可经其他节点互通信息；否则双方会认为对方失效。',
      of: ({ from, to, transport }) => `切断 ${named(from)} – ${named(to)}${onlyZh(transport)}`,
    },
  },
  'one-way': {
    en: {
      name: 'Cut the link one way',
      does: 'No message gets through in one direction. The other direction works.',
      expect:
        'Hardly any effect with push. Where replies are expected, they time out and cause false alarms.',
      of: ({ from, to, transport }) => `Cut ${named(from)} → ${named(to)}${onlyEn(transport)}`,
    },
    zh: {
      name: '单向切断链路',
      does: '一个方向不通，另一个方向正常。',
      expect: 'push 模式下几乎没有影响；需要应答时会超时并误报。',
      of: ({ from, to, transport }) => `切断 ${named(from)} → ${named(to)}${onlyZh(transport)}`,
    },
  },
}

export const FIELDS: WordTable<ParameterWords> = {
  from: {
    en: { label: 'From', hint: 'Senders. Empty: all.' },
    zh: { label: '发送方', hint: '留空表示全部节点。' },
  },
  to: {
    en: { label: 'To', hint: 'Receivers. Empty: all.' },
    zh: { label: '接收方', hint: '留空表示全部节点。' },
  },
  transport: {
    en: { label: 'Affects', hint: 'TCP resends what is lost, but needs both directions.' },
    zh: { label: '影响对象', hint: 'TCP 会重传丢失的内容，但需要双向连通。' },
  },
  percent: {
    en: { label: 'Share', hint: 'Percentage of the messages.' },
    zh: { label: '比例', hint: '受影响消息的百分比。' },
  },
  minTicks: {
    en: { label: 'Minimum latency', hint: 'The shortest time a message takes.' },
    zh: { label: '最小延迟', hint: '消息传输的最短时间。' },
  },
  maxTicks: {
    en: { label: 'Maximum latency', hint: 'The longest time a message takes.' },
    zh: { label: '最大延迟', hint: '消息传输的最长时间。' },
  },
  ticks: {
    en: { label: 'Delay', hint: 'The extra time.' },
    zh: { label: '延迟', hint: '额外增加的时间。' },
  },
}
