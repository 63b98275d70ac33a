/** The Experiments page and its ready-made questions, in Chinese. */

import type { Format } from '../../../../locales/format.ts'
import type { enExperiments } from '../en/experiments.ts'

export const zhExperiments = ({ number, tenths, roughly }: Format): ReturnType<typeof enExperiments> => ({
  lead: '一次运行只是一个随机样本。选择一个问题，页面会在几秒内通过多次运行给出答案。',
  pending: '全部运行完成后，答案将显示在这里。',
  stopped: '运行已停止。在图表下方继续运行，即可得到答案。',
  cannotResume: '这些运行尚未完成，且无法按现行规则继续。',
  own: '针对你自己的集群',
  timeoutAbout: '为演练场中的集群，或 Consul、Cassandra、Redis 等系统，权衡检测时间与误报。',
  custom: '自己设计实验',
  customAbout: '从演练场中的集群出发，选择要改变的设置，并多次运行。',
  latest: '你最近的实验',
  questions: {
    spread: {
      title: '传播时间如何随集群规模增长？',
      about: '一个节点产生一条更新。每一轮，每个节点与一个随机节点进行 Gossip。',
      answer: ({ first, last }) =>
        `增长很慢，与 log n 同阶。更新传遍 ${first.x} 个节点平均需要 ${tenths(first.y)} 轮；节点数增至 ${last.x / first.x} 倍（${last.x} 个），也只需要 ${tenths(last.y)} 轮。`,
    },
    fanout: {
      title: '每轮多联系几个节点能快多少？',
      about: '扇出是一个节点每轮联系的节点数。',
      answer: ({ first, last }) =>
        `收益递减。扇出为 ${first.x} 时，更新平均需要 ${tenths(first.y)} 轮；每轮的消息增至 ${last.x / first.x} 倍，可缩短到 ${tenths(last.y)} 轮。`,
    },
    topology: {
      title: '拓扑如何影响传播时间？',
      about: '每一轮，每个节点与一个随机邻居进行 Gossip；比较线形、网格等六种拓扑。',
      answer: ({ last }, lineAt) =>
        `线形、环形和两个子网随 n 增长，网格随 √n 增长，全连接随 log n 增长。${last.x} 个节点在线形上需要 ${tenths(last.y)} 轮，网格上 ${tenths(lineAt(3).last.y)} 轮，全连接 ${tenths(lineAt(4).last.y)} 轮。每个节点加一条随机连接，网格就降到 ${tenths(lineAt(5).last.y)} 轮。`,
    },
    detection: {
      title: '检测到故障需要多长时间？',
      about: '在 SWIM 集群中，于随机时刻终止一个随机节点。',
      answer: ({ first, last }) =>
        `集群越大越久，主要因为 SWIM 的怀疑超时随 log n 增长。全体检测到故障所需时间的中位数，${first.x} 个节点时为 ${roughly(first.y)}，${last.x} 个节点时为 ${roughly(last.y)}。`,
    },
    loss: {
      title: '丢包会导致误报吗？',
      about: '没有节点宕机，但消息会丢失。成员的时间戳超时未更新，就被标记为过期。',
      answer: ({ first, last }) =>
        `会，而且增长很快。不丢包时，一次 45 秒的运行平均有 ${tenths(first.y)} 次误报；丢包率为 ${last.x}% 时达到 ${number(Math.round(last.y))} 次。`,
    },
    cost: {
      title: '故障检测需要多少流量？',
      about: '时间戳 Gossip 发送整个成员列表，SWIM 只发送很小的 ping。这里两者每轮都是 250 毫秒。',
      answer: ({ first, last }, lineAt) =>
        `节点数从 ${first.x} 增至 ${last.x}，发送整个列表的流量从每节点每秒 ${number(Math.round(first.y))} 字节增至 ${number(Math.round(last.y))} 字节；SWIM 始终约为 ${number(Math.round(lineAt(1).last.y))} 字节。`,
    },
    rumour: {
      title: '谣言会漏掉多少节点？',
      about:
        '节点连续向 k 个已经知情的节点发送过谣言后，就停止传播。与 Demers 的模型一样，应答在本轮内到达。',
      answer: ({ first, last }) =>
        `k = ${first.x} 时，${tenths(first.y)}% 的节点始终没有收到；k = ${last.x} 时只有 ${tenths(last.y)}%。`,
    },
    sampling: {
      title: '局部视图多快能忘掉宕机节点？',
      about: '在节点采样中，每个节点知道 8 个其他节点。终止一半节点，10 轮后统计指向它们的连线。',
      answer: ({ last }, lineAt) =>
        `只有丢弃最老条目的自愈策略忘得快。${last.x} 个节点时，它只剩 ${number(Math.round(lineAt(1).last.y))}% 的连线指向宕机节点；交换策略还有 ${number(Math.round(lineAt(2).last.y))}%，盲选策略还有 ${number(Math.round(last.y))}%。`,
    },
  },
})
