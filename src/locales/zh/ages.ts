/** The age chart, in Chinese. */
import type { enAges } from '../en/ages.ts'
import { nodeName } from '../node-name.ts'

export const zhAges: typeof enAges = {
  heading: {
    timestamp: (member) => `${nodeName(member)} 的时间戳有多旧`,
    counter: (member) => `${nodeName(member)} 的心跳多久没有增加`,
    phi: (member) => `${nodeName(member)} 的 φ`,
  },
  lines(emphasised, drawn, all) {
    if (all === 1) return `${nodeName(emphasised)} 所见。`
    const others = drawn < all ? `其余 ${all - 1} 个节点中的 ${drawn - 1} 个` : '其他节点'
    return `${nodeName(emphasised)}（粗线）和${others}所见。`
  },
  noLine: (emphasised, member) =>
    `${nodeName(emphasised)} 没有线：这段时间它的列表里没有 ${nodeName(member)}。`,
  timeout: '超时',
  threshold: '阈值',
  outages: {
    crash: (member) => `${nodeName(member)} 已宕机`,
    leave: (member) => `${nodeName(member)} 已离开`,
    pause: (member) => `${nodeName(member)} 已暂停`,
  },
  verdicts: { 'false-positive': '误报', 'out-of-date': '判断已过时', detection: '检测到故障' },
  verdict: (kind, observer, time) => `${nodeName(observer)}，${time}：${kind}`,
  headStart: (observer, member, time) =>
    `${nodeName(observer)} 的超时从最后一次更新算起，即 ${nodeName(member)} 宕机前 ${time}。`,
  lateStart: (observer, member, time) =>
    `${nodeName(observer)} 的超时从最后一次更新算起，它在 ${nodeName(member)} 宕机后 ${time}才收到。`,
}
