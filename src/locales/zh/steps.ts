/** The captions of single steps, in Chinese. */
import type { Nodes } from '../en/steps.ts'
import type { Messages } from '../en.ts'
import { type Format, withSpaces } from '../format.ts'
import { MAX_NAMED, nodeName } from '../node-name.ts'
import { route } from '../route.ts'

export const zhSteps = ({ number }: Format): Messages['steps'] => {
  const names = (nodes: Nodes): string =>
    nodes.length <= MAX_NAMED
      ? nodes.map(nodeName).join('、')
      : `${nodes.slice(0, 2).map(nodeName).join('、')} 等 ${number(nodes.length)} 个节点`
  const towards = (what: string) => (from: Nodes, to: Nodes) => `${names(from)} 向 ${names(to)} ${what}`
  const answers = (what: string) => (from: Nodes, to: Nodes) => `${names(from)} 用${what}应答 ${names(to)}`
  const tells = (what: string) => (from: Nodes, to: Nodes) => `${names(from)} 告诉 ${names(to)}：${what}`
  const announces = (state: string) => (from: Nodes, to: Nodes, about: Nodes) =>
    tells(about.length === 0 ? `有成员${state}` : `${names(about)} ${state}`)(from, to)
  const farewell = tells('自己即将离开')
  const ping = towards('发送 ping')
  const ack = towards('回复 ack（确认）')
  const marks = (observers: Nodes, members: Nodes, belief: string): string =>
    `${names(observers)} 把 ${names(members)} 标记为${belief}`
  return {
    rumourStart: (origin) => `${nodeName(origin)} 即将发起一条谣言。`,
    calls: {
      nobodyElse: '其他节点不发起联系。',
      button: '联系…',
      cancel: '取消联系',
      about: (node) => `指定 ${nodeName(node)} 下一轮的通信对象`,
      pick: (node) => `${nodeName(node)} 下一轮联系谁？请选择虚线方框中的节点，也可用方向键和 Enter。`,
      nobody: (node) => `${nodeName(node)} 没有可联系的节点，或没有可传播的内容。`,
      pending: (calls, round, startsNow) =>
        `${startsNow ? '即将开始的' : ''}第 ${number(round)} 轮已指定：${calls.map(({ node, to }) => `${nodeName(node)} 联系 ${nodeName(to)}`).join('，')}。`,
      late: '本轮的联系已经发出。如需更改：下方的 ⋯ → 后退一轮。',
      beaten: (node, to, informant) =>
        `${nodeName(informant)} 先于 ${nodeName(node)} 告诉了 ${nodeName(to)}。`,
      timedOut: (node, to) =>
        `联系尚未完成，${nodeName(node)} 已将 ${nodeName(to)} 标记为过期。请提前一轮再试。`,
      chosen: '这是你指定的通信对象。',
      impossible: (node, to, drawn) =>
        `${nodeName(node)} 本轮无法选择 ${nodeName(to)}，因此沿用随机选出的 ${nodeName(drawn)}。`,
      unused: (node, to) => `${nodeName(node)} 本轮没有联系任何节点，因此指定的 ${nodeName(to)} 没有用上。`,
    },
    purposes: {
      push: towards('发送自己的列表'),
      pull: towards('请求列表'),
      'push-pull': towards('发起列表交换'),
      reply: answers('自己的列表'),
      'push-pull-reply': answers('自己的列表'),
      beat: towards('发送心跳'),
      'beat-request': towards('请求心跳'),
      'beat-reply': answers('心跳'),
      echo: towards('发送 echo，确认对方在运行'),
      'echo-reply': towards('回复 echo'),
      'reply-ack': towards('确认交换完成'),
      ping,
      ack,
      gossip: towards('传播自己的更新'),
      meet: towards('请求握手（MEET）'),
      hello: tells('自己在运行'),
      farewell,
      gone: (from, to, about) =>
        about.length === 1 && about[0] === from[0]
          ? farewell(from, to)
          : announces('已失效')(from, to, about),
      fail: announces('已客观下线'),
      back: announces('已恢复'),
      removal: announces('已被移除'),
      rumour: towards('传播谣言'),
      'rumour-request': towards('询问谣言'),
      news: tells('这是新的谣言'),
      known: tells('早已收到这条谣言'),
    },
    sends: (from, to, kind) => `${names(from)} 向 ${names(to)} 发送${kind ? `“${kind}”` : '消息'}`,
    roles: {
      ping,
      'tcp-ping': towards('改用 TCP 再发一次 ping'),
      'ping-req': (from, to, _prober, target) =>
        `${names(from)} 请 ${names(to)} 代为 ping ${nodeName(target)}`,
      'indirect-ping': (from, to, prober) => `${names(from)} 替 ${nodeName(prober)} ping ${names(to)}`,
      ack,
      'indirect-ack': (from, to, _prober, target) =>
        `${names(from)} 把 ${nodeName(target)} 的 ack 转给 ${names(to)}`,
      nack: (from, to, _prober, target) =>
        `${names(from)} 用 nack 告诉 ${names(to)}：${nodeName(target)} 没有应答`,
    },
    fates: {
      read: (purpose) => `${purpose}。`,
      down: (purpose, to) => `${purpose}，但 ${names(to)} 已宕机。`,
      paused: (purpose, to) => `${purpose}，但 ${names(to)} 已暂停，消息只能等待。`,
      lost: (purpose) => `${purpose}，但消息丢失了。`,
    },
    took: (node, newer) =>
      newer === 0
        ? `对 ${nodeName(node)} 来说，其中没有较新的条目。`
        : `${nodeName(node)} 采纳 ${number(newer)} 个较新的条目。`,
    changed: (node, count) => `${nodeName(node)} 修改 ${number(count)} 个条目。`,
    agreed: (node) => `其中捎带的状态与 ${nodeName(node)} 的列表一致。`,
    ignored: (node, newer, ignored) =>
      `其中 ${number(newer)} 个条目较新，但 ${nodeName(node)} 忽略了 ${number(ignored)} 个。`,
    expired: (node, members, taken) =>
      `${nodeName(node)} 忽略了 ${names(members)} 已过期的时间戳${taken > 0 ? `，合并了 ${number(taken)} 个条目` : ''}。`,
    updated: (node, member, column, old, now) =>
      withSpaces`${nodeName(node)} 更新 ${nodeName(member)} 的${column}：${old} → ${now}。`,
    showReply: '查看应答',
    lose: { only: '丢弃此消息', oneOfSeveral: (from, to) => `丢弃 ${route(from, to)}` },
    replyOnItsWay: '应答正在途中。',
    duplicate: '这是网络产生的重复消息。',
    losses: (routes) =>
      `网络丢失了 ${number(routes.length)} 条消息${routes.length > MAX_NAMED ? '' : `：${routes.join('、')}`}。`,
    toDownNodes: (routes) =>
      `${number(routes.length)} 条消息发往已宕机的节点${routes.length > MAX_NAMED ? '' : `：${routes.join('、')}`}。`,
    toPausedNodes: (routes) =>
      `${number(routes.length)} 条消息在暂停的节点处等待${routes.length > MAX_NAMED ? '' : `：${routes.join('、')}`}。`,
    garbled: '故障翻转了其中的一个比特。',
    retimed: (time) => `受故障影响，它用了 ${time}才送达。`,
    lateAck: '故障延误了 ping 或它的 ack。',
    stillSuspects: (prober, target) =>
      `${nodeName(prober)} 没收到任何 ack，而它本来就在怀疑 ${nodeName(target)}。`,
    later: (rounds) => `过了 ${number(rounds)} 轮。`,
    noStep: {
      any: (rounds) => `接下来的 ${number(rounds)} 轮里没有任何步骤。`,
      member: (rounds, member) => `接下来的 ${number(rounds)} 轮里没有与 ${nodeName(member)} 有关的步骤。`,
      network: (rounds) => `接下来的 ${number(rounds)} 轮里，故障没有带来新的变化。`,
      hint: '要看所有步骤，请取消 ⋯ 中的勾选。',
    },
    noEvent: (rounds) => `接下来的 ${number(rounds)} 轮里没有此类事件。再按一次可继续向后查找。`,
    harmless: {
      cut: (a, b) => `链路 ${nodeName(a)}–${nodeName(b)} 已切断。`,
      oneWay: (from, to) => `从 ${nodeName(from)} 到 ${nodeName(to)} 的方向已切断。`,
      reached: (prober, target, helper) =>
        `${nodeName(prober)} 联系不上 ${nodeName(target)}，但 ${nodeName(helper)} 联系上了。`,
      heard: (prober, target, helper) =>
        `${nodeName(prober)} 没收到 ${nodeName(target)} 的 ack，但 ${nodeName(helper)} 收到了。`,
      tcp: 'TCP ping 成功了。',
      nobody: '没有节点被怀疑。',
      trusts: (prober, target) => `${nodeName(prober)} 没有怀疑 ${nodeName(target)}。`,
      detour: (observer, member, informant) =>
        `${nodeName(observer)} 仍能经其他节点得知 ${nodeName(member)} 的消息，最近一次来自 ${nodeName(informant)}。`,
    },
    newerStamp: (from, to, member, stamp) =>
      withSpaces`${names(to)} 从 ${names(from)} 收到 ${nodeName(member)} 较新的${stamp}。`,
    refutes: (node, isSuspicion, incarnation) =>
      `${nodeName(node)} 用 incarnation 编号 ${incarnation} 反驳${isSuspicion ? '怀疑' : '关于自己的说法'}，这是只有它自己能提高的版本号。`,
    ackIsNotEnough: '仅凭 ack 不能消除怀疑，还需要更高的 incarnation 编号（版本号）。',
    ackLacksRefutation: (member) => `这还不能消除怀疑：其中没有 ${nodeName(member)} 的新 incarnation 编号。`,
    relay: {
      purpose: (from, to, sources) =>
        `${names(from)} ${from.length === 1 ? `从 ${names(sources)} ` : ''}得知了新内容，于是把列表转发给 ${names(to)}`,
      onward: (nodes) => `这是新内容，所以 ${names(nodes)} 随即转发。`,
    },
    original: {
      gossip: (from, to) => `Gossip：${names(from)} 把列表发给 ${names(to)}`,
      purpose: (from, to, sources) =>
        `UpdateMemberList：${names(from)} ${from.length === 1 ? `从 ${names(sources)} ` : ''}得知更新后，把列表发给 ${names(to)}`,
      took: (newer) =>
        `Receive ${newer === 0 ? '没有发现较新的条目' : `合并了 ${number(newer)} 个较新的条目`}。`,
      onward: (nodes) => `列表有更新，所以 ${names(nodes)} 调用 UpdateMemberList。`,
      either: 'Gossip 或 UpdateMemberList',
      round: '节点每轮调用 Gossip，得知更新时调用 UpdateMemberList。',
      removal: '原文中由 selectRandomNode 负责移除。',
    },
    stillCalled: {
      seed: (member) => `这是在重试种子节点：${nodeName(member)} 虽已被判定失效，但也许还会恢复。`,
      reconnect: (member) => `${nodeName(member)} 虽已被判定失效，但节点会不时重试失效的成员。`,
    },
    sentWhileDown: (node) => `${nodeName(node)} 此后已重启，收不到发给它旧进程的消息。`,
    sentEarlier: (node) => `这是 ${nodeName(node)} 宕机之前发出的。`,
    waits: (observer, member, time) => `${nodeName(observer)} 还会再等 ${nodeName(member)} ${time}。`,
    wakes: (node, to) =>
      `${nodeName(node)} ${to.length === 0 ? '没有发送消息' : `向 ${names(to)} 发送消息`}，没有添加或移除任何成员。`,
    reunion: '两侧恢复了联系。',
    marks,
    adds: (observers, members, belief) =>
      `${names(observers)} 把 ${names(members)} 加入列表，状态为${belief}`,
    timer: (observers) => `${names(observers)} 的计时器到期`,
    piggyback: () => '消息还捎带了更新',
    operator: () => '运维人员下达命令',
    starts: (nodes) => `${names(nodes)} 启动`,
    sentence: (clause, reason) =>
      reason === null ? `${clause}。` : `${reason}，于是${clause.replace(/^n/, ' n')}。`,
    soMarks: (_observers, members, belief) =>
      members.length === 1 ? `把它标记为${belief}` : `把它们标记为${belief}`,
    reasons: {
      timestamp: (observers, members, age) =>
        `${names(observers)} 记录的 ${names(members)} 时间戳距今已超过 ${age}`,
      counter: (observers, members, time) =>
        `${names(observers)} 已超过 ${time}未收到 ${names(members)} 的新心跳`,
      phi: (observers, members, threshold, value) =>
        `${names(observers)} 对 ${names(members)} 的 φ ${value === null ? '已' : `升到 ${value}，`}超过阈值 ${threshold}`,
      noAck: (observers, members, time) =>
        `${names(observers)} 等了 ${time}仍没收到 ${names(members)} 的 ack（确认）`,
      probe: (observers, members, time) =>
        `在这次探测的 ${time}内，${names(observers)} 没收到 ${names(members)} 的任何 ack`,
      pausedProbe: (observers, members, time) =>
        `${names(observers)} 曾被暂停，${time}内没读到 ${names(members)} 的 ack`,
      unrefuted: (observers, members, time) =>
        `${names(observers)} ${time === null ? '未能及时' : `在 ${time}内没有`}收到 ${names(members)} 的反驳`,
      expired: (observers, members, time) => `${names(observers)} 判定 ${names(members)} 失效已至少 ${time}`,
      unanswered: (observers, members, time) =>
        `${names(observers)} 已超过 ${time}没得到 ${names(members)} 的应答`,
      forgotten: (observers, members) => `${names(observers)} 已移除 ${names(members)}，无从判断心跳的新旧`,
      newStamp: (observers, members, stamp) =>
        withSpaces`${names(observers)} 得到 ${names(members)} 的新${stamp}`,
      incarnation: (members, now, old) =>
        `消息带有 ${names(members)} 更高的 incarnation 编号（版本号）：${old} → ${now}`,
      startsAfresh: (observers) => `${names(observers)} 的列表中已没有其他存活成员，需要重新加入集群`,
      rejoinByPing: () => '没有记下针对这个 ping 的 incarnation 的失效判定',
      rejoin: (_observers, members) =>
        `消息称 ${names(members)} 存活，且没有记下针对该 incarnation 的失效判定`,
      majority: (observers, members) => `${names(observers)} 发现多数节点都联系不上 ${names(members)}`,
    },
    timeToRefute: (member, time) => `${nodeName(member)} 有 ${time}的时间反驳。`,
    maxTimeToRefute: (member, time) => `${nodeName(member)} 最多有 ${time}反驳；有其他节点确认则更短。`,
    clocks: {
      skew: (node, isAhead, time, isPast) =>
        `${nodeName(node)} 的时钟${isPast ? '当时' : ''}${isAhead ? '快' : '慢'}了 ${time}`,
      age: (skews, member, subtraction) =>
        `${skews.join('，')}：${member === null ? '' : `${nodeName(member)} 的`}时间戳距今 ${subtraction}。`,
      count: (node, isAhead, counted, real) =>
        `${nodeName(node)} 的时钟${isAhead ? '走快了' : '走慢了'}：实际过了 ${real}，它算作 ${counted}。`,
    },
    retries: {
      'ping-req': (helpers) => `请另外 ${number(helpers)} 个节点代为探测`,
      tcp: '改用 TCP 再试',
      nack: (helper, to) => `${nodeName(helper)} 也没收到 ack，于是向 ${names(to)} 发送 nack。`,
      ping: (node, to, time) =>
        `计时器到期，${nodeName(node)} 向 ${names(to)} 发送 ping。新建连接时或对方沉默 ${time}后，Redis 都会发送 ping。`,
    },
    labels: {
      'ping-req': (_prober, target) => `ping-req：探测 ${nodeName(target)}`,
      'indirect-ping': () => '代发的 ping',
      'indirect-ack': (_prober, target) => `${nodeName(target)} 的 ack`,
      'tcp-ping': () => 'TCP ping',
    },
    piggybacked: '捎带',
    waiting: (member) => `等待 ${nodeName(member)}`,
    noAnswer: (member) => `${nodeName(member)} 没有应答`,
    verdict: (member, belief) => `${nodeName(member)}：${belief}`,
    follows: (member) => `只看 ${nodeName(member)}`,
    followsTitle: (member) => `只在与 ${nodeName(member)} 有关的步骤停下`,
    followsVictims: '只看故障节点',
    followsVictimsTitle: '只在与故障节点有关的步骤停下',
    followsFault: '只看故障',
    followsFaultTitle: '只在受网络故障影响的步骤停下',
    followsCall: '只看这次联系',
    followsNewsTitle: '只停在带来新信息的消息上',
    followsCallTitle: '只在你指定的联系引出的步骤停下',
    space: '',
  }
}
