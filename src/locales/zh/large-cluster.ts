/** The large-cluster dialog, in Chinese. */

import type { enLargeCluster } from '../en/large-cluster.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhLargeCluster = ({ number, duration }: Format): ReturnType<typeof enLargeCluster> => ({
  running: (nodes, protocol) => `${number(nodes)} 个节点正在运行${protocol}。`,
  hosted: (nodes, shards) =>
    shards === 1
      ? '所有节点都在同一个 Worker 中。'
      : `${number(shards)} 个 Worker，每个${nodes % shards === 0 ? '' : '约'} ${number(Math.round(nodes / shards))} 个节点。结果与 Worker 数无关。`,
  gathered: (fault) => `“${fault}”无法分在多个 Worker 中运行，所有节点已移入同一个。`,
  protocol: '协议',
  workers: 'Worker 数',
  lead: '每个小方块是一个节点，颜色表示它对某个成员的判断。',
  nodes: '节点数',
  size: (nodes, megabytes) => `${number(nodes)}（内存 ${number(megabytes)} MB）`,
  start: '开始',
  again: '重新开始',
  speaks: (protocol) => `新启动的大规模集群将运行${protocol}，参数与页面相同。计划的故障不包括在内。`,
  speaksAsUsual: (protocol) => `新启动的大规模集群将运行${protocol}，使用其默认参数。`,
  acquainted:
    '所有节点初始即知全部成员，无需加入。故障可能使所需内存增至五倍；数千个节点同时失效时则远不止于此。',
  tooMuch: '此协议目前还不能运行上千个节点。请选择时间戳、心跳、SWIM 或谣言协议。',
  timeoutRounds: 'T_fail',
  ample: (rounds) => `${number(rounds)} 轮：足以适应此规模`,
  short: (rounds) => `${number(rounds)} 轮，保持不变：会误报`,
  noBroadcast: '一千个节点各自广播，每轮就是一百万条消息。请在设置中选择 gossip。',
  starting: (megabytes) => `正在申请 ${number(megabytes)} MB 内存…`,
  heavy: (nodes, megabytes) =>
    `此链接是一个 ${number(nodes)} 个节点的集群，需要 ${number(megabytes)} MB 内存。`,
  redo: '重做',
  openLink: '打开',
  backToRun: (round) => `回到上一次运行的第 ${number(round)} 轮`,
  failed: (nodes) =>
    `集群已停止：运行全部 ${number(nodes)} 个节点的 Worker 已退出，可能是内存不足。请减少节点数。`,
  shardFailed: (worker, workers, names) =>
    `集群已停止：${number(workers)} 个 Worker 中的第 ${number(worker)} 个（运行 ${names}）已退出，可能是内存不足。请减少节点数或 Worker 数。`,
  tooLarge: (fits) => `内存不足以运行这么多节点。${number(fits)} 个节点可以运行。`,
  atMost: (most) => `这里的大规模集群最多有 ${number(most)} 个节点。`,
  round: (round) => `第 ${number(round)} 轮`,
  member: '成员',
  play: '播放',
  pause: '暂停',
  step: '下一轮',
  back: '后退',
  time: '跳到已模拟的某一轮',
  awaited: (round, until) => `正在运行到第 ${number(until)} 轮：已完成 ${number(round)} 轮。`,
  slow: (round) => `第 ${number(round)} 轮仍在运行：本轮计算量较大。`,
  past: (node, round, until) =>
    `正在重放 ${nodeName(node)} 的历史：第 ${number(round)} 轮，共 ${number(until)} 轮。`,
  link: '此轮的链接',
  whenHint: '留空表示现在。',
  parted: '发生网络分区：两侧无法通信。',
  apart: (round) =>
    `网络已恢复，但两侧都认为对方已失效，不再联系。大约到第 ${number(round)} 轮，双方会移除对方，重新联系种子节点，从而恢复连接。`,
  healedUnseen: (member) =>
    `分区已结束，但 ${nodeName(member)} 已不在运行。要看两侧是否恢复连接，请选择一个仍在运行的成员。`,
  meeting: '双方已移除对方，正在重新联系种子节点，即将恢复连接。',
  apartForGood: '网络已恢复，但失效的判定不会撤销。两侧只要还有联系，这一判定也会传到另一侧。',
  apartAWhile: (forMs) =>
    `网络已恢复。被判定失效不到 ${duration(forMs)}的节点仍会收到 gossip 消息，可以反驳：两侧因此可能恢复连接。之后就不再有节点联系它。`,
  apartSeldom: '网络已恢复，但节点只是偶尔联系失效的成员。只要有一个应答，两侧就会恢复连接。',
  willNotice: (rounds, round) =>
    `连续 ${number(rounds)} 轮没有更新才能检测到，大约在第 ${number(round)} 轮。`,
  spreading: (having, nodes, round) =>
    `${number(nodes)} 个节点中有 ${number(having)} 个已收到它第 ${number(round)} 轮的更新。`,
  allHave: (round, node) =>
    `所有节点都已收到它第 ${number(round)} 轮的更新。终止 ${nodeName(node)}，观察哪些节点先检测到。`,
  tryKilling: (node) => `终止 ${nodeName(node)}，观察哪些节点先检测到。`,
  first: (names, round) => `${names} 在第 ${number(round)} 轮最先检测到。`,
  holdDead: (sure, others) => {
    if (sure === 0) return '目前只是怀疑：它仍可以反驳。'
    return sure === others
      ? '所有节点都判定它已失效。'
      : `${number(others)} 个节点中已有 ${number(sure)} 个判定它已失效。`
  },
  allAtOnce: (round) => `第 ${number(round)} 轮，所有节点同时检测到。`,
  allByTimestamp: (round) =>
    `所有节点都在第 ${number(round)} 轮检测到：超时从它最后一个时间戳算起，与收到的时刻无关。`,
  doubtedBefore: (nodes) => `此前已有 ${number(nodes)} 个节点出现误报。`,
  firstMany: (nodes, round) => `第 ${number(round)} 轮，最先有 ${number(nodes)} 个节点检测到。`,
  news: '跟踪它最新的时间戳',
  kill: (node) => `终止 ${nodeName(node)}`,
  restart: (node) => `重启 ${nodeName(node)}`,
  thaw: (node) => `恢复进程 ${nodeName(node)}`,
  partition: '分成两半',
  heal: '恢复网络',
  field: (nodes, node) => `${number(nodes)} 个节点，以及每个节点对 ${nodeName(node)} 的判断`,
  isUp: (node, doubts, others, unaware) => {
    const said =
      doubts === 0
        ? `${nodeName(node)} 在运行，没有误报。`
        : `${nodeName(node)} 在运行，但其余 ${number(others)} 个节点中有 ${number(doubts)} 个不再认为它存活。`
    return unaware === 0 ? said : `${said}还有 ${number(unaware)} 个节点不知道它。`
  },
  isDown: (node, doubts, others, unaware) => {
    if (unaware === others) return `${nodeName(node)} 在被其他节点发现之前就已停止，因此不会被检测到。`
    const said = `${nodeName(node)} 已停止。其余 ${number(others)} 个节点中有 ${number(doubts)} 个已检测到。`
    return unaware === 0 ? said : `${said}还有 ${number(unaware)} 个节点不知道它。`
  },
  isFrozen: (node, doubts, others) =>
    `${nodeName(node)} 已暂停。其余 ${number(others)} 个节点中有 ${number(doubts)} 个不再认为它存活。`,
  hasLeft: (node, doubts, others) =>
    `${nodeName(node)} 已离开。其余 ${number(others)} 个节点中有 ${number(doubts)} 个已检测到。`,
  inForce: (faults, more) => `正在生效：${faults.join('；')}${more > 0 ? `；另有 ${number(more)} 项` : ''}。`,
  leaveClose: '关闭节点详情',
  noList: '这一轮没有保存它的列表。请到最后一轮查看。',
  close: '节点详情',
  nobody: '无',
  called: (names) => `本轮消息发往：${names}；`,
  missed: (names) => `发给 ${names} 的消息丢失了。`,
  callers: (names) => `收到的消息来自：${names}。`,
  list: (entries) => `它的列表：${entries}。`,
  closeHint: '点击方块，看它与谁通信。',
  beliefsOf: (node) => `所有节点对 ${nodeName(node)} 的判断`,
  haveHeard: (having, nodes) => `${number(nodes)} 个节点中有 ${number(having)} 个已收到谣言。`,
  diedOut: (missed) =>
    missed === 0 ? '已没有节点再传播它。' : `已没有节点再传播它：${number(missed)} 个节点永远不会收到。`,
  heard: '已收到谣言',
  unheard: '尚未收到',
  hearing: '已收到',
  flights: '移动的标记是消息，半路变成叉号的是丢失的消息。',
  squareOf: (node) => `各节点对 ${nodeName(node)} 的判断`,
  squareOfRumour: '各节点的状态',
  has: (round) => `已收到它第 ${number(round)} 轮或之后的更新`,
  hasLast: '已收到它最后的更新，仍认为它存活',
  lacks: '只有较早的更新，仍认为它存活',
  squares: {
    live: '认为它存活',
    stale: '过期：长时间没有更新',
    suspect: '认为它可疑',
    dead: '判定它已失效',
    removed: '已将它移出列表',
    unknown: '尚未发现它',
  },
  down: '自身已停止',
  beside: '方块图旁边',
  besideCurve: '曲线',
  besideBlocks: '判断矩阵',
  blocks: {
    lead: (side, asked) =>
      `第一幅图每格代表 ${number(side)} × ${number(side)} 对${asked < side * side ? `，抽样其中 ${number(asked)} 对` : ''}；第二幅图逐对显示加框的那一格。`,
    unknown: '这一轮没有抽样。请继续播放，或回到最后一轮。',
    all: (share) => `在抽样的节点对中，${share} 认为对方存活。`,
    close: ([from, to], [first, last], entries) =>
      `${nodeName(from)} 到 ${nodeName(to)} 对 ${nodeName(first)} 到 ${nodeName(last)} 的判断：${entries || '没有，它们已停止'}。`,
    whoBelieves: '观察者',
    ofWhom: '成员',
    observer: '观察者',
    member: '成员',
  },
  since: (round) => `第 ${number(round)} 轮之后`,
  curve: '已收到该更新的节点数，以及不再认为该成员存活的节点数',
  rounds: '此后的轮次',
  having: '已收到该更新',
  havingLast: '已收到它最后的更新',
  doubting: '不再认为它存活',
  expected: '理论预期',
  healed: '分区结束',
  noTheory: '改用 push 重新开始，即可看到理论预期。',
})
