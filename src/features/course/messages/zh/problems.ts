/** The exercises' statements, feedback and solutions, in Chinese. */

import { createFormat } from '../../../../locales/format.ts'
import { probeSteps, pullSteps, pushSteps, type Shares } from '../arithmetic.ts'
import type { ExerciseText } from '../en/problems.ts'

const { number } = createFormat('zh-CN')
const nodesLeft = (nodes: number, [, ...shares]: Shares): string =>
  shares.map((share) => number(Math.round(nodes * share))).join(' 和 ')
const option = (text: string, reply = '') => ({ text, reply })

export const zhProblems: ExerciseText = {
  yes: '是',
  no: '否',
  units: { percent: '%', seconds: '秒' },
  amount: (value, unit) =>
    `${number(value)}${unit === 'percent' ? '%' : unit === 'seconds' ? '\u00a0秒' : ''}`,
  merge: {
    statement: (receiver, sender, now) =>
      `${receiver} 为每个成员记录一个心跳计数和一个本地时间。本地时钟为 ${now} 秒时，${sender} 的列表到达。请填写合并后 ${receiver} 的成员列表。`,
    caption: (receiver, sender, now) => `${sender} → ${receiver}。${receiver} 的时钟为 ${now} 秒。`,
    has: (receiver) => `${receiver} 现有`,
    sends: (sender) => `${sender} 发来`,
    afterwards: (receiver) => `${receiver} 合并后`,
    counter: '计数',
    time: '时间',
    counterOf: (name) => `合并后 ${name} 的计数`,
    timeOf: (name) => `合并后 ${name} 的时间`,
    rules: {
      own: '节点自己的条目只随自己的心跳改变。',
      new: '新成员按发来的计数加入，时间取接收方的当前时间。',
      newer: '较大的计数取代旧计数，时间取接收方的当前时间。',
      equal: '计数相等不算新的心跳，条目保持不变。',
      older: '较小的计数已经过时，条目保持不变。',
      unsent: '列表中没有的成员，条目保持不变。',
    },
    keptCounter: '你保留了旧计数，但应取较大者。',
    overwrote: '你用较小的计数覆盖了原值。最后到达的列表不一定最新。',
    incremented: '你把计数加了一。合并只复制计数；每个成员每轮只递增自己的计数。',
    keptTime: '计数变大了，你却保留了旧时间。这样存活的成员也会超时。',
    refreshedEqual: '计数相等，你却刷新了时间。这样宕机的成员永远不会超时。',
    refreshedOlder: '计数更小，你却刷新了时间。过时的消息不能证明成员存活。',
    why: (receiver, now) =>
      `较大的计数和新成员会被复制，并记上 ${receiver} 自己的时间 ${now} 秒。相等或较小的计数不改变任何内容。时间从不发送，因此各节点的时钟无需同步。`,
    watch: (receiver, sender) => `图中将投递 ${sender} 的列表，并高亮 ${receiver} 表中变化的行。`,
  },
  expiry: {
    statement: ({ receiver, name, held, now, sent, tFail, furtherWait }) =>
      [
        `T_fail 为 ${tFail} 秒。T_cleanup 是 T_fail 之后再等待的时间，为 ${furtherWait} 秒。`,
        held ? `${receiver} 记录的 ${name} 的计数为 ${held.counter}，时间为 ${held.time} 秒。` : '',
        sent === null ? '' : `第 ${now} 秒收到一份列表，其中 ${name} 的计数为 ${sent}。`,
        '此后再没有更大的计数到达。',
      ].join(''),
    stale: (name) => `${name} 过期（判定为失效）时，时钟的读数是多少？`,
    deleted: (name) => `${name} 被移除时，时钟的读数是多少？`,
    staleRule: '在计数最后一次增大的时刻上加 T_fail。',
    deletedRule: '在条目过期的时刻上加 T_cleanup。',
    fromArrival: '你从列表到达时算起了。只有更大的计数才会重新开始计时。',
    fromOldTime: '你从旧时间算起了，但更大的计数已使计时重新开始。',
    duration: '这是经过的时长。请给出时钟的读数。',
    bothWaits: '这是移除的时刻。只需经过 T_fail，条目就会过期。',
    fromHeartbeat: '你从最后一次心跳开始计算 T_cleanup。本题中它从条目过期时算起。',
    atOnce: '过期的条目还要保留 T_cleanup，以免过时的消息把它当作新成员加回来。',
    why: ({ heard, tFail, furtherWait, stale, deleted }) =>
      `计数最后一次增大是在第 ${heard} 秒。${heard} + ${tFail} = ${stale} 秒时过期，${stale} + ${furtherWait} = ${deleted} 秒时移除。`,
    watch: (receiver, name) => `观察 ${receiver} 的表中 ${name} 这一行，直到它被移除。`,
  },
  endgame: {
    statement: (nodes, left) =>
      `${number(nodes)} 个节点中，还有 ${number(left)} 个没有收到某条更新。每个节点每轮随机联系一个节点。若未收到的比例为 p，拉模式一轮后变为 p²，推模式一轮后变为 p·exp(−(1−p))，其中 exp(x) 即 e 的 x 次方。预计还剩多少个节点没有收到？结果取整。`,
    label: (exchange, rounds) => `${exchange === 'push' ? '推' : '拉'}模式，${rounds} 轮之后`,
    rules: {
      pull: '设未收到的比例为 p。只有问到的节点也没收到时，节点才仍未收到，所以 p 变为 p²。',
      push: '设未收到的比例为 p。只有所有推送都没选中它时，节点才仍未收到，所以 p 变为 p·exp(−(1−p))。',
    },
    swapped: {
      pull: '这是推模式的结果。拉模式下，未收到的节点会主动询问，而多数节点已经知道。',
      push: '这是拉模式的结果。推模式下，未收到的节点只能等着被选中。',
    },
    rounded: '很接近，但舍入得太早。中间结果请保留四位有效数字。',
    share: '这是比例，还要乘以节点数。',
    informed: '这是本轮新收到的节点数。题目问的是仍未收到的节点数。',
    halved: '开始时已收到的节点每轮翻倍，但收尾时未收到的节点并非每轮减半。',
    oldShare: '你沿用了第一轮的比例。现在知道的节点更多了，应对新的比例求平方。',
    allPush: '你让所有节点都推送了。只有比例为 1 − p 的节点有内容可发。',
    noWaste: '发送方虽然比未收到的节点多，但多数推送发给了已经知道的节点。',
    why: (nodes, pull, push) =>
      `起初 p = ${number(Math.round(nodes * pull[0]))} / ${number(nodes)} = ${number(pull[0])}。拉模式：${pullSteps(pull)}。乘以 ${number(nodes)}，依次为 ${nodesLeft(nodes, pull)} 个节点。推模式：${pushSteps(push)}，依次为 ${nodesLeft(nodes, push)} 个节点。因此多数节点知道后，拉模式只需 O(log log n) 轮，推模式则需 O(log n) 轮。`,
    watch: '一个 64 节点的小集群使用拉模式。起步很慢，请注意最后几个节点收到得有多快。',
  },
  complete: {
    statement: (nodes, successors) =>
      `${nodes} 个节点组成一个环，每个节点向其后的 ${successors} 个节点发送心跳，环不会修复。监视者检测到宕机后会通知所有节点。完备性指所有运行中的节点最终都会得知每次宕机；准确性指运行中的节点从不被怀疑。`,
    ring: '最多几个节点同时宕机，仍一定能全部检测到？',
    ringRule: '考虑最坏情况：一个节点和它的监视者一起宕机。再少一个节点宕机，就不会漏检。',
    firstFailing: '这么多已经可能漏检：一个节点加上它的全部监视者。',
    forgotItself: '宕机的节点本身也算一个，所以它还剩一个监视者。',
    repaired: '这需要环能够修复。本题中监视者宕机后没有节点接替。',
    picksWatchers: (picks, crashes) =>
      `改为每个节点随机选 ${picks} 个节点来监视自己。${crashes} 个节点宕机时是否完备？`,
    picksWatchersReply: (picks) =>
      `无论是否随机，每个节点都恰有 ${picks} 个监视者。漏检需要 ${picks + 1} 个节点宕机，而完备性看的是最坏情况。`,
    picksTargets: (picks, crashes) =>
      `改为每个节点随机选 ${picks} 个节点由自己监视。${crashes} 个节点宕机时是否完备？`,
    picksTargetsReply: '监视别人不等于被别人监视。可能有节点没被任何节点选中。',
    monitor: '改为由一个节点监视其余全部节点，或在树中由父节点监视子节点。是否完备？',
    monitorReply: '监控节点或根节点自己没有监视者。',
    accurate: '如果消息可能丢失，这个环或其他基于超时的检测器能满足准确性吗？',
    accurateReply: '心跳丢失与宕机看起来完全一样。延长超时只能减少误报，不能杜绝。',
    timely: '如果每次心跳都远在超时之前到达，这个环能满足准确性吗？',
    timelyReply: '这时只有宕机才会导致超时，所以运行中的节点不会被怀疑。',
    why: (tolerated) =>
      `只有一个节点的监视者全部宕机，它的宕机才会漏检。每个节点有 ${tolerated} 个监视者，因此需要 ${tolerated + 1} 个相邻节点同时宕机。监视者最少的节点决定结果。任何超时都无法区分宕机与丢包。`,
    watch: (crashes) => `${crashes} 个相邻节点同时宕机。第一个（n1）没有被任何节点检测到。`,
  },
  design: {
    statement: (nodes, crashes, period, timeout) =>
      `${nodes} 个节点中最多 ${crashes} 个同时宕机。每个节点每 ${period} 秒向环上其后的 k 个节点发送心跳。消息没有延迟，超时为 ${timeout} 秒。`,
    watchers: '要检测到每次宕机，k 最小是多少？',
    watchersRule: '即使其余宕机的都是它的监视者，宕机节点也必须还剩一个监视者。',
    oneTooMany: '可行，但多用了一个监视者：宕机的节点本身也算一个。',
    oneTooFew: '这样一个节点可能和它的全部监视者一起宕机。',
    rate: 'k 取能检测到每次宕机的最小值时，整个集群每秒发送多少条消息？',
    allToAll: '全员互发心跳每秒需要多少条消息？',
    rateRule: '节点数乘以每个节点发出的心跳数，再除以周期。',
    perPeriod: '这是每个周期的消息数，还要除以周期长度。',
    oneNode: '这只是一个节点的消息数。请计入所有节点。',
    acks: '你把应答也算上了。心跳没有应答。',
    toItself: '节点不向自己发送心跳。',
    pairs: '你数的是节点对。每对节点之间两个方向都有心跳。',
    earliest: '宕机后最快多久能检测到？',
    latest: '宕机后最慢多久能检测到？',
    delayRule: '超时从最后一次心跳算起，而它最多比宕机早一个周期。',
    fromCrash: '你从宕机时开始计时了。超时从最后一次心跳算起，最多早一个周期。',
    fromMissed: '你从第一次缺失的心跳开始计时了。超时从最后一次收到的心跳算起。',
    why: (nodes, watchers, period) =>
      `宕机节点的 ${watchers} 个监视者中，最多有 ${watchers - 1} 个也宕机。每 ${period} 秒，环发送 ${nodes} × ${watchers} 条消息，全员互发则发送 ${nodes} × ${nodes - 1} 条。最后一次心跳最多比宕机早 ${period} 秒。`,
    watch: (crashes) => `${crashes} 个相邻节点同时宕机。连第一个（n1）也会被检测到。`,
  },
  probes: {
    statement: (lossPercent) =>
      `网络以 ${lossPercent}% 的概率丢失每条消息。一个 SWIM 节点 ping 一个正常成员；若收不到 ack，就请 k 个节点代为 ping 并转发 ack。探测失败的概率是多少？保留两位有效数字。`,
    direct: '不使用间接探测',
    indirect: (helpers) => `k = ${helpers} 时`,
    directRule: '只有 ping 和 ack 都到达，探测才成功。',
    indirectRule: '直接探测（2 条消息）和每次间接探测（各 4 条消息）必须全部失败。',
    oneMessage: '你只考虑了 ping。ack 也可能丢失。',
    added: '你把两次丢失的概率相加了。ping 到达后才会发出 ack，应把到达的概率相乘。',
    bothLost: '你要求两条消息都丢失。丢一条就会失败。',
    twoMessages: '你把间接探测算成了 2 条消息。它有 4 条：ping-req、ping、ack 和转发的 ack。',
    forgotDirect: '你漏掉了直接探测。它失败之后才会进行间接探测。',
    oneHelper: '你只算了一个代为探测的节点。它们必须全部失败。',
    share: '这是小数形式的概率。请用百分数表示。',
    success: '这是探测成功的概率。',
    why(figures) {
      const { direct, relayed, all } = probeSteps(figures)
      return `直接探测需要 2 条消息，失败概率为 ${direct}。每次间接探测需要 4 条：${relayed}。各条路径相互独立，且须全部失败：${all}。`
    },
    watch: '八个节点在这一丢包率下互相探测。ping 或 ack 丢失后，会接着发出 ping-req。',
  },
  tradeoffs: {
    statement: '只改动故障检测器的一处，其余不变。有何利弊？',
    changes: {
      timeout: {
        label: '延长超时',
        options: [
          option('误报减少，但检测变慢'),
          option('带宽减少，但检测变慢', '超时不影响节点发送消息的频率。'),
          option('误报减少，但有些宕机永远检测不到', '再长的超时也终会到期，完备性不变。'),
        ],
      },
      period: {
        label: '缩短 Gossip 周期',
        options: [
          option('传播更快，可以用更短的超时，但带宽增加'),
          option('传播更快，但误报增多', '心跳到得更早，同样的超时更不容易到期。'),
          option('传遍集群所需的轮数减少，但带宽增加', '轮数不变，只是每轮更短。'),
        ],
      },
      cleanup: {
        label: '条目失效后立即移除',
        options: [
          option('列表更短，但宕机的成员会复活'),
          option('检测更快，但宕机的成员会复活', '何时检测到故障只取决于 T_fail。'),
          option('列表更短，且没有代价', '其他节点仍在传播旧条目，它会被当作新成员。'),
        ],
      },
      suspicion: {
        label: 'SWIM 不使用怀疑机制',
        options: [
          option('更早判定失效，但更多正常节点被逐出'),
          option('探测减少，但更多正常节点被逐出', '每个节点每个周期仍然探测一次。'),
          option(
            '更早判定失效，但有些宕机永远检测不到',
            '怀疑机制保护的是正常节点：它关乎准确性，而非完备性。',
          ),
        ],
      },
      targets: {
        label: 'SWIM 随机选择探测目标，而不是轮流探测',
        options: [
          option('需要记录的状态更少，但检测时间没有上界'),
          option('消息更少，但检测时间没有上界', '两种方式下，每个节点每个周期都探测一次。'),
          option('需要记录的状态更少，但误报增多', '顺序只决定成员何时被探测，不决定探测是否失败。'),
        ],
      },
    },
    bound: (others) =>
      `一个 SWIM 节点轮流探测其他 ${others} 个成员，每遍之后重新打乱顺序。对同一成员的相邻两次探测最多相隔几个周期？`,
    boundRule: '最坏情况下，某个成员在这一遍排第一，在下一遍排最后。',
    sameOrder: '只有顺序不变时才是这样。某个成员可能在这一遍排第一，在下一遍排最后。',
    twoPasses: '两遍共需这么多周期，但首末两次探测的间隔要少一个周期。',
    why: (others) =>
      `每项改动都是在检测时间、误报、带宽和内存之间取舍。轮流探测时，某个成员可能在这一遍排第一、下一遍排最后，相隔 2 × ${others} − 1 个周期。随机选择时，它未被选中的时间没有上界。`,
    watch: '各节点轮流探测。请跟踪某个节点前两遍发出的 ping。',
  },
  quorum: {
    statement: (masters, replicas) =>
      `一个 Redis 集群有 ${masters} 个保存数据的主节点，以及 ${replicas} 个复制数据的从节点。节点 ping 某成员超时后，将它标记为主观下线 (PFAIL)，并通过 Gossip 传播。全部主节点中的多数都这样报告后，标记变为客观下线 (FAIL)。现在某个主节点不再响应。`,
    needed: '需要多少个主节点标记它，它才会变为客观下线 (FAIL)？',
    fails: (masters, replicas) =>
      `已有 ${masters} 个主节点和 ${replicas} 个从节点标记了它，且彼此都收到了报告。它是否为 FAIL？`,
    rule: '需要超过全部主节点的半数，不再响应的那个也计入总数。',
    countedReplicas: '你把从节点也算上了。只有主节点的报告才有效。',
    half: '半数不是多数：否则对半分区时两侧都能做出判定。',
    everyone: '不需要全部同意，否则再有一个节点宕机就无法判定。',
    ownVote: '离多数还差一个。做出判定的主节点自己也要算上。',
    alone: '单个节点超时只会得到 PFAIL，那只是本地的怀疑。',
    enough: '这些主节点已构成多数，不需要其余节点同意。',
    why: (masters, needed) =>
      `${masters} 个主节点的多数是 ⌊${masters} / 2⌋ + 1 = ${needed}。从节点的报告不计。分区的两侧不可能同时拥有多数。`,
    watch: (needed) => `图中只有主节点。n1 被终止后，一旦有 ${needed} 个主节点达成一致，PFAIL 就变为 FAIL。`,
  },
  pushSum: {
    statement: (a, b) =>
      `在 push-sum 中，每个节点持有和 s 与权重 w。A 持有 (s, w) = (${a})，B 持有 (${b})。A 把两者各一半发给 B。结果保留两位小数。`,
    sum: (name) => `发送后 ${name} 的和`,
    weight: (name) => `发送后 ${name} 的权重`,
    estimate: (name) => `发送后 ${name} 的估计值`,
    limit: '两个节点继续下去，估计值都趋于多少？',
    senderRule: '发送方保留没有发出的那一半。',
    receiverRule: '接收方把收到的一半加到自己的值上。',
    estimateRule: '节点的估计值等于它的和除以它的权重。',
    limitRule: '用和的总量除以权重的总量。这两个总量始终不变。',
    copied: '你没有改变这个值。发出的部分从 A 转移到 B，否则总量就变了。',
    addedAll: '你加上了 A 的全部。发出的只有一半。',
    averaged: '你对两个节点取了平均。push-sum 只是把 A 的一半移给 B。',
    forgotWeight: '这是和，还要除以权重。',
    total: '这是和的总量，还要除以权重的总量。',
    unweighted: '你对两个估计值取了平均。权重大的节点所占分量更大。',
    why: (sum, weight) =>
      `A 的和与权重都减半，估计值 s/w 不变。B 加上另一半。总量 ${number(sum)} 和 ${number(weight)} 始终不变，所以两个估计值都趋于 ${number(sum)} / ${number(weight)}。`,
    caption: 'A 和 B 持有的值',
    start: '开始',
    estimates: '估计值',
    watch: '表中 A 和 B 继续轮流发送。估计值逐渐一致，总量保持不变。',
  },
}
