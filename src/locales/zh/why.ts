/** Why one node holds its belief about the focus member, in Chinese. */
import type { enWhy, WrongClock } from '../en/why.ts'
import type { Format } from '../format.ts'
import { nodeName as n } from '../node-name.ts'

/** More names than this would not be read. */
const MAX_NAMED_RELAYS = 3

const STOPS = { kill: '被终止', crash: '宕机', pause: '暂停', leave: '离开' }
const RETURNS = { kill: '重启', crash: '重启', pause: '继续运行', leave: '重新加入' }

export const zhWhy = ({ number, exactSeconds }: Format): ReturnType<typeof enWhy> => {
  const decides = (node: number, member: number, isSuspicion: boolean): string =>
    isSuspicion ? `${n(node)} 怀疑 ${n(member)}` : `${n(node)} 判定 ${n(member)} 失效`
  const wrongClock = ({ node, aheadMs }: WrongClock): string =>
    `${n(node)} 的时钟${aheadMs > 0 ? '快' : '慢'} ${exactSeconds(Math.abs(aheadMs))}`
  const driftingClock = (node: number, drift: 'fast' | 'slow'): string =>
    `${n(node)} 走得${drift === 'fast' ? '快' : '慢'}的时钟`
  const after = (time: string | null): string => (time === null ? '' : `在 ${time}后`)
  const relays = (through: readonly number[]): string =>
    through.length > MAX_NAMED_RELAYS ? `${number(through.length)} 个节点` : `${through.map(n).join('、')} `
  return {
    menu: '要解释的节点',
    now: '现在',
    headings: {
      alive: (node, member) => `为什么 ${n(node)} 认为 ${n(member)} 存活`,
      stillAlive: (node, member) => `为什么 ${n(node)} 还以为 ${n(member)} 存活`,
      suspects: (node, member) => `为什么 ${n(node)} 怀疑 ${n(member)}`,
      dead: (node, member) => `为什么 ${n(node)} 判定 ${n(member)} 失效`,
      wronglyDead: (node, member) => `为什么 ${n(node)} 错误地判定 ${n(member)} 失效`,
      gone: (node, member) => `为什么 ${n(node)} 不再认为 ${n(member)} 存活`,
      unknown: (node, member) => `为什么 ${n(node)} 的列表里没有 ${n(member)}`,
    },
    sending: { at: (time) => `到 ${time}时`, afterwards: '随后' },
    wrote: (member, stamp, to, when, isAtStart) =>
      `${n(member)} ${isAtStart ? '启动后' : ''}写下${stamp}（表示“我还活着”），${when}发给 ${n(to)}。`,
    refuted: (member, to, when) => `${n(member)} 提高 incarnation 编号，${when}告诉 ${n(to)}“我还活着”。`,
    saidGoodbye: (member, to, when) => `${n(member)} 离开，并${when}向 ${n(to)} 告别。`,
    suspected: (node, member, informant) =>
      informant === null
        ? `${n(node)} 探测失败，于是怀疑 ${n(member)}。`
        : `${n(informant)} 的消息使 ${n(node)} 怀疑 ${n(member)}。`,
    age: (age) => `此时距写下时间戳已有 ${age}`,
    skewedAge: (clocks, subtraction, isFuture) =>
      `${clocks.map(wrongClock).join('，')}，因此时间戳${isFuture ? '超前' : '距今'} ${subtraction}`,
    wrongClock,
    cutOff: (member) => `网络分区隔开了 ${n(member)}。`,
    heldBack: (clock) => `${wrongClock(clock)}，其时间戳因此落后。`,
    rejected: (clock, observer) => `${wrongClock(clock)}，${n(observer)} 因此不接受它的新时间戳。`,
    onClock: (time, node, drift) => `${time}（按 ${driftingClock(node, drift)}）`,
    resumed: (node) => `${n(node)} 结束暂停，先检查了计时器。`,
    restarted: (node) => `${n(node)} 重启。`,
    removed: (node, member) => `运维人员让 ${n(node)} 移除 ${n(member)}。`,
    remembered: (node, isSuspicion) =>
      `${n(node)} 重启，从保存的列表中读出了这一${isSuspicion ? '怀疑' : '判定'}。`,
    lost: (from, to, stamp) => `${n(from)} 向 ${n(to)} 发出更新的${stamp}，但消息丢失。`,
    stopped: (member, how) => `${n(member)} ${STOPS[how]}。`,
    stoppedUntil: (member, how, time) => `${n(member)} ${STOPS[how]}，到 ${time}时${RETURNS[how]}。`,
    pausedUntil: (member, how, time) => `${n(member)} 暂停，到 ${time}时${STOPS[how]}。`,
    stampOf: (member, stamp) => `${n(member)} 的${stamp}`,
    updates: {
      alive: (member) => `“${n(member)} 存活”的消息`,
      suspect: () => '这一怀疑',
      failed: () => '这一判定',
      gone: () => '这条消息',
    },
    reached(update, node, through, from) {
      const source = from === null ? '' : `由 ${n(from)} `
      if (through.length === 0) return `${update}${source}${source ? '传给' : '到达'} ${n(node)}`
      return `${update}${source}经 ${relays(through)}传到 ${n(node)}`
    },
    returned: (update, node, through) =>
      `${update}在 ${n(node)} 处已不存在，又经 ${relays(through)}传回 ${n(node)}`,
    end: (clause) => `${clause}。`,
    so: (clause, node, member, isSuspicion) => `${clause}，于是 ${decides(node, member, isSuspicion)}。`,
    soGone: (clause, node, member) => `${clause}，于是 ${n(node)} 不再认为 ${n(member)} 存活。`,
    pinged: {
      ping: (node, member) => `${n(node)} 向 ${n(member)} 发出 ping，但 ping 丢失。`,
      ack: (node, member) => `${n(node)} 向 ${n(member)} 发出 ping，但应答丢失。`,
      unanswered: (node, member) => `${n(node)} 向 ${n(member)} 发出 ping。`,
    },
    probeFailed: {
      helped: (helper, others) =>
        others === 0
          ? `没有及时收到应答，请 ${n(helper)} 间接探测也无果`
          : `没有及时收到应答，请 ${n(helper)} 等 ${number(others + 1)} 个节点间接探测也无果`,
      paused: (node) => `${n(node)} 一直暂停到探测超时`,
      unanswered: '没有及时收到应答',
    },
    reasons: {
      tooOld: (timeout) => `没有更新的时间戳到达，现有的距今已超过 ${timeout}`,
      tooOldUnread: (timeout) => `列表中的时间戳距今已超过 ${timeout}`,
      overTimeout: (age, timeout) => `${age}，超过了 ${timeout}`,
      miscounted: (node, drift, timeout, trueWait) =>
        `距上一次收到新心跳实际过了 ${trueWait}，按 ${driftingClock(node, drift)}已超过 ${timeout}`,
      noHeartbeat: (timeout) => `距上一次收到新心跳已超过 ${timeout}`,
      waited: (node, timeout) => `${n(node)} 等待心跳已超过 ${timeout}`,
      noPong: (timeout) => `ping 超过 ${timeout}没有应答`,
      phi: (threshold) => `没有更新的心跳，φ 超过了 ${threshold}`,
      unrefuted: (member) => `没有及时收到 ${n(member)} 的反驳（“我还活着”）`,
      counted: '多数节点都报告了同样的怀疑',
    },
    ranScript: (node, member, isSuspicion) => `按照代码，${decides(node, member, isSuspicion)}。`,
    open: {
      newer: (stamp, node, member, time) =>
        `如果收不到更新的${stamp}，${n(node)} 将${after(time)}判定 ${n(member)} 失效。`,
      refutation: (node, member, time) =>
        `如果收不到 ${n(member)} 的反驳（“我还活着”），${n(node)} 将${time === null ? '' : `在 ${time}内`}判定 ${n(member)} 失效。`,
      majority: (node, member) => `等多数节点都报告同样的怀疑，${n(node)} 就会判定 ${n(member)} 失效。`,
      noMajority: (needed, voters) =>
        `判定需要 ${number(needed)} 个节点报告，但能报告的只剩 ${number(voters)} 个。`,
      stranded: (node) => `${n(node)} 只知道种子节点，而它们都已宕机。`,
      pong: (node, member, time) =>
        time === null
          ? `要等 ping 超时仍无应答，${n(node)} 才会怀疑 ${n(member)}。`
          : `${n(node)} 已向 ${n(member)} 发出 ping。如果收不到应答，它将${after(time)}怀疑 ${n(member)}。`,
      probe: (node, member) =>
        `除非自己探测失败，或从其他节点得到消息，${n(node)} 会一直认为 ${n(member)} 存活。`,
      told: (node, member) => `${n(node)} 不监视 ${n(member)}，在接到通知之前会一直认为它存活。`,
      script: (node) => `何时改变由 ${n(node)} 的代码决定。`,
      unheard: (node, member) => `${n(node)} 启动后还没有收到 ${n(member)} 存活的消息。`,
      noCause: '从最近几轮看不出原因。',
    },
  }
}
