/** Peer sampling's picture and panel, in Chinese. */
import type { enOverlay } from '../en/overlay.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** A sentence names this many members, and counts more. */
const MAX_NAMED = 4

export const zhOverlay = ({ number, percent, tenths }: Format): ReturnType<typeof enOverlay> => {
  const did = (verb: string, members: readonly number[]): string => {
    if (members.length === 0) return `没有${verb}条目`
    if (members.length > MAX_NAMED) return `${verb} ${number(members.length)} 个条目`
    return `${verb} ${members.map(nodeName).join('、')}`
  }
  return {
    viewOf: (node) => `${nodeName(node)} 的局部视图`,
    metric: '入度',
    shadeKey: '节点的紫色越深，包含它的视图越多。',
    sampled: '只画出了部分连线。',
    inDegreeOf: (node) => `${nodeName(node)} 的入度`,
    distanceKey: '节点越靠内，包含它的视图越多。',
    heldBy: (views) => `在 ${number(views)} 个视图中`,
    link: '箭头：指向视图中的成员',
    deadLink: '指向宕机节点的连线',
    inDegrees: (least, most) =>
      `运行中的节点各出现在 ${least === most ? '' : `${number(least)} 到 `}${number(most)} 个视图中。`,
    deadLinks: (dead, links) =>
      `${number(links)} 条连线中，有 ${number(dead)} 条（${percent(dead / links)}）仍指向宕机节点。`,
    split: (parts, links) =>
      `覆盖网已分裂成 ${number(parts)} 个部分。${links ?? '没有节点认识其他部分的成员。'}`,
    stillConnected: (nodes, links) => `${number(nodes)} 个幸存节点全部连通。${links}`,
    knows: (node) => `${nodeName(node)} 已知`,
    deadMember: (member) => `${nodeName(member)} 宕机`,
    ages: {
      heading: '条目年龄分布',
      axis: '条目年龄（交换次数）',
      live: '指向运行中的节点',
      dead: '指向宕机节点',
      entries: '所有视图中的条目数',
      summary: (dead, all, oldest) =>
        `${number(all)} 个条目中，有 ${number(dead)} 个（${percent(dead / Math.max(1, all))}）指向宕机节点。最大年龄：${number(oldest)} 次交换。`,
    },
    nodesByInDegree: '入度分布',
    deviationNow: (deviation, cause) => `当前标准差为 ${tenths(deviation)}。${cause}`,
    policyEffects: {
      blind: '条目被复制，再被随机丢弃。',
      healer: '较新的条目被复制：双方都会保留。',
      swapper: '条目只是转移：发送方丢弃已发出的。',
    },
    fates: { heading: '结果', added: '加入', kept: '保留', dropped: '丢弃' },
    known: (from, to, kind) =>
      `${nodeName(from)} 的${kind}中没有 ${nodeName(to)} 不认识的成员，只保留较小的年龄。随后所有年龄加一。`,
    merged: (from, to, kind, added, dropped) =>
      `${nodeName(to)} 合并 ${nodeName(from)} 的${kind}：${did('加入', added)}，${did('丢弃', dropped)}。然后所有年龄加一。`,
    heading: '覆盖网',
    thisRun: '本次运行',
    randomGraph: '随机图',
    connected: '是否连通',
    yes: '是',
    parts: (sizes) => (sizes.length === 1 ? '是' : `否：${number(sizes.length)} 个部分`),
    deadShare: '指向宕机节点的连线',
    deviation: '入度的标准差',
    clustering: '聚类系数',
    pathLength: '平均路径长度',
    distribution: '入度分布',
    inDegree: '入度：包含该节点的视图数',
    nodes: '节点数',
    bar: (nodes, degree) => `${number(nodes)} 个节点出现在 ${number(degree)} 个视图中`,
  }
}
