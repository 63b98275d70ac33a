/** What is said of the parameters that all protocols share. */
import type { ParameterWords } from '../../declared-words.ts'
import type { Said, WordTable } from '../../table.ts'

export const CHOICES: Said<WordTable<string>> = {
  transport: {
    both: { en: 'all messages', zh: '全部消息' },
    datagrams: { en: 'UDP messages', zh: 'UDP 消息' },
    streams: { en: 'TCP messages', zh: 'TCP 消息' },
  },
}

export const PARAMETERS: WordTable<ParameterWords> = {
  nodes: {
    en: { label: 'Nodes', hint: 'Up to 64 have a Web Worker each; more of them share four.' },
    zh: { label: '节点数', hint: '64 个以内，每个节点有自己的 Worker；更多时共用四个。' },
  },
  loss: {
    en: { label: 'Loss', hint: 'So many messages in a hundred get lost, all the time.' },
    zh: { label: '丢包率', hint: '每一百条消息中始终丢失这么多条。' },
  },
  seed: {
    en: { label: 'Random seed', hint: 'The same seed gives the same run.' },
    zh: { label: '随机种子', hint: '种子相同，运行过程就相同。' },
  },
  roundMs: {
    en: { label: 'Round', hint: 'How often a node gossips, in the cluster’s time.' },
    zh: { label: '每轮时长', hint: '节点发起 Gossip 的间隔（集群时间）。' },
  },
  ticksPerRound: {
    en: { label: 'Ticks per round', hint: 'The resolution of time. A message takes at least one tick.' },
    zh: { label: '每轮 tick 数', hint: '时间的精度。消息至少需要一个 tick。' },
  },
  stagger: {
    en: { label: 'Staggered rounds', hint: 'Nodes start their rounds at different moments.' },
    zh: { label: '错开轮次', hint: '各节点在不同时刻开始每一轮。' },
  },
  latencyMinTicks: {
    en: { label: 'Minimum latency', hint: 'The shortest time a message takes.' },
    zh: { label: '最小延迟', hint: '消息传输的最短时间。' },
  },
  latencyMaxTicks: {
    en: { label: 'Maximum latency', hint: 'The longest time a message takes.' },
    zh: { label: '最大延迟', hint: '消息传输的最长时间。' },
  },
  seeds: {
    en: { label: 'Seed nodes', hint: 'How many members a new node knows at the start.' },
    zh: { label: '种子节点数', hint: '新节点启动时已知的成员数。' },
  },
}
