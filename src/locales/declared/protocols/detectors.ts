/** What is said of protocols that detect failures by heartbeats. */
import type { ParameterWords, ProtocolWords } from '../../declared-words.ts'
import type { Said, WordTable } from '../../table.ts'

/** What the page says when it opens. */
export const NAMES: WordTable<string> = {
  heartbeats: { en: 'heartbeat counters', zh: '心跳计数' },
  phi: { en: 'phi accrual', zh: 'φ 累积失效检测' },
  redis: { en: 'Redis Cluster', zh: 'Redis Cluster' },
  'all-to-all': { en: 'all-to-all heartbeats', zh: '全员互发心跳' },
  ring: { en: 'ring heartbeats', zh: '环形心跳' },
  central: { en: 'central monitor', zh: '中心监控' },
}

export const MESSAGE_KINDS: WordTable<string> = {
  beat: { en: 'heartbeat', zh: '心跳' },
  meet: { en: 'MEET', zh: 'MEET' },
  fail: { en: 'FAIL', zh: 'FAIL' },
  hello: { en: 'join message', zh: '加入消息' },
  gone: { en: 'failure notice', zh: '失效通知' },
  back: { en: 'alive notice', zh: '存活通知' },
  farewell: { en: 'leave notice', zh: '离开通知' },
  echo: { en: 'echo', zh: '回声' },
  'echo-reply': { en: 'echo reply', zh: '回声应答' },
  removal: { en: 'removal notice', zh: '移除通知' },
}

export const CHOICES: Said<WordTable<string>> = {
  form: {
    pekko: { en: 'Pekko', zh: 'Pekko' },
    cassandra: { en: 'Cassandra', zh: 'Cassandra' },
    chitchat: { en: 'chitchat', zh: 'chitchat' },
  },
  carrier: {
    gossip: { en: 'by gossip', zh: '通过 Gossip' },
    direct: { en: 'directly', zh: '直接发送' },
  },
}

/** What is said later, where a protocol is chosen and set. */
export const PROTOCOLS: WordTable<ProtocolWords> = {
  heartbeats: {
    en: {
      sentence:
        'Each node increments its own heartbeat counter and gossips all counters. A member whose counter does not increase for too long is stale.',
      source: 'R. van Renesse, Y. Minsky, M. Hayden: A Gossip-Style Failure Detection Service, 1998.',
      watch:
        'Kill a node, then switch off “Withhold failed members”: the dead node keeps coming back from other lists.',
      presets: { withheld: 'Failed members withheld', zombies: 'Failed members gossiped' },
    },
    zh: {
      sentence: '每个节点递增自己的心跳计数，并通过 Gossip 传播全部计数；计数长时间不增长的成员标记为过期。',
      source: 'R. van Renesse、Y. Minsky、M. Hayden：A Gossip-Style Failure Detection Service，1998。',
      watch: '终止一个节点，再关闭“不传播失效成员”：失效节点会不断从其他列表中重新出现。',
      presets: { withheld: '不传播失效成员', zombies: '传播失效成员' },
    },
  },
  phi: {
    en: {
      sentence:
        'Each node learns the usual interval between heartbeats. The longer a member is silent, the higher its suspicion level φ.',
      source:
        'N. Hayashibara, X. Défago, R. Yared, T. Katayama: The φ Accrual Failure Detector, 2004; Apache Pekko, Apache Cassandra, chitchat.',
      watch:
        'Kill a node in each implementation: the same threshold of 8 gives three detection times. Then raise the latency: φ adapts.',
      presets: { pekko: 'Pekko', cassandra: 'Cassandra', chitchat: 'chitchat' },
    },
    zh: {
      sentence: '每个节点统计心跳间隔；成员沉默越久，怀疑程度 φ 越高。',
      source:
        'N. Hayashibara、X. Défago、R. Yared、T. Katayama：The φ Accrual Failure Detector，2004；Apache Pekko、Apache Cassandra、chitchat。',
      watch: '在每种实现中各终止一个节点：阈值同为 8，检测时间却不同。再增大网络延迟，φ 会自动适应。',
      presets: { pekko: 'Pekko', cassandra: 'Cassandra', chitchat: 'chitchat' },
    },
  },
  redis: {
    en: {
      sentence:
        'A node that does not answer a ping within the node timeout is suspected (PFAIL). It is declared failed (FAIL) once most masters suspect it.',
      source: 'Redis Cluster, as in redis-server 7.0.',
      watch:
        'Kill a node: suspicions add up to a majority. Then partition off a minority: it suspects all others, but can declare none failed.',
      presets: { standard: 'Redis defaults', impatient: 'Timeout 2 s' },
    },
    zh: {
      sentence: '节点在超时内未应答 ping 时标记为可疑（PFAIL）；过半数主节点怀疑它后，判定为失效（FAIL）。',
      source: 'Redis Cluster，依据 redis-server 7.0。',
      watch: '终止一个节点：怀疑逐渐达到多数。再将少数节点分区：它们怀疑其他所有节点，但无法判定失效。',
      presets: { standard: 'Redis 默认值', impatient: '超时 2 秒' },
    },
  },
  'all-to-all': {
    en: {
      sentence:
        'Every round, each node sends a heartbeat to every other node. A member that is silent for too long is stale.',
      source: 'The usual baseline, as in R. van Renesse and others, 1998.',
      watch:
        'Kill a node: all others notice at once. Then double the number of nodes and compare the messages.',
    },
    zh: {
      sentence: '每轮，每个节点向其他所有节点发送心跳；长时间没有心跳的成员标记为过期。',
      source: '常用的对照方案，见 R. van Renesse 等，1998。',
      watch: '终止一个节点：其他节点同时发觉。再把节点数加倍，比较消息数量。',
    },
  },
  ring: {
    en: {
      sentence:
        'Each node sends heartbeats to its successor and watches its predecessor. If the predecessor is silent, it tells all others.',
      source: 'A classic design; here a node can refute its own failure.',
      watch: 'It needs the fewest messages. Kill two neighbours, or raise the latency of a single link.',
    },
    zh: {
      sentence: '每个节点向后继发送心跳，并监视前驱；前驱沉默时，通知所有成员。',
      source: '经典方案；这里节点可以反驳对自己的失效判定。',
      watch: '消息最少。终止两个相邻节点，或增大一条链路的延迟。',
    },
  },
  central: {
    en: {
      sentence: 'Every node sends heartbeats to n0. n0 alone decides who has failed, and tells the others.',
      source: 'The usual design of load balancers and primary nodes.',
      watch: 'It is cheap and fast. Then kill n0: no failure is noticed any more.',
    },
    zh: {
      sentence: '每个节点向 n0 发送心跳；由 n0 独自判定谁已失效，并告知其他节点。',
      source: '负载均衡器和主节点的常用方案。',
      watch: '开销小、速度快。再终止 n0：此后不再发觉任何失效。',
    },
  },
}

