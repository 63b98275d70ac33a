/** Following an update and the Spread view, in Chinese. */

import type { enSpread } from '../en/spread.ts'
import { type Format, withSpaces } from '../format.ts'

export const zhSpread = ({ number }: Format): ReturnType<typeof enSpread> => {
  const chain = (names: readonly string[]): string =>
    `${names
      .slice(1)
      .map((name, i) => `${names[i]} 从 ${name} 得知`)
      .join('，')}。`
  return {
    followed: {
      stop: '停止跟踪',
      followNext: (stamp) => withSpaces`跟踪它的下一个${stamp}`,
      notYet: (name) => `${name} 尚未收到。`,
      itself: (name) => `传播从 ${name} 开始。`,
      unknown: (name) => `${name} 已收到；来源已不在内存中。`,
      chain,
      newerChain: (names) => `${names[0]} 有更新的一条：${chain(names)}`,
      fromStart: (name) => `${name} 启动时已有。`,
      letGo: '更早的来源已不在内存中。',
    },
    chart: {
      keys: '方向键在各数据点之间移动。',
      keysToOpen: '方向键在各数据点之间移动，Enter 打开对应的运行。',
    },
    spread: {
      heading: '传播',
      nothing: (stamp) => withSpaces`跟踪一个${stamp}，查看每轮后有多少节点收到。`,
      follow: (name, stamp) => withSpaces`跟踪 ${name} 的下一个${stamp}`,
      detection: {
        heading: '故障检测',
        crashed: (name) => `${name} 已宕机。时空图显示各节点何时检测到。`,
        show: (name) => `查看 ${name} 的故障检测`,
      },
      rounds: '产生后的轮数',
      roundsShort: '轮数',
      roundAxis: '轮',
      numbers: '以表格显示',
      thisRun: '本次运行',
      holders: '已收到的节点',
      secondHalf: (count) => `半数到全部：${number(count)} 轮`,
      missed: { push: '发给已知情节点的消息', pull: '拉取后仍不知情的节点' },
      countedUntil: (what, round) => `${what}（只统计到第 ${number(round)} 轮）`,
      expected: '理论均值',
      band: '5% 到 95% 的运行',
      ends: (from, to, share) => `${share}的运行在 ${number(from)} 到 ${number(to)} 轮后完成`,
      endsSign: '约 90% 的运行在此范围内完成',
      point: (round, count, nodes) => `${number(round)} 轮后：${number(count)} / ${number(nodes)}`,
      soFar: (had, nodes, round, expected, low, high) =>
        `${number(round)} 轮后，${number(had)} / ${number(nodes)} 个节点已收到。理论均值 ${number(expected)} 个，90% 的运行为 ${low === high ? number(low) : `${number(low)} 到 ${number(high)}`} 个。`,
      took: (nodes, count, mean, from, to, share) =>
        `全部 ${number(nodes)} 个节点在 ${number(count)} 轮内收到。理论均值 ${number(mean)} 轮，${share}的运行需要 ${from === to ? number(from) : `${number(from)} 到 ${number(to)}`} 轮。`,
      gossipModes: { push: '推模式', pull: '拉模式', 'push-pull': '推拉模式' },
      source: (nodes, gossipMode, fanout) =>
        `理论值由已收到节点数的马尔可夫链精确计算：${number(nodes)} 个节点，${gossipMode}，扇出 ${number(fanout)}。假设各轮同步、目标均匀随机、应答携带本轮开始时的状态，且没有宕机。依据 Frieze 与 Grimmett 1985、Pittel 1987（推），Demers 等 1987（拉），Karp 等 2000（推拉）。范围以整数轮计，因此比例仅接近 90%。`,
      mismatches: {
        protocol: '没有理论曲线：该协议没有精确的理论值。',
        topology: '没有理论曲线：理论假设任意两个节点都能通信，即全连接。',
        stagger: '没有理论曲线：理论假设所有节点同时开始每一轮。在“全部设置”中关闭“错开轮次”即可显示。',
        late: '没有理论曲线：理论假设消息和应答在本轮内到达，而这里可能更久。',
        replies: '没有理论曲线：理论假设应答携带本轮开始时的状态。打开“快照式应答”这项设置即可显示。',
        notConverged: '没有理论曲线：发送时集群尚未收敛。',
        chosen: '没有理论曲线：理论假设随机选择通信对象，而这里有手动指定的。',
        disturbed: '没有理论曲线：传播期间发生了故障或误报。',
        'let-go': '没有理论曲线：发送时的轮次已不在内存中。',
      },
      table: {
        byRound: '按轮次',
        byNode: '按节点',
        round: '轮',
        have: '已收到',
        expected: '理论均值',
        band: '5–95%',
        range: (low, high) => (low === high ? number(low) : `${number(low)} – ${number(high)}`),
        node: '节点',
        when: '时间',
        from: '来源',
        hops: '跳数',
      },
      ratesHeading: '网络开销',
      rates: (messages, bytes) =>
        `上一轮每个节点平均发出 ${number(messages)} 条消息，共 ${number(bytes)} 字节。`,
      messages: '每节点每轮消息数',
      bytes: '每节点每轮字节数',
      perSecond: {
        rates: (messages, bytes) =>
          `上一轮每个节点平均每秒发出 ${number(messages)} 条消息，共 ${number(bytes)} 字节。`,
        messages: '每节点每秒消息数',
        bytes: '每节点每秒字节数',
      },
      timeAxes: { rounds: '产生后的时间', roundAxis: '时间' },
      rateAt: (round, value) => `第 ${number(round)} 轮：${number(value)}`,
      storm: {
        heading: '消息风暴',
        originalRule: '原文的规则：每收到一条消息，就向所有成员各发一条。',
        messages: '发送的消息数',
        gossip: (count) => `推模式 Gossip：${number(count)}`,
        sent: (messages, gossip) =>
          `上一轮共发出 ${number(messages)} 条消息，推模式 Gossip 每轮发 ${number(gossip)} 条。`,
        limit: '下一轮的消息会占用过多内存，运行到此结束。',
        risk: '如要继续，请先保存：此标签页可能会耗尽内存。',
        goOn: '仍要继续',
      },
      ages: {
        heading: '时间戳距今时长的分布',
        summary: (count, share) =>
          `最近 ${number(count)} 轮每轮抽样一次，运行中成员的条目有 ${share} 被标记为过期。`,
        axis: '时间戳距今时长',
        bar: (from, to, share) => `距今 ${from}到 ${to}：占 ${share}`,
        timeout: (time) => `超时：${time}`,
        live: '存活',
        stale: (share) => `误报为过期：${share}`,
      },
    },
  }
}
