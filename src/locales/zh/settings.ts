/** The settings form, and the label and hint of every parameter, in Chinese. */

import type { enSettings } from '../en/settings.ts'
import { type Format, withSpaces } from '../format.ts'
import type { ByName, ParameterText } from '../types.ts'

export const zhSettings = ({ number }: Format): ReturnType<typeof enSettings> => ({
  settings: {
    lead: '新的设置会开始新的运行。协议和节点数不变时，预定故障保留。撤销即可回到当前运行。',
    switched: {
      changed: (label, value, old) => withSpaces`${label}从${old}改为${value}。`,
      replaced: (label, value, oldLabel, old) => withSpaces`${oldLabel}${old}改为${label}${value}。`,
      added: (label, value) => withSpaces`${label}现为${value}。`,
      latency: '延迟',
    },
    protocol: '协议',
    cluster: '集群',
    watch: '试试',
    source: '出处',
    presets: '预设',
    steadyLoss: {
      label: '全程丢包率',
      hint: '整个运行期间消息丢失的百分比。新的数值会取代丢包滑块所做的更改。',
    },
    messages: '网络',
    network: '更多：轮次、时钟',
    suspected: (nodes, product, least, most) =>
      `${number(nodes)} 个节点时：${product} = ${least}${most === null ? '' : `；其他节点确认之前最长 ${most}`}`,
    retransmitted: (nodes, times) => `${number(nodes)} 个节点时发送 ${number(times)} 次`,
    models: '各预设模拟的系统',
    anotherSeed: '更换随机种子',
    memory: (megabytes) => `约需 ${number(megabytes)} MB 内存。`,
    large: '超过 256 个节点时，页面每轮只记录所有节点对一个成员的判断。',
    raiseTimeout: (rounds, now) =>
      `将超时从 ${number(now)} 轮提高到 ${number(rounds)} 轮。节点这么多时，更短的超时会导致误报。`,
    slowTopology: (ms, rounds) =>
      `更新在这种拓扑上传播较慢，正常节点可能被标记为过期。超时取 ${number(ms / 1000)} 秒（${number(rounds)} 轮）时很少误报。`,
    smallView: (minimum) =>
      `视图片段中只有发送方自己，因此各节点的视图永远不会混合。请选择 ${number(minimum)} 或更大的值。`,
    startAcquainted: '启动时所有节点已互相认识。否则数千个节点会同时加入，可能耗尽内存。',
    swimMemory: '发生故障时内存可达五倍；数千个节点同时宕机时还会多得多。',
    needsMemory: (nodes, megabytes) =>
      `要打开的运行有 ${number(nodes)} 个节点，约需 ${number(megabytes)} MB 内存。`,
    openAnyway: '打开',
    goes: (actions) => `新的运行会去掉：${actions}。撤销即可恢复。`,
    dropped: {
      calls: (count) => `${number(count)} 次指定的联系`,
      actions: (count) => `${number(count)} 项预定操作`,
      quote: (action) => `“${action}”`,
    },
    apply: '开始新的运行',
    starting: '正在启动…',
    cancel: '取消',
    rounds: (rounds) => `${number(rounds)} 轮`,
    on: '开',
    off: '关',
  },
  units: {
    count: '',
    ms: '秒',
    ticks: 'tick',
    member: '',
    percent: '%',
    ppt: '%',
    bit: '',
    message: '',
  },
})