export const PARAMETERS: WordTable<ParameterWords> = {
  nodeTimeoutMs: {
    en: {
      label: 'Node timeout (cluster-node-timeout)',
      hint: 'A member that does not answer a ping for this long is suspected.',
    },
    zh: { label: '节点超时（cluster-node-timeout）', hint: '超过这段时间未应答 ping 的成员标记为可疑。' },
  },
  tFailMs: {
    en: {
      label: 'Stale after (T_fail)',
      hint: 'A member not heard from for this long is marked stale. With ring heartbeats or a central monitor it is declared dead.',
    },
    zh: {
      label: '过期时限（T_fail）',
      hint: '超过这段时间没有收到其消息的成员标记为过期；在环形心跳和中心监控中则判定为失效。',
    },
  },
  tCleanupMs: {
    en: {
      label: 'Removed after (T_cleanup)',
      hint: 'A member not heard from for this long is removed from the list.',
    },
    zh: { label: '移除时限（T_cleanup）', hint: '超过这段时间没有收到其消息的成员从列表中移除。' },
  },
  withhold: {
    en: {
      label: 'Withhold failed members',
      hint: 'Stale members are left out of messages. If off, removed members can come back from other lists.',
    },
    zh: { label: '不传播失效成员', hint: '消息中不含过期成员。关闭后，已移除的成员可能从其他列表重新出现。' },
  },
  generation: {
    en: {
      label: 'Continue counter after restart',
      hint: 'A restarted node takes its counter from the clock. If off, it starts at zero and is ignored until it has caught up.',
    },
    zh: {
      label: '重启后延续计数',
      hint: '重启的节点以时钟读数作为计数起点。关闭后从零开始，追上之前会被忽略。',
    },
  },
  form: {
    en: {
      label: 'Implementation',
      hint: 'Pekko assumes normally distributed intervals, Cassandra and chitchat exponential ones.',
    },
    zh: {
      label: '实现版本',
      hint: 'Pekko 假设间隔服从正态分布，Cassandra 与 chitchat 假设服从指数分布。',
    },
  },
  carrier: {
    en: {
      label: 'Heartbeats sent',
      hint: 'In gossiped lists of counters, or directly to every node each round.',
    },
    zh: { label: '心跳发送方式', hint: '随 Gossip 计数列表传播，或每轮直接发给所有节点。' },
  },
  threshold: {
    en: { label: 'Threshold of φ', hint: 'A member is marked stale from this φ on.' },
    zh: { label: 'φ 的阈值', hint: 'φ 达到此值时，成员标记为过期。' },
  },
  window: {
    en: { label: 'Window', hint: 'The number of recent intervals used to compute φ.' },
    zh: { label: '窗口', hint: '计算 φ 所用的最近间隔数。' },
  },
  estimateMs: {
    en: {
      label: 'First estimate',
      hint: 'The assumed interval before any was measured. chitchat counts it five times.',
    },
    zh: { label: '初始估计', hint: '尚无测量值时假定的间隔；chitchat 将它计为五个。' },
  },
  maxIntervalMs: {
    en: {
      label: 'Longest interval',
      hint: 'Longer intervals are ignored. Cassandra and chitchat only.',
    },
    zh: { label: '最长间隔', hint: '忽略更长的间隔；仅用于 Cassandra 与 chitchat。' },
  },
  graceMs: {
    en: {
      label: 'Grace period',
      hint: 'A stale member is removed after this time, and left out of messages after half of it. chitchat only.',
    },
    zh: {
      label: '宽限期',
      hint: '过期成员在这段时间后移除；过半后不再写入消息。仅用于 chitchat。',
    },
  },
  quarantineMs: {
    en: {
      label: 'Quarantine',
      hint: 'All messages about a removed member are ignored for this long. Cassandra only.',
    },
    zh: { label: '隔离期', hint: '成员被移除后，这段时间内忽略有关它的一切消息。仅用于 Cassandra。' },
  },
  minSdMs: {
    en: {
      label: 'Minimum standard deviation',
      hint: 'Lower bound for the measured deviation. Pekko only.',
    },
    zh: { label: '最小标准差', hint: '标准差的下限；仅用于 Pekko。' },
  },
  pauseMs: {
    en: { label: 'Acceptable pause', hint: 'Extra silence that is tolerated. Pekko only.' },
    zh: { label: '可接受的停顿', hint: '容许的额外沉默时间；仅用于 Pekko。' },
  },
}
