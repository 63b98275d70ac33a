/** What the page says about single nodes and their member lists, in Chinese. */
import type { enNode } from './en-node.ts'
import type { Format } from './format.ts'
import { nodeName } from './node-name.ts'

export const zhNode = ({ number }: Format): ReturnType<typeof enNode> => ({
  observer: {
    see: (node) => `切换到 ${nodeName(node)} 的视角`,
    seeTitle: '显示该节点看到的集群（E）',
    heading: (node) => `${nodeName(node)} 的视角`,
    text: '圆心和圆环显示它的判断；判断有误时，小标记显示实际状态。',
    ended: '该进程已结束，没有任何判断。',
    mistaken: (count) => (count === 0 ? '它的判断全部正确。' : `它误判了 ${number(count)} 个成员。`),
    stop: '显示实际状态',
  },
  node: {
    worker: (name) => `Worker ${name}`,
    clock: (time) => `本地时钟 ${time}`,
    actions: (node) => `对 ${nodeName(node)} 的操作`,
    more: '更多',
    close: '关闭成员列表',
    holders: {
      heading: (node) => `其他节点中 ${nodeName(node)} 的条目`,
      rule: {
        timestamp: (timeout) => `时间戳超过 ${timeout}（T_fail）未更新，条目即过期。`,
        heartbeat: (timeout) => `心跳计数超过 ${timeout}（T_fail）未增加，条目即过期。`,
      },
      runOn: '运行到下一个事件',
    },
  },
  tips: {
    body: (name, state) => `${name}：${state}`,
    ring: (name, opinions) =>
      opinions.length === 0 ? '没有其他运行中的节点' : `${name} 的圆环：${opinions.join('，')}`,
    message: (kind, from, to) => `${from} → ${to}：${kind}。点击查看内容。`,
  },
  faultOn: (fault, node) => `${fault} ${nodeName(node)}`,
  message: {
    sent: (kind, ago, bytes) => `${kind}，${ago}前发出，${number(bytes)} 字节`,
    carries: '消息中',
    held: (receiver) => `${receiver} 现有`,
    isNew: '▲ 新',
    empty: '该消息不含条目。',
    actions: '操作',
  },
  members: {
    heading: '成员列表',
    caption: (observer, time) => `${nodeName(observer)} 在 ${time}时的判断`,
    member: '成员',
    none: '–',
    ended: '该进程已结束，没有任何判断。',
    follow: (member, stamp) => `跟踪 ${nodeName(member)} 的${stamp}`,
    followTitle: '跟踪它在集群中的传播',
  },
  twin: {
    caption: '全部节点：实际状态与其他节点的判断',
    node: '节点',
    truth: '实际状态',
    ages: '其他节点所持信息距今',
    actions: '操作',
    range: (least, most) => (least === most ? least : `${least} – ${most}`),
    select: (node) => `显示 ${nodeName(node)} 的成员列表`,
  },
})