export const zhParameters: ByName<ParameterText> = {
  nodes: { label: '节点数', hint: '最多 10,000 个，某些设置下更少。' },
  loss: { label: '丢包率', hint: '整个运行期间消息丢失的百分比。' },
  seed: { label: '随机种子', hint: '随机种子相同，运行过程就相同。' },
  roundMs: { label: '每轮时长', hint: '节点发起 Gossip 的间隔（集群时间）。' },
  ticksPerRound: { label: '每轮 tick 数', hint: '时间的精度。消息至少需要一个 tick。' },
  stagger: { label: '错开轮次', hint: '各节点在不同时刻开始每一轮。' },
  latencyMinTicks: { label: '最小延迟', hint: '消息传输的最短时间。' },
  latencyMaxTicks: { label: '最大延迟', hint: '消息传输的最长时间。' },
  seeds: {
    label: '种子节点数',
    hint: '新节点启动时已知的成员数。只有一个种子节点时，它自己不认识任何成员。',
  },
  spread: {
    label: '传播方式',
    hint: 'Gossip 每轮发给几个随机成员，广播发给所有被认为存活的成员。转发则在 Gossip 之外，一得知新内容就发给所有成员。',
  },
  exchange: {
    label: '交换方式',
    hint: '数据的流向。',
    choiceHints: {
      push: '推模式（push）是发送自己的数据。',
      pull: '拉模式（pull）是请求对方的数据。',
      'push-pull': '推拉模式（push-pull）是双方互发。',
      digest: '摘要（digest）只含版本，随后再发送有差异的条目。',
    },
  },
  fanout: { label: '扇出（fanout）', hint: '节点每轮联系的成员数。' },
  topology: { label: '拓扑', hint: '节点只从邻居中选择通信对象。全连接时，所有节点互为邻居。' },
  maxFutureMs: { label: '最大时钟超前', hint: '拒收超前本地时钟更多的时间戳；0 表示不限。' },
  snapshot: { label: '快照式应答', hint: '应答携带本轮开始时的状态，与论文的假设一致。' },
  feedback: { label: '反馈', hint: '接收方告知谣言是否为新消息。关闭后，每次联系都算无效。' },
  interest: { label: '停止条件', hint: '连续 k 次无效联系之后，或每次无效联系后以 1/k 的概率。' },
  k: {
    label: '停传阈值（k）',
    hint: '节点经过多少次无效联系后停止传播。越大，收不到谣言的节点越少，但消息越多。',
  },
  viewSize: {
    label: '视图大小',
    hint: '一个节点最多知道多少个成员。每次发送的条目数是它的一半（含自己），因此小于 4 时视图不会混合。',
  },
  policy: {
    label: '策略',
    hint: '视图满了之后丢弃什么：随机的条目（盲选）、最老的条目（自愈），或刚发出的条目（交换）。',
  },
  overlay: { label: '初始覆盖网', hint: '第一轮之前谁知道谁。' },
  tombstoneMs: { label: '墓碑保留时间', hint: '从删除时算起。失联更久的副本会让已删除的键复活。' },
  nodeTimeoutMs: {
    label: '节点超时（cluster-node-timeout）',
    hint: '超过这段时间未应答 ping 的成员标记为主观下线 (PFAIL)。',
  },
  tFailMs: {
    label: '超时（T_fail）',
    hint: '超过这段时间没有收到其消息的成员标记为过期；在环形心跳和集中式监控中则判定为失效。',
  },
  tCleanupMs: {
    label: '移除超时（T_cleanup）',
    hint: '从最后一次心跳算起：超过这段时间没有消息的成员会被移除。若你的课程从 T_fail 结束时算起，请加上 T_fail。',
  },
  watchers: { label: '每个节点的监视者数（k）', hint: '每个节点向这么多个后继发送心跳，并由它们监视。' },
  repair: {
    label: '修复环',
    hint: '跳过已失效的成员，使其邻居得到新的监视者。关闭后，k + 1 个相邻节点宕机时，会有一个无人检测到。',
  },
  withhold: {
    label: '不传播失效成员',
    hint: '消息中不含过期成员。关闭后，已移除的成员可能从其他列表重新出现。',
  },
  generation: {
    label: '重启后延续计数',
    hint: '重启的节点以时钟读数作为计数起点。关闭后从零开始，追上之前会被忽略。',
  },
  form: {
    label: '实现版本',
    hint: 'Pekko 假设间隔服从正态分布，Cassandra 与 chitchat 假设服从指数分布。',
  },
  carrier: { label: '心跳发送方式', hint: '随 Gossip 计数列表传播，或每轮直接发送。' },
  monitors: {
    label: '每个成员的监视者数',
    hint: '与 Pekko 相同：每个节点向这么多个成员请求心跳，并通过 Gossip 传播不可达的成员。设为 0 时，每个节点向所有节点发送心跳。',
  },
  threshold: { label: 'φ 阈值', hint: 'φ 达到此值时，成员标记为过期。' },
  window: { label: '窗口大小', hint: '计算 φ 所用的最近间隔数。' },
  estimateMs: { label: '初始估计', hint: '尚无测量值时假定的间隔；chitchat 将它计为五个。' },
  maxIntervalMs: { label: '最长间隔', hint: '忽略更长的间隔；仅用于 Cassandra 与 chitchat。' },
  graceMs: {
    label: '宽限期',
    hint: '过期成员在这段时间后移除；过半后不再写入消息。仅用于 chitchat。',
  },
  quarantineMs: { label: '隔离期', hint: '成员被移除后，这段时间内忽略有关它的一切消息。仅用于 Cassandra。' },
  seedGossip: {
    label: '额外联系种子节点',
    hint: '与 Cassandra 和 chitchat 相同，每轮有一定概率再联系一个种子节点，使分离的节点组得以合并。',
  },
  digestExchange: {
    label: '摘要交换',
    hint: '与 Cassandra 和 chitchat 相同，一次 Gossip 包含三条消息。关闭后，用两条消息交换完整列表。',
  },
  rememberRemoved: {
    label: '记住已移除的成员',
    hint: '只有更新的心跳才能让已移除的成员重新加入；chitchat 自 2025 年 3 月起如此。',
  },
  redisVersion: {
    label: '版本',
    hint: 'Redis 8 会传播运维人员移除了哪些成员（CLUSTER FORGET）；7.0 则需要逐个通知所有节点。',
  },
  minSdMs: { label: '最小标准差', hint: '标准差的下限；仅用于 Pekko。' },
  pauseMs: { label: '可容忍的暂停', hint: '额外容许的心跳中断时间；仅用于 Pekko。' },
  dialect: {
    label: '实现版本',
    hint: 'SWIM 论文、memberlist 库，或 Serf；后者还会尝试重新联系失效成员。',
  },
  probeTimeoutMs: { label: 'ping 超时', hint: '超时未收到 ack，则请其他成员间接探测。' },
  indirectChecks: { label: '间接探测节点数（k）', hint: '没有应答时，请多少个成员间接探测。' },
  targets: { label: '探测目标', hint: '随机选择，或轮询；每轮询一遍后重新打乱顺序。' },
  suspicion: { label: '怀疑机制', hint: '没有应答的成员先标记为可疑，可以反驳。关闭后立即判定为失效。' },
  suspicionMult: {
    label: '怀疑超时系数',
    hint: '怀疑超时 = 系数 × f × 每轮时长；f 为 log₁₀(节点数)，至少为 1；SWIM 论文中为 ln(节点数 + 1)，向上取整。',
  },
  awareness: { label: '本地健康度（LHA-Probe）', hint: '节点收不到应答时，先假定是自己变慢，并延长超时。' },
  awarenessMax: { label: '健康度分数上限', hint: '分数越高，越不健康。' },
  dynamicSuspicion: {
    label: '动态怀疑超时（LHA-Suspicion）',
    hint: '超时起初较长，每有一个节点确认怀疑就缩短。',
  },
  suspicionMaxMult: { label: '最大怀疑超时倍数', hint: '最长怀疑超时是最短的多少倍。' },
  buddy: { label: '伙伴机制（Buddy）', hint: 'ping 可疑成员时告知它被怀疑，使其能立即反驳。' },
  retransmitMult: { label: '重传系数（λ）', hint: '每条更新发送 λ × log(节点数 + 1) 次，对数向上取整。' },
  updatesPerMessage: { label: '每条消息的更新数', hint: '最大数量；0 表示以 1400 字节为限。' },
  gossipIntervalMs: { label: 'Gossip 间隔', hint: '除由 ping 捎带外，单独发送更新的间隔；0 表示从不。' },
  gossipNodes: { label: 'Gossip 目标数', hint: '每次 Gossip 发给多少个成员。' },
  gossipToDeadMs: { label: '向失效成员传播的时长', hint: '失效成员在列表中保留这么久，以便它反驳误报。' },
  pushPullMs: { label: '推拉同步间隔', hint: '与另一个成员交换完整列表的间隔；0 表示从不。' },
  deadReclaimMs: {
    label: '失效节点名回收时间',
    hint: '成员被判定失效这么久之后，其他地址上的进程可以使用它的名称；0 表示从不。',
  },
  tcpPing: { label: 'TCP 备用探测', hint: 'UDP ping 没有应答时，再通过 TCP 探测。' },
  reconnectMs: { label: '重连间隔', hint: '每隔多久尝试重新联系失效成员；0 表示从不。' },
  tcpPackets: {
    label: '数据包全部使用 TCP',
    hint: '与 Loki 和 Mimir 相同，每条 ping、ack 和 Gossip 消息都新建一个 TCP 连接。',
  },
  rejoinMs: {
    label: '重新加入间隔',
    hint: '每隔多久再次加入种子节点；Loki 和 Mimir 可以借此从长时间的网络分区中恢复。0 表示从不。',
  },
  reconnectAll: {
    label: '重连所有失效成员',
    hint: 'Alertmanager 的做法。Serf 每次最多按概率尝试一个。',
  },
  leftTimeoutMs: {
    label: '传播已离开成员的时长',
    hint: '在此期间，推拉同步会告知错过离开消息的节点，以免它们把该成员视为失效。',
  },
  reapLeft: {
    label: '清除已离开的成员',
    hint: '与失效成员在同样的时间后清除，memberlist 自 0.3.1 起如此。关闭后，它们永远计入集群规模。',
  },
  conflictVote: {
    label: '名称冲突时投票',
    hint: '两个进程同名时，得票少的退出。Consul 与 Nomad 关闭了此功能。',
  },
  coordinates: { label: '网络坐标', hint: '每个 ack 多携带 130 字节，不影响故障检测。' },
  reconnectTimeoutMs: { label: '重连超时', hint: '超过这段时间后不再联系失效成员。' },
  freshAddress: { label: '重启后更换地址', hint: '重启的节点使用新地址，与容器相同。' },
  acquainted: { label: '启动时已知全部成员', hint: '运行开始时，各节点的成员列表中已有全部节点，无需加入。' },
}
