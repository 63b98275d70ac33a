/** The space–time diagram, in Chinese. */

import type { enSpaceTime } from '../en/space-time.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSpaceTime = ({ number }: Format): ReturnType<typeof enSpaceTime> => ({
  label: '时空图：每个节点一条泳道，时间向右，箭头表示消息',
  keys: '上下方向键滚动泳道，+ 和 − 缩放，0 跟随光标。可通过表格跳转到各个事件。',
  key: {
    stamps: (member, stamp) => `横线：各节点持有的 ${nodeName(member)} 的${stamp}。`,
    incarnations: (member) => `横线：各节点对 ${nodeName(member)} 的判断（#：incarnation 编号）。`,
    beliefs: (member) => `横线：各节点对 ${nodeName(member)} 的判断。`,
    news: (member) => `紫色箭头：${nodeName(member)} 的更新。×：丢失。`,
    followed: (stamp) => `紫色粗线：正在跟踪的${stamp}。浅色：其余的。`,
    rumour: '粗线表示已收到谣言，紫色箭头是带来谣言的消息。',
    stubs: '短箭头来自视野外的节点。',
    hidden: '其他消息已隐藏。',
    others: '已显示全部消息。',
    unmatched: '加粗：仅见于本次运行。',
    all: '每个箭头是一条消息。空心箭头：应答。×：丢失。',
    cone: '● 可能影响了这一步，这一步可能影响 ○。未被读取的消息两者都没有。',
    noStep: '按“下一步”或点击箭头，查看该步的因果过去与未来。',
  },
  notes: {
    belief: (member, state) => `${nodeName(member)} ${state}`,
    wrong: (member, state, truth) => `${nodeName(member)} ${state}，实际${truth}`,
    aliveAgain: (stamp) => (stamp === null ? '恢复存活' : `${stamp}：恢复存活`),
    heardLast: (stamp) => `${stamp}，最晚收到`,
    refutes: (stamp) => [`以 #${stamp} 反驳`, '反驳'],
    started: '启动',
    paused: '暂停',
    resumed: '恢复',
  },
  brackets: {
    timestamp: (_node, time, stamp) => [`超时 ${time}，从时间戳 ${stamp} 算起`, `从 ${stamp} 起 ${time}`],
    skewed: (node, time, stamp) => [
      `超时 ${time}，从 ${nodeName(node)} 的错误时钟走到 ${stamp} 算起`,
      `按 ${nodeName(node)} 的错误时钟，从 ${stamp} 起 ${time}`,
    ],
    counter: (node, time, stamp) => [
      `超时 ${time}，从 ${nodeName(node)} 收到心跳 ${stamp} 算起`,
      `${nodeName(node)} 收到 ${stamp} 后 ${time}`,
    ],
    phi: (node, time, threshold) => [
      `${nodeName(node)} 已有 ${time}未收到新心跳：φ 超过 ${number(threshold)}`,
      `静默 ${time}：φ > ${number(threshold)}`,
    ],
    probe: (node, time) => [`${nodeName(node)}：${time}内无 ack`, '无 ack'],
    suspicion: (node, time) => [`${nodeName(node)}：怀疑在 ${time}内未被反驳`, `${time}内未反驳`],
  },
  shortKinds: { 'ping-req': 'ping-req', ack: 'ack', nack: 'nack' },
  options: '时空图选项',
  earlier: '更早',
  later: '更晚',
  closer: '放大',
  wider: '缩小',
  withCursor: '跟随光标',
  allLanes: '显示全部泳道',
  allMessages: '全部消息',
  cone: '因果锥',
  asTable: '以表格显示',
  table: {
    caption: (shown, all) =>
      `可见范围内的事件${shown < all ? `：共 ${number(all)} 个，显示最后 ${number(shown)} 个` : ''}`,
    time: '时间',
    node: '节点',
    message: '消息',
    what: (member) => (member === null ? '事件' : `事件，或 ${nodeName(member)} 的新条目`),
    arrival: (kind, from, isLost) => `来自 ${nodeName(from)}：${kind}${isLost ? '，已丢失' : ''}`,
  },
})
