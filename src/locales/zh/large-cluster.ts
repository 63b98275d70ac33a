/** What the views say about a large cluster's round samples, in Chinese. */
import type { enLargeCluster } from '../en/large-cluster.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhLargeCluster = ({ number, duration, list }: Format): ReturnType<typeof enLargeCluster> => ({
  suspecting: (node) => `怀疑 ${nodeName(node)}`,
  givenUp: (node) => `判定 ${nodeName(node)} 失效或将其移除`,
  figures: {
    detected: (node) => `全体检测到 ${nodeName(node)} 故障至多耗时`,
    lastSample: '重启前最后一次采样的结果',
    noSample: '宕机期间没有采样',
    atLeast: '至少',
    atMost: '至多',
    noneSeen: '未发现',
    coverage: (members, fromRound) =>
      `${fromRound > 0 ? `从第 ${number(fromRound)} 轮起，` : ''}每轮统计一次，且${members.length === 1 ? `只针对 ${list(members.map(nodeName))}` : '每次只针对一个成员'}。整个集群的误报可能多得多。`,
  },
  node: '节点编号',
  select: '选中',
  joining:
    '节点仍在加入集群。所有节点都联系同几个种子节点，因此一条更新一轮就可能传到数百个节点。节点互相认识之后，更新才会逐轮扩散。',
  outOfFocus: (node) => `大规模集群每次只记录一个成员。选中 ${nodeName(node)} 即可查看哪些节点已收到。`,
  neverKnown: (node) => `${nodeName(node)} 在被其他节点发现之前就已宕机，因此不会被检测到。`,
  givenUpBefore: (nodes, wereWrong) =>
    `故障之前已有 ${number(nodes)} 个节点认为它失效${wereWrong ? '，属于误报' : ''}。`,
  back: (node, round) => `${nodeName(node)} 已在第 ${number(round)} 轮恢复运行。`,
  suspectedFirst: (names, round) => `${names} 在第 ${number(round)} 轮最先怀疑它。`,
  suspectedFirstMany: (nodes, round) => `第 ${number(round)} 轮，最先有 ${number(nodes)} 个节点怀疑它。`,
  willDetect: (rounds, round) =>
    `其他节点连续 ${number(rounds)} 轮没有收到更新才能检测到故障，大约在第 ${number(round)} 轮。`,
  first: (names, round) => `${names} 在第 ${number(round)} 轮最先检测到故障。`,
  firstMany: (nodes, round) => `第 ${number(round)} 轮，最先有 ${number(nodes)} 个节点检测到故障。`,
  allAtOnce: (round) => `第 ${number(round)} 轮，所有节点同时检测到故障。`,
  allByTimestamp: (round) =>
    `所有节点都在第 ${number(round)} 轮检测到故障：超时从最后一个时间戳算起，与收到的时刻无关。`,
  onlySuspected: '目前只是怀疑，还没有节点判定它失效。',
  allDeclaredDead: '所有节点都判定它已失效。',
  partitioned: '发生网络分区：两侧无法通信。',
  apart: (round) =>
    `网络已恢复连通，但两侧都认为对方已失效，不再联系。大约到第 ${number(round)} 轮，双方会移除对方，重新联系种子节点，从而恢复联系。`,
  reconnecting: '双方已移除对方，正在重新联系种子节点，即将恢复联系。',
  apartForGood: '网络已恢复连通，但失效的判定不会撤销。两侧只要还有联系，这一判定也会传到另一侧。',
  apartAWhile: (forMs) =>
    `网络已恢复连通。被判定失效不到 ${duration(forMs)}的节点仍会收到 Gossip 消息，可以反驳：两侧因此可能恢复联系。之后就不再有节点联系它。`,
  apartSeldom: '网络已恢复连通，但节点只是偶尔联系失效的成员。只要有一个应答，两侧就会恢复联系。',
  healedUnseen: (member) =>
    `分区已结束，但 ${nodeName(member)} 已不在运行。要看两侧是否恢复联系，请选中一个仍在运行的节点。`,
  diedOut: (residue) => `谣言已停止传播${residue === 0 ? '' : `，${number(residue)} 个节点永远不会收到`}。`,
  contacts: {
    sentTo: (names) => `上一轮消息发往 ${names}。`,
    lostTo: (names) => `发给 ${names} 的消息丢失了。`,
    receivedFrom: (names) => `收到的消息来自 ${names}。`,
  },
  blocks: {
    sampling: '正在抽样成员列表…',
    overview: '全部节点',
    sampled: (side, sampled) =>
      `“全部节点”的每格从 ${number(side)} × ${number(side)} 对中抽样 ${number(sampled)} 对。`,
    detail: '所选单元格',
    observer: '观察者',
    member: '成员',
    all: (share) => `在抽样的节点对中，${share} 认为对方存活。`,
    selected: (observers, members, entries) =>
      `${observers} 对 ${members} 的判断：${entries || '没有，它们已宕机'}。`,
  },
})
