/** The caption below the graph, and the words for wrong verdicts, in Chinese. */
import type { enNarration, LateNews, Stopped } from '../en/narration.ts'
import { firstNamed, MAX_SHORT_LIST } from '../few-names.ts'
import { type Format, withSpaces } from '../format.ts'
import { MAX_LISTED_SIDES, nodeName } from '../node-name.ts'

const AWAITED = {
  nothing: '节点判定某个成员失效后，不久便不再联系它。',
  message: '各分区都在等待另一侧的消息。',
  removal: '过期的成员不会被联系。种子节点要等被移除之后，才会被重试。',
  seed: '大家仍然知道种子节点，联系一次种子节点就可能让各分区重新合并。',
  restart: '能让各分区重新合并的种子节点都已宕机。',
}

/** A suspicion can still be refuted, so a wrong one is no false positive (误报). */
const SUSPICIONS = ['可疑', '主观下线']

/** Turns a stamp such as "心跳 3" into the statement "心跳为 3". */
const stated = (stamp: string): string => stamp.replace(/ (?=-?\d)/, '为 ')

export const zhNarration = ({
  exactSeconds,
  list,
  number,
  percent,
  seconds,
}: Format): ReturnType<typeof enNarration> => {
  const updated = (count: number): string =>
    count === 0 ? '没有条目被更新' : `更新了 ${number(count)} 个条目`
  const named = (nodes: readonly number[], unit: string): string =>
    nodes.length > 2 ? `${number(nodes.length)} ${unit}` : `${nodes.map(nodeName).join(' 和 ')} `
  const parts = (sizes: readonly number[]): string =>
    sizes.length > MAX_LISTED_SIDES
      ? `共 ${number(sizes.length)} 个部分`
      : `${sizes.map(number).join(' + ')} 个节点`
  const share = (some: number, all: number, unit = '个节点'): string =>
    some === all && all > 1 ? `${number(all)} ${unit}均` : `${number(all)} ${unit}中有 ${number(some)} 个`
  const because = (cause: LateNews | null): string => {
    if (cause === null) return '。'
    if (cause.kind === 'pause') return `，因为 ${nodeName(cause.node)} 曾被暂停。`
    if (cause.kind === 'timeout')
      return `：消息传到所用的时间超过了 ${number(Math.round(cause.rounds * 10) / 10)} 轮的超时。`
    if (cause.kind === 'lost') return `：此前有 ${percent(cause.share)} 的消息丢失了。`
    return cause.kind === 'wasted' ? '：联系已宕机的节点拖慢了传播。' : '：重启后，它的心跳计数低于原来的值。'
  }
  const group = (nodes: readonly number[], names: readonly number[]): string => {
    const own = nodes.filter((node) => names.includes(node)).map(nodeName)
    if (own.length === nodes.length) return `${list(own)} `
    return `${own.length > 0 ? `${own.join('、')} 等 ` : ''}${number(nodes.length)} 个节点`
  }
  const stopped = ({ focus, down, paused }: Stopped, pause = '已暂停', about = focus): string => {
    const names = firstNamed([focus, about, ...paused.slice(0, 1), ...down, ...paused])
    const clause = (nodes: readonly number[], state: string): string[] =>
      nodes.length > 0 ? [group(nodes, names) + state] : []
    return [...clause(down, '已宕机'), ...clause(paused, pause)].join('，')
  }
  const skew = (aheadMs: number): string =>
    `${aheadMs > 0 ? '快' : '慢'}了 ${exactSeconds(Math.round(Math.abs(aheadMs) / 10) * 10)}`
  return {
    verdicts: {
      label: (state) =>
        state === '已移除' ? '被错误移除' : `${SUSPICIONS.includes(state) ? '误标' : '误报'}为${state}`,
      truths: { running: '在运行', paused: '仅暂停', cutOff: '被隔离' },
      inWords: (truth) => `有误：实际${truth}`,
      wrongly: (belief) => `${belief}，判断有误`,
      legend: '判断有误：该成员并未宕机',
    },
    narration: {
      phases: { pick: '选择：', send: '发送：', merge: '合并：', reply: '应答：' },
      starting: (nodes) => `正在启动 ${number(nodes)} 个节点…`,
      opening: '每个节点靠自己的列表判断谁还存活。横条耗尽时，即判定该成员失效。',
      start: '尚未发送任何消息。',
      picking: (nodes) => `${number(nodes)} 个节点选择通信对象。`,
      sending: (messages) => `${number(messages)} 条消息正在传输。`,
      replying: (replies) => `${number(replies)} 条应答正在返回。`,
      merging: (messages, count) => `${number(messages)} 条消息到达，${updated(count)}。`,
      held: (node, stamp, lowest, highest) =>
        withSpaces`${nodeName(node)} 当前的${stated(stamp)}，其他节点记录的是 ${lowest === highest ? lowest : `${lowest} 至 ${highest}`}。`,
      outdone: (node, stamp, holders, others) =>
        withSpaces`其余 ${number(others)} 个节点中，${number(holders)} 个记录的值高于 ${nodeName(node)} 自己的${stamp}。`,
      noneArrives: '所有消息都丢失了。',
      allLost(alive, suspected, entries) {
        const lost = '所有消息都丢失了'
        if (entries === 0) return `${lost}，各节点互不知道对方的存在。`
        if (alive + suspected === 0) return `${lost}，每个节点都误认为其他节点已失效。`
        if (alive === 0) return `${lost}，每个节点都怀疑其他节点，或判定其失效。`
        return `${lost}，但 ${number(entries)} 个条目中有 ${number(alive)} 个仍为存活。`
      },
      delayed: (min, max, isTooLong) =>
        `消息需要 ${min === max ? min : `${min}至 ${max}`}才能到达${isTooLong ? '，比超时还长' : ''}。`,
      someDelayed: '部分消息被延迟。',
      partitioned: (sides) => `网络已分区：${parts(sides)}。`,
      across(sides, alive, suspected, entries) {
        const split = `网络已分区（${sides.map(number).join(' + ')} 个节点）`
        if (entries === 0) return `${split}，各分区互不知道对方的存在。`
        if (alive + suspected === 0)
          return `${split}，${sides.length > 2 ? '各' : '两个'}分区都误认为对方已失效。`
        if (suspected === entries) return `${split}，各分区都怀疑对方。`
        if (alive === 0) return `${split}，各分区都怀疑对方，或判定对方失效。`
        if (alive === entries) return `${split}，但各分区仍认为对方存活。`
        return `${split}，关于对方的 ${number(entries)} 个条目中有 ${number(alive)} 个仍为存活。`
      },
      needsMajority: '只有多数节点同意，才能标记为 FAIL。',
      apart: (groups, awaited) =>
        `网络是连通的，但集群已分裂：${parts(groups)}。${awaited ? AWAITED[awaited] : ''}`,
      whole: '网络分区已结束。',
      healing: (alive, entries) =>
        `网络已恢复连通。关于另一侧的 ${number(entries)} 个条目中，${number(alive)} 个为存活。`,
      sentInAll: (counts) =>
        `所有节点合计：${counts.map(([kind, count]) => `${kind} × ${number(count)}`).join('，')}，没有其他消息。`,
      calledSeed: (node, seed) => `起因是 ${nodeName(node)} 联系了种子节点 ${nodeName(seed)}。`,
      reunited: (ms) => `网络恢复连通 ${seconds(ms)}后，各分区重新合为一个集群。`,
      back: (node, behind, others) => `${nodeName(node)} 已恢复，但 ${share(behind, others)}不知道。`,
      backButHeld: (node, behind, others) =>
        `${nodeName(node)} 已恢复，但 ${share(behind, others)}仍将它标为 FAIL。Redis 至少保留该标记两倍超时的时间。`,
      alone: (node) => `${nodeName(node)} 是唯一运行中的节点。`,
      uncounted: (paused) => `${named(paused, '个节点')}已暂停，未计入。`,
      noGoodbye: '此协议不发送离开通知。',
      removed: (node, removed, others) =>
        `${nodeName(node)} 已宕机，${share(removed, others)}已将它移除${removed < others ? '，其余节点判定它失效' : ''}。`,
      resumed: (node, expired) =>
        `${nodeName(node)} 恢复时，发现自己列表中有 ${number(expired)} 个条目已过期，于是判定这些成员失效。`,
      takenBack: (members) => `其中 ${number(members)} 个判定随后已被撤回。`,
      unheardRefutation: () => '它已经反驳，但反驳没有传到怀疑它的节点。',
      resumedBriefly: (node, expired) =>
        `${nodeName(node)} 恢复时列表已过期，曾短暂判定 ${number(expired)} 个成员失效。`,
      othersAccused: (members, isAlso, cause = null) =>
        members.length > 2
          ? `${isAlso ? '另有' : '有'} ${number(members.length)} 个运行中的节点被错误地判定为失效${because(cause)}`
          : `${list(members.map(nodeName))} ${isAlso ? '也' : ''}被错误地判定为失效${because(cause)}`,
      accusedWithOthers: (node, others, cause) =>
        `${nodeName(node)} 和另外 ${number(others)} 个节点被错误地判定为失效${because(cause)}`,
      notJoined: (node) => `${nodeName(node)} 尚未加入。`,
      left: (node, believers, others) =>
        others === 0
          ? `${nodeName(node)} 已离开。`
          : `${nodeName(node)} 已离开；${number(others)} 个节点中，${number(believers)} 个认为它存活。`,
      alsoLeft: (nodes) => `${named(nodes, '个其他节点')}也已离开。`,
      listed: (node, believers, others) =>
        `其余 ${number(others)} 个节点中，${number(believers)} 个认为 ${nodeName(node)} 存活。`,
      falsePositive(node, sure, suspicious, cause = null) {
        const clauses = [
          sure > 0 && `${number(sure)} 个节点错误地判定它失效`,
          suspicious > 0 && `${number(suspicious)} 个节点怀疑它`,
        ]
        return `${nodeName(node)} 仍在运行，但 ${clauses.filter(Boolean).join('，')}${because(cause)}`
      },
      failures(failures) {
        const { belief, count, about, observers, paused, survivor } = failures
        const hasVerdict = belief === 'dead' || belief === 'removed'
        const isWrong = hasVerdict && paused.some((node) => about === 'all' || about === node)
        const member = typeof about === 'number' ? about : undefined
        const what = stopped(failures, isWrong ? '只是暂停' : '已暂停', member)
        const whom = member === undefined ? (about === 'all' ? '它们' : '其中至少一个') : nodeName(member)
        const unit = paused.length > 0 ? '个运行中的节点' : '个节点'
        const only = survivor === null ? null : `${nodeName(survivor)} `
        const holders = `${isWrong ? '但 ' : ''}${only ?? share(count, observers, unit)}`
        if (belief === 'unlisted')
          return withSpaces`${what}，运行中的节点都不认为${member === undefined ? '它们' : whom}存活。`
        if (belief === 'alive')
          return withSpaces`${what}，但 ${only ?? `${number(count)} ${unit}`}仍认为${whom}存活。`
        if (belief === 'suspect') return withSpaces`${what}，${holders}怀疑${whom}。`
        return belief === 'removed'
          ? withSpaces`${what}，${holders}已将${whom}移除。`
          : withSpaces`${what}，${holders}判定${whom}失效。`
      },
      undetectable(focus, down) {
        const it = down.length > 1 ? '它们' : '它'
        return `${stopped({ focus, down, paused: [] })}，但没有节点知道${it}，因此不会被检测到。请重启${it}，运行几轮后再终止。`
      },
      atOnce: () => '判定同时发生：各节点的时间戳相同，时钟也一致。',
      stranded(node, seeds, knowsOnlySeeds, isBrief) {
        const names = isBrief || seeds.length > MAX_SHORT_LIST ? '' : list(seeds.map(nodeName))
        const own = withSpaces`种子节点${names}`
        return knowsOnlySeeds
          ? withSpaces`${nodeName(node)} 只知道${own}，而${seeds.length > 1 ? '它们都' : '该节点'}已宕机。`
          : withSpaces`${nodeName(node)} 的列表中已无存活成员，${own}也${seeds.length > 1 ? '都' : ''}已宕机。`
      },
      cannotFind: '因此它找不到其他运行中的节点。',
      wrongClock(node, aheadMs, effect) {
        const clock = `${nodeName(node)} 的时钟`
        if (effect === 'fast') return `${clock}走得快，因此会提前超时。`
        const result = {
          ahead: '其他节点的时间戳在它看来更旧',
          behind: '它的时间戳在其他节点看来更旧',
          held: '它没有更新的时间戳可发送',
          refused: '其他节点拒收它的时间戳',
        }
        return `${clock}${skew(aheadMs)}，因此${result[effect]}。`
      },
      accusations({ isAccuser, count, peers, areRemoved }) {
        if (!isAccuser) return `${share(count, peers)}错误地${areRemoved ? '将它移除' : '判定它失效'}。`
        const members = `${number(count)} / ${number(peers)} 个运行中的成员`
        return areRemoved ? `它已移除 ${members}。` : `它错误地判定 ${members}失效。`
      },
      alsoClock: (node, aheadMs) => `此外，${nodeName(node)} 的时钟${skew(aheadMs)}。`,
      unusedClock: (node, aheadMs) =>
        `${nodeName(node)} 的时钟${skew(aheadMs)}，但这里的超时只计时长，不看当前时刻。`,
      observerClock: (node, aheadMs) =>
        `${nodeName(node)} 的时钟${skew(aheadMs)}，因此它会${aheadMs > 0 ? '提前' : '推迟'}判定超时。`,
      formerClock: (node, aheadMs, hasExpired) =>
        `${nodeName(node)} 的时钟此前${skew(aheadMs)}，因此最后的时间戳${hasExpired ? '' : '会'}${aheadMs > 0 ? '推迟' : '提前'}过期。`,
      failed: ({ node, isFrozen, observers, believers, noticed, suspicious }) => {
        const what = `${nodeName(node)} ${isFrozen ? '已暂停' : '已宕机'}`
        if (observers === 0) return `${what}，运行中的节点都没有它的条目。`
        if (isFrozen && noticed > suspicious)
          return `${nodeName(node)} 只是暂停，但 ${share(noticed - suspicious, observers)}判定它失效。`
        if (believers === 0 && suspicious > 0) {
          const rest = noticed > suspicious ? `，${number(noticed - suspicious)} 个判定它失效` : ''
          return `${what}，${share(suspicious, observers)}怀疑它${rest}。`
        }
        if (believers === 0) return `${what}，${share(noticed, observers)}判定它失效。`
        if (suspicious > 0)
          return `${what}，${number(suspicious)} 个节点怀疑它，${number(believers)} 个仍认为它存活。`
        return `${what}，但 ${number(believers)} 个节点仍认为它存活。`
      },
    },
  }
}
