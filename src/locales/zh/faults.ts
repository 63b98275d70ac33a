/** Names, descriptions and fields of the faults, in Chinese. */
import type { Action } from '../../sim/core/actions/fault.ts'
import { nodeLabel, withLabels } from '../fault-labels.ts'
import { type Format, withSpaces } from '../format.ts'
import { linkEndpoints, nodeName } from '../node-name.ts'
import type { ByName, FaultEntry, FaultText, ParameterText } from '../types.ts'

/** Turns a member set such as "0-5,8" into "n0–n5、n8". */
function membersLabel(members: unknown): string {
  if (members === '') return '全体'
  return String(members).replace(/\d+/g, 'n$&').replaceAll('-', '–').replaceAll(',', '、')
}

function linksLabel({ from, to }: Action): string {
  const pair = linkEndpoints(from, to)
  if (pair) return `（${pair.map(nodeName).join(' 与 ')} 之间）`
  return from === '' && to === '' ? '' : withSpaces`（${membersLabel(from)}到${membersLabel(to)}）`
}

function transportLabel(transport: unknown): string {
  return transport === 'datagrams' ? '（仅 UDP）' : transport === 'streams' ? '（仅 TCP）' : ''
}

function messageLabel({ from }: Action): string {
  return `${nodeLabel(from)} 发出的消息`
}

function targetLabel(action: Action): string {
  if (action.node !== undefined) return ` ${nodeLabel(action.node)}`
  if (action.seq !== undefined) return `：${messageLabel(action)}`
  if (action.members !== undefined) return `：${membersLabel(action.members)}`
  return action.from === undefined ? '' : linksLabel(action)
}

