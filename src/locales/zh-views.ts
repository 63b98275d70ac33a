/** What the page says about its views and of what happened, in Chinese. */
import type { Belief } from '../core/belief.ts'
import type { enViews } from './en-views.ts'
import type { Format } from './format.ts'
import { nodeName } from './node-name.ts'

type Believes = Readonly<Record<Belief, (observer: number, member: number) => string>>

/** What an observer believes of a member, as a sentence. */
export const zhBelieves: Believes = {
  live: (observer, member) => `${nodeName(observer)} 认为 ${nodeName(member)} 存活`,
  stale: (observer, member) => `${nodeName(observer)} 将 ${nodeName(member)} 标记为过期`,
  removed: (observer, member) => `${nodeName(observer)} 已移除 ${nodeName(member)}`,
  suspect: (observer, member) => `${nodeName(observer)} 怀疑 ${nodeName(member)}`,
  dead: (observer, member) => `${nodeName(observer)} 判定 ${nodeName(member)} 失效`,
  unknown: (observer, member) => `${nodeName(observer)} 不知道 ${nodeName(member)}`,
}

export const zhViews = ({ number, percent }: Format): ReturnType<typeof enViews> => ({
  label: '视图',
  more: '更多',
  moreLabel: '更多视图',
  besideLabel: '第二个视图',
  beside: '第二个视图',
  besideTitle: '并排显示第二个视图（B）',
  endPresenting: '退出演示（P）',
  believes: zhBelieves,
  events: {
    heading: '事件记录',
  },
  cell: {
    ended: (node) => `${nodeName(node)} 已结束，没有任何判断`,
    self: (node, stamp) => (stamp === null ? `${nodeName(node)} 自身` : `${nodeName(node)} 自身，${stamp}`),
    by: (stamp, age, counts) => (counts === 'timestamp' ? `${stamp}，${age}前` : `${stamp}，${age}前得知`),
    truth: (node, truth) => `${nodeName(node)} 的实际状态：${truth}`,
    sentence: (believes, by, truth) => `${believes}${by === null ? '' : `（${by}）`}；${truth}`,
  },
  filter: {
    title: '选择图例项可隐藏或显示对应内容',
    show: '显示：',
  },
  observer: {
    body: (node) => `圆心和圆环：${nodeName(node)} 的判断`,
    sign: '小标记：实际状态',
    inTruth: (name, truth) => `${name}，实际状态：${truth}`,
  },
  truth: {
    heading: '集群状态',
    conditions: {
      converged: '已收敛',
      waiting: '等待中',
      split: '分裂',
      healing: '有误报',
      overlooked: '检测中',
      meeting: '加入中',
    },
    converged: '所有判断均正确。',
    waiting: '怀疑冻结的节点是对的，判定它失效则不对。',
    cut: (sizes) => `${sizes.map(number).join(' + ')} 个节点之间无法通信。`,
    split: (sizes) => `${number(sizes.length)} 方互相怀疑：${sizes.map(number).join(' + ')} 个节点。`,
    healing: '部分节点被误疑或误判失效。',
    overlooked: '部分节点还不知道谁已停止或冻结。',
    meeting: '部分节点还互不认识。',
    unmet: (observer, member) => `${nodeName(observer)} 还不认识 ${nodeName(member)}。`,
    heard: (have, up) => `${number(have)} / ${number(up)} 个节点已知道谣言。该协议不检测失效。`,
    nobody: '没有运行中的节点。',
    up: (frozen, slow, wrongClocks) =>
      [
        '运行中',
        ...(frozen > 0 ? [`${number(frozen)} 个冻结`] : []),
        ...(slow > 0 ? [`${number(slow)} 个变慢`] : []),
        ...(wrongClocks > 0 ? [`${number(wrongClocks)} 个时钟偏移`] : []),
      ].join(' · '),
    upOf: (up, all) => `${number(up)} / ${number(all)}`,
    right: '正确的判断',
    rightOf: (right, all) => (all === 0 ? '–' : percent(right === all ? 1 : Math.min(0.99, right / all))),
    unnoticed: '尚未发觉的失效',
    falseAlarms: '误报',
    acrossCut: '跨分区的怀疑',
    oldest: {
      timestamp: '仍被信任的最旧时间戳距今',
      heartbeat: '仍被信任的最旧心跳距今',
    },
    lastAcked: '距上次 ack 最久',
    oldestOf: (observer, member) => `${nodeName(observer)} 中的 ${nodeName(member)}`,
    noneTrusted: '–',
    noticed: ({ node, truth, observers, noticed, suspicious, givenUp, strangers }) => {
      const states = { up: '在运行', frozen: '已冻结', down: '已停止', left: '已离开' }
      const what = `${nodeName(node)} ${states[truth]}`
      if (strangers === observers) return `${what}：其他节点都不知道它`
      return [
        `${what}：${number(noticed)} / ${number(observers)} 个节点已发觉`,
        ...(suspicious > 0 ? [`其中 ${number(suspicious)} 个仅怀疑`] : []),
        ...(truth === 'frozen' && givenUp > 0 ? [`${number(givenUp)} 个判定它失效`] : []),
        ...(strangers > 0 ? [`${number(strangers)} 个不知道它`] : []),
      ].join('，')
    },
    alarm: (node, count) => `${nodeName(node)} 仍在运行，但 ${number(count)} 个节点怀疑它`,
    more: (count) => `另有 ${number(count)} 个`,
  },
})
