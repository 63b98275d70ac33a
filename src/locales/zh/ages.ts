/** The age chart, in Chinese. */
import type { enAges } from '../en/ages.ts'
import { nodeName } from '../node-name.ts'

export const zhAges: typeof enAges = {
  heading: {
    timestamp: (member, observer) => `${nodeName(observer)} 记录的 ${nodeName(member)} 时间戳距今时长`,
    counter: (member, observer) => `${nodeName(observer)} 记录的 ${nodeName(member)} 心跳未增长时长`,
    phi: (member, observer) => `${nodeName(observer)} 对 ${nodeName(member)} 的 φ 值`,
  },
  others: '其他节点',
  noLine: (emphasised, member) =>
    `${nodeName(emphasised)} 没有曲线：这段时间其列表中没有 ${nodeName(member)}。`,
  timeout: '超时',
  threshold: '阈值',
  faults: {
    crash: (member) => `${nodeName(member)} 已宕机`,
    leave: (member) => `${nodeName(member)} 已离开`,
    pause: (member) => `${nodeName(member)} 已暂停`,
    partition: () => '网络分区',
    loss: () => '丢包',
    delay: () => '延迟',
  },
  wrongClock: (node) => `${nodeName(node)} 的时钟出错`,
  verdicts: {
    'false-positive': (member) => `判定 ${nodeName(member)} 失效（误报）`,
    'out-of-date': (member) => `判定 ${nodeName(member)} 失效（判断已过时）`,
    detection: (member) => `判定 ${nodeName(member)} 失效`,
  },
  verdict: (kind, observer, time) => `${nodeName(observer)}，${time}：${kind}`,
}
