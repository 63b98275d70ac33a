/** The space–time diagram, in Chinese. */

import type { enSpaceTime } from '../en/space-time.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSpaceTime = ({ number }: Format): ReturnType<typeof enSpaceTime> => ({
  label: '时空图：每个节点一条泳道，横轴为时间，箭头表示消息',
  keys: '上下方向键滚动泳道，+ 和 − 缩放，0 跟随光标。可通过表格跳到各个事件。',
  key: {
    stamps: (member, stamp) => `横线：各节点记录的 ${nodeName(member)} ${stamp}。`,
    incarnations: (member) => `横线：各节点对 ${nodeName(member)} 的判断（#：incarnation 编号）。`,
    beliefs: (member) => `横线：各节点对 ${nodeName(member)} 的判断。`,
    news: (member) => `紫色箭头：${nodeName(member)} 的更新。`,
    lost: '×：丢失。',
    wrong: '!：判断有误。',
    followed: (stamp) => withSpaces`紫色粗线：正在跟踪的${stamp}。浅色：其他。`,
    pair: (observer, member) => `${nodeName(observer)} 对 ${nodeName(member)} 的判断。`,
    silence: {
      timestamp: (observer, member) => `${nodeName(observer)} 记录的 ${nodeName(member)} 时间戳距今时长。`,
      counter: (observer, member) => `${nodeName(observer)} 记录的 ${nodeName(member)} 心跳未增长时长。`,
    },
    rumour: '粗线表示已收到谣言，紫色箭头是带来谣言的消息。',
    stubs: '短箭头来自视野外的节点。',
    hidden: '其他消息已隐藏。',
    others: '已显示全部消息。',
    unmatched: '加粗：仅见于本次运行。',
    all: '每个箭头是一条消息。空心箭头：应答。',
    cone: '● 可能影响了这一步，这一步可能影响 ○。未被读取的消息两者都没有。',
    noStep: '按“下一步”或点击箭头，查看该步的因果过去与未来。',
  },
  notes: {
    belief: (member, state) => `${nodeName(member)} ${state}`,
    aliveAgain: (stamp) => (stamp === null ? '恢复存活' : `${stamp}：恢复存活`),
    heardLast: (stamp) => [`${stamp}，最晚收到`, '最晚收到', stamp],
    detected: (time) => [`${time}后全体检测到`, `${time}后`],
    refutes: (stamp) => [`以 #${stamp} 反驳`, '反驳'],
    started: '启动',
    paused: '暂停',
    resumed: '恢复',
  },
  brackets: {
    timestamp: (node, time, stamp) => [
      `${nodeName(node)} 的超时 ${time}，从时间戳 ${stamp} 算起`,
      `${nodeName(node)}：从 ${stamp} 起 ${time}`,
    ],
    skewed: (node, time, stamp) => [
      `超时 ${time}，从 ${nodeName(node)} 不准的时钟走到 ${stamp} 算起`,
      `按 ${nodeName(node)} 不准的时钟，从 ${stamp} 起 ${time}`,
    ],
    counter: (node, time, stamp) => [
      `超时 ${time}，从 ${nodeName(node)} 收到心跳 ${stamp} 算起`,
      `${nodeName(node)} 收到 ${stamp} 后 ${time}`,
    ],
    phi: (node, time, threshold) => [
      `${nodeName(node)} 已有 ${time}未收到新心跳：φ 超过 ${number(threshold)}`,
      `${nodeName(node)}：沉默 ${time}，φ > ${number(threshold)}`,
    ],
    probe: (node, time) => [`${nodeName(node)}：${time}内无 ack`, `${nodeName(node)}：无 ack`],
    suspicion: (node, time) => [
      `${nodeName(node)}：怀疑在 ${time}内未被反驳`,
      `${nodeName(node)}：${time}内未反驳`,
    ],
    pending: (node, time) => [`${nodeName(node)} 最多等待反驳 ${time}`, `${nodeName(node)} 最多等 ${time}`],
    confirmed: (node, time, count) => [
      `${nodeName(node)} 最多等待 ${time}：${count === 0 ? '没有' : `${number(count)} 个`}其他节点确认了这次怀疑`,
      `${nodeName(node)} 最多等 ${time}（${number(count)} 次确认）`,
      `${nodeName(node)} 最多等 ${time}`,
    ],
    paused: (node, time) => [
      `${nodeName(node)} 的 ${time}超时在它暂停期间到期`,
      `${nodeName(node)}：超时 ${time}，但已暂停`,
    ],
    late: (node, time, delay) => [
      `${nodeName(node)} 的 ${time}超时到期后，又过 ${delay}才检查`,
      `${nodeName(node)}：超时 ${time}，检查较晚`,
    ],
    brief: (node, time) => `${nodeName(node)}：${time}`,
  },
  race: {
    suspects: (member) => `怀疑 ${nodeName(member)}`,
    refutes: (stamp) => [`以 incarnation 编号 ${stamp} 反驳`, `以 #${stamp} 反驳`, '反驳'],
    wronglySuspects: (member) => `错误地怀疑 ${nodeName(member)}`,
    asks: (count) => [`ping-req：请 ${number(count)} 个节点代为探测`, 'ping-req'],
    alive: ['“我仍存活”', '“存活”'],
    lateAck: ['ack 到达过晚', 'ack 迟到'],
    suspected: (member) => [`“${nodeName(member)} 可疑”`, '“可疑”'],
    dead: (member) => [`“${nodeName(member)} 已失效”`, '“失效”'],
    inTime: ['“我仍存活”及时到达', '“存活”及时到达', '“存活”'],
    tooLate: (time) => [`“我仍存活”晚到了 ${time}`, `“存活”晚到 ${time}`, '“存活”迟到', '“存活”'],
  },
  silence: {
    label: '成员沉默时长与超时的对比图，横轴为时间',
    tally: (observer, member, count) =>
      `图中 ${nodeName(observer)} 对 ${nodeName(member)} 的误报（!）：${number(count)} 次`,
    nothing: (observer, member) => `图中没有 ${nodeName(observer)} 记录的 ${nodeName(member)} 条目`,
    detected: (observer, time) => `${nodeName(observer)} 在 ${time}后检测到故障`,
    learned: (time, threshold) => ['自适应', '超时', time, `φ = ${number(threshold)}`, '每轮检查'],
    marks: '每个 ! 是这对节点的一次误报。',
    countsBelow: '方框：整个集群的误报（!）次数',
    counts: '整个集群的误报次数',
    future: ['低于 0：时间戳超前于本地时钟', '超前'],
  },
  faults: {
    delay(receivers, min, max) {
      const to = receivers.length > 0 ? `发往 ${receivers.map(nodeName).join('、')} 的` : ''
      return `${to}消息延迟 ${min === max ? min : `${min} – ${max}`}`
    },
  },
  onePair: '只看一对节点',
  observer: '观察者',
  member: '成员',
  wholeStory: '显示完整过程',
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