const FAULTS: ByName<FaultEntry> = {
  kill: {
    name: '终止',
    does: '进程立即结束，不发送任何消息。',
    expect: '其他节点只能通过超时检测到它宕机。',
  },
  restart: {
    name: '重启',
    does: '启动一个新进程代替它。',
    expect: '除非保留状态（Redis 总是保留），否则它只知道种子节点，其他节点需要重新收到它的消息。',
    of: (action) => `重启 ${nodeLabel(action.node)}${action.memory ? '（保留状态）' : ''}`,
  },
  crash: {
    name: '崩溃',
    does: '在它的 Worker 中抛出一个真实的异常。',
    expect: '与终止相同。',
    of: (action) => `${nodeLabel(action.node)} 崩溃`,
  },
  freeze: {
    name: '暂停进程',
    does: '进程暂停（如长时间的垃圾回收），到达的消息排队等待。',
    expect: '其他节点会认为它失效。恢复后，它在处理完积压消息之前也可能误报其他节点失效。',
  },
  thaw: {
    name: '恢复进程',
    does: '让暂停的进程继续运行。',
    expect: '它先检查时钟，再处理积压的消息。',
  },
  slow: {
    name: '降速',
    does: '节点得到运行的机会降为几分之一。',
    expect: '它的应答会变晚。间隔超过一轮时，它主动发出的消息也会变晚。双方都可能误报。',
    of: ({ node, every }, { number }) =>
      every === 1
        ? `${nodeLabel(node)} 恢复正常速度`
        : `${nodeLabel(node)} 降速至 1/${number(Number(every))}`,
  },
  leave: {
    name: '离开',
    does: '进程先通知其他成员（若协议支持），然后结束。',
    expect: '收到通知的节点无需等待超时。',
    of: (action) => `${nodeLabel(action.node)} 离开`,
  },
  join: {
    name: '加入',
    does: '节点启动，并经由一个成员加入集群。',
    expect: '它加入的信息从该成员开始逐轮传播。',
    of: ({ node, through }) => `${nodeLabel(node)} 经由 ${nodeLabel(through)} 加入`,
  },
  conflict: {
    name: '名称冲突',
    does: '一个新节点以另一个节点的名称或地址启动。',
    expect: 'memberlist 中没有节点会列出同名的第二个节点；Serf 中各节点投票，落败者自行关闭。',
    of: ({ node, other, shared }) =>
      `${nodeLabel(node)} 以 ${nodeLabel(other)} 的${shared === 'name' ? '名称' : '地址'}启动`,
  },
  remove: {
    name: '移除',
    does: '运维人员通知一个成员：该节点已永久宕机。',
    expect: 'Serf 不再尝试重连它；Cassandra 只接受它的新进程；Redis Cluster 中其他成员可能让它重新出现。',
    of: ({ node, by }) => `在 ${nodeLabel(by)} 上移除 ${nodeLabel(node)}`,
  },
  write: {
    name: '写入键',
    does: '客户端在该节点上写入一个值（节点须在运行）。',
    expect: '新版本会传播开来，取代旧版本。',
    of: ({ node, key, value }) => `在 ${nodeLabel(node)} 上写入 ${key} = ${value}`,
  },
  delete: {
    name: '删除键',
    does: '客户端在该节点上删除一个键（节点须在运行）。',
    expect: '墓碑代替原值传播，过一段时间后被清除。',
    of: ({ node, key }) => `在 ${nodeLabel(node)} 上删除 ${key}`,
  },
  call: {
    name: '联系',
    does: '指定该节点下一轮的通信对象。',
    expect: '如果协议不可能选中该对象，则沿用随机选择。',
    of: ({ node, to }) => `让 ${nodeLabel(node)} 联系 ${nodeLabel(to)}`,
  },
  offset: {
    name: '时钟偏差',
    brief: '时钟偏差',
    does: '它的时钟比真实时间快或慢一个固定值。',
    expect:
      '在时间戳协议中：慢超过 T_fail 时，其他节点都认为它过期；快时，它认为其他节点都过期，而它自己宕机后很晚才被检测到。',
    of: ({ node, aheadMs }, { duration }) =>
      Number(aheadMs) < 0
        ? `${nodeLabel(node)} 的时钟慢 ${duration(-Number(aheadMs))}`
        : `${nodeLabel(node)} 的时钟快 ${duration(Number(aheadMs))}`,
  },
  drift: {
    name: '时钟漂移',
    does: '它的时钟走得太快或太慢。',
    expect: '起初没有影响；在时间戳协议中，偏差累积到 T_fail 后，效果与时钟偏差相同。',
    of: ({ node, ppt }, { number }) => `${nodeLabel(node)} 的时钟漂移 ${number(Number(ppt) / 10)}%`,
  },
  sync: {
    name: '校准时钟',
    does: '它的时钟恢复为真实时间。',
    expect: '它立即重新判断所有成员的状态。',
    of: (action) => `校准 ${nodeLabel(action.node)} 的时钟`,
  },
  loss: {
    name: '丢包',
    does: '按比例随机丢弃消息。',
    expect: '丢失的内容很快会重新发送，少量丢包只会稍慢。要看到误报，可提高丢包率，或在设置里缩短超时。',
    of: (action, { number }) => `丢包 ${number(Number(action.percent))}%${linksLabel(action)}`,
  },
  latency: {
    name: '改变延迟',
    does: '改变消息的传输时间。',
    expect: '延迟增大后，信息到达更晚。要看到误报，可在设置里缩短超时。',
    of: (action, { lasting }) =>
      action.minTicks === action.maxTicks
        ? `延迟 ${lasting(action.minTicks)}${linksLabel(action)}`
        : `延迟 ${lasting(action.minTicks)}–${lasting(action.maxTicks)}${linksLabel(action)}`,
  },
  spikes: {
    name: '延迟突增',
    does: '一部分消息的延迟大幅增加。',
    expect: '迟到的旧信息会被忽略，因为以新的为准；等待应答的节点可能超时。',
    of: (action, { number, lasting }) =>
      `${number(Number(action.percent))}% 消息延迟 ${lasting(action.ticks)}${linksLabel(action)}`,
  },
  reorder: {
    name: '消息乱序',
    does: '一部分消息晚于后发的消息到达。',
    expect: '合并列表与顺序无关，没有影响；等待应答的节点可能超时。',
    of: (action, { number }) => `${number(Number(action.percent))}% 消息乱序${linksLabel(action)}`,
  },
  duplicates: {
    name: '消息重复',
    does: '一部分消息到达两次。',
    expect: '没有影响：合并是幂等的。',
    of: (action, { number }) => `${number(Number(action.percent))}% 消息重复${linksLabel(action)}`,
  },
  garble: {
    name: '消息损坏',
    does: '一部分消息中，某个成员的条目有一个比特翻转。',
    expect: '远超当前时间的时间戳会让宕机成员一直显示为存活，除非拒收这类时间戳。',
    of: (action, { number }) => `${number(Number(action.percent))}% 消息损坏${linksLabel(action)}`,
  },
  cut: {
    name: '切断链路',
    does: '两个节点之间的消息全部丢弃。',
    expect: '使用 Gossip 时几乎没有影响，两者可经其他节点互通信息；否则双方会认为对方失效。',
    of: ({ from, to, transport }) => `切断 ${nodeLabel(from)} – ${nodeLabel(to)}${transportLabel(transport)}`,
  },
  'one-way': {
    name: '单向切断链路',
    does: '一个方向不通，另一个方向正常。',
    expect: '推模式下几乎没有影响；需要应答时会超时并误报。',
    of: ({ from, to, transport }) => `切断 ${nodeLabel(from)} → ${nodeLabel(to)}${transportLabel(transport)}`,
  },
  firewall: {
    name: '置于防火墙后',
    does: '它能主动联系其他节点并收到同一连接上的应答，但其他节点无法主动联系它。',
    expect: '在 SWIM 中，它会反复被怀疑并反复反驳；推模式下它收不到任何消息。',
    of: ({ node, transport }) => `将 ${nodeLabel(node)} 置于防火墙后${transportLabel(transport)}`,
  },
  partition: {
    name: '网络分区',
    does: '一部分成员与其余成员之间的消息全部丢弃。',
    expect:
      '两个分区都认为对方已失效。彼此移除后，多数协议只能通过种子节点重新合并；Serf 还会尝试重连失效的成员。',
    of: (action) => `网络分区：${membersLabel(action.members)} 与其余成员${transportLabel(action.transport)}`,
  },
  heal: {
    name: '恢复连通',
    does: '结束所有链路故障。',
    expect: '双方需要重新收到彼此的消息。',
  },
  region: {
    name: '异地区域',
    does: '一部分成员与其余成员之间的延迟增大。',
    expect: '区域内传播快，跨区域传播慢。',
    of: (action, { lasting }) =>
      `区域：${membersLabel(action.members)}，延迟 ${lasting(action.minTicks)}–${lasting(action.maxTicks)}`,
  },
  swizzle: {
    name: '逐条切断链路',
    does: '逐条切断链路，再按不同顺序恢复。',
    expect: '出现不断变化的部分分区。',
    of: (action, { number }) => `逐条切断 ${number(Number(action.percent))}% 的链路`,
  },
  drop: {
    name: '丢弃',
    does: '这条消息丢失。',
    expect: '下一轮会重新发送同样的信息。',
    of: (action) => `丢弃 ${messageLabel(action)}`,
  },
  delay: {
    name: '延迟',
    does: '这条消息推迟到达。',
    expect: '到达时信息可能已经过时。',
    of: (action, { lasting }) => `${messageLabel(action)}延迟 ${lasting(action.ticks)}`,
  },
  deliver: {
    name: '立即送达',
    does: '这条消息立即到达。',
    expect: '它的信息先于其他消息到达。',
    of: (action) => `立即送达 ${messageLabel(action)}`,
  },
  duplicate: {
    name: '复制',
    does: '这条消息到达两次。',
    expect: '第二份没有影响。',
    of: (action) => `复制 ${messageLabel(action)}`,
  },
  flip: {
    name: '损坏条目',
    does: '这条消息中，某个成员的条目有一个比特翻转。',
    expect: '翻转高位会产生未来的时间戳，从而掩盖宕机。',
    of: (action) => `损坏 ${messageLabel(action)}中 ${nodeLabel(action.subject)} 的条目`,
  },
}

