/** What the graph, its caption and the panel say while an update is followed, in Chinese. */
import type { enFollowing } from '../en/following.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhFollowing = ({ number }: Format): ReturnType<typeof enFollowing> => ({
  backTo: (round) => `回到第 ${number(round)} 轮`,
  stop: '停止跟踪',
  only: '跳过无更新的消息',
  onlyTitle: '只停在把所跟踪的更新带给新节点的消息上',

  update: (member, stamp) => withSpaces`${nodeName(member)} 的${stamp}`,
  nextUpdate: (member, kind) => withSpaces`${nodeName(member)} 的下一个${kind}`,
  rumour: '谣言',
  orNewer: (update) => `${update}（或更新的值）`,
  newer: (update) => `${update}（更新的值也算）`,
  it: '',

  originDown: (update, origin) => withSpaces`没有节点持有${update}，且 ${nodeName(origin)} 已宕机。`,
  awaited: (update) => withSpaces`正在跟踪${update}，还没有节点收到。`,
  awaitedRefutation: (update, origin) =>
    withSpaces`正在跟踪${update}。${nodeName(origin)} 反驳怀疑时会增大它。`,
  nobody: (update) => withSpaces`没有节点持有${update}。`,
  got: (nodes, update) => withSpaces`${nodes.map(nodeName).join('、')} 收到了${update}。`,
  manyGot: (count, update) => withSpaces`又有 ${number(count)} 个节点收到了${update}。`,
  byReply: (node) => `${nodeName(node)} 是从应答中收到的。`,
  manyByReply: (count) => `其中 ${number(count)} 个是从应答中收到的。`,
  noneGot: (update) => withSpaces`本轮没有新的节点收到${update}。`,
  count: (count, up, update) => withSpaces`目前 ${number(count)} / ${number(up)} 个节点已收到${update}。`,
  countAfter: (count, up, elapsed) =>
    `${number(elapsed)} 轮后，${number(count)} / ${number(up)} 个节点已收到。`,
  all: (up, update, took) =>
    withSpaces`全部 ${number(up)} 个节点都已收到${update}${took === null ? '' : `，用了 ${number(took)} 轮`}。`,
  diedOut: (count, up, neverHeard) =>
    `谣言已停止传播。${number(count)} / ${number(up)} 个节点已收到，${number(up - count)} 个${neverHeard ? '始终没有收到' : '不会再收到'}。`,
  peak: (count, up) =>
    `此前最多有 ${number(count)} 个节点持有${count > up ? `，现在只剩 ${number(up)} 个未宕机` : ''}。`,
  tells: (from, to, update) => withSpaces`${nodeName(from)} 把${update}传给 ${nodeName(to)}。`,
  replies: (from, to, update) => withSpaces`${nodeName(from)} 在应答中把${update}传给 ${nodeName(to)}。`,
  relays: (node) => `${nodeName(node)} 本轮刚刚收到。`,

  labels: {
    after: (count) => [`${number(count)} 轮收到`],
    wrote: (stamp) => ['写入', stamp],
    writes: ['由它写入'],
    started: '源头',
    source: (node) => `源头 ${nodeName(node)}`,
    reply: '应答',
    has: '已收到',
    stopped: '已停止传播',
    wasted: '双方均已知',
  },
  arrowKey: '箭头表示传播路径，粗线为本轮。',
  pathKey: (name, hops) => `通往 ${name} 的阴影路径共 ${hops} 跳。`,
  replyKey: '实线箭头是主动联系，虚线箭头是应答。',
  legend: {
    reply: '经应答传播',
    toldNow: '本轮传播',
    told: '此前传播',
    wasted: '无效联系：双方均已知',
    rounds: '收到所用轮数',
  },
  holders: (update) => withSpaces`已收到${update}的节点`,
})