export const zhFaults = (format: Format): ByName<FaultText> => withLabels(FAULTS, targetLabel, format)

export const zhFaultFields: ByName<ParameterText> = {
  node: { label: '节点', hint: '受影响的节点。' },
  forTicks: { label: '持续时间', hint: '0 表示直到在“制造故障”中手动结束。' },
  memory: { label: '保留状态', hint: '使用结束时的成员列表或数据启动。' },
  every: { label: '降速倍数', hint: '运行的机会降为原来的几分之一。' },
  through: { label: '经由', hint: '新节点最先联系的成员。' },
  by: { label: '执行节点', hint: '在哪个成员上执行该命令。' },
  other: { label: '冲突对象', hint: '它使用哪个节点的名称或地址。' },
  shared: { label: '冲突项', hint: '名称必须唯一，地址也是。' },
  running: { label: '已在运行', hint: '节点已在运行，由运维人员让它加入。' },
  aheadMs: { label: '超前量', hint: '负数表示落后。' },
  ppt: { label: '漂移率', hint: '时钟走快的百分比；负数表示走慢。' },
  from: { label: '发送方', hint: '留空表示全部节点。' },
  only: { label: '仅限指定的联系', hint: '该轮中其他节点不发起联系，但仍会更新自己的条目并应答。' },
  to: { label: '接收方', hint: '留空表示全部节点。' },
  transport: { label: '影响范围', hint: 'TCP 会重传丢失的内容，但需要双向连通。' },
  percent: { label: '比例', hint: '受影响消息的百分比。' },
  minTicks: { label: '最小延迟', hint: '消息传输的最短时间。' },
  maxTicks: { label: '最大延迟', hint: '消息传输的最长时间。' },
  ticks: { label: '延迟', hint: '额外增加的时间。' },
  members: { label: '成员', hint: '选中的节点为 A 侧，其余为 B 侧。' },
  seq: { label: '消息', hint: '发送方分配的序号。' },
  subject: { label: '目标条目', hint: '时间戳、计数或年龄被改动的成员。' },
  key: { label: '键', hint: '每个节点都有它的副本。' },
  value: { label: '值', hint: '0 到 99 的整数。' },
  bit: { label: '比特位', hint: '要翻转的位，从最低位数起。' },
}
