/** How each protocol works, for the settings dialog and the side panel, in Chinese. */
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { enIntro } from '../en/protocols.ts'
import type { Format } from '../format.ts'
import type { ByName, ProtocolText } from '../types.ts'

export const zhProtocols: ByName<ProtocolText> = {
  timestamps: {
    sentence: '每个节点把自己的时钟时间写入成员列表，并通过 Gossip 传播；以较新的时间戳为准。',
    watch: '终止一个节点，观察它的时间戳变旧。再调小 T_fail 直到出现误报，或制造时钟偏差。',
  },
  rumour: {
    sentence: '收到谣言的节点把它发给随机节点；多次遇到已知的节点后停止传播。',
    source: 'A. Demers 等：Epidemic Algorithms for Replicated Database Maintenance，1987。',
    watch:
      '跟踪 n0 的谣言。可能有节点始终收不到，这就是残留率。增大停传阈值可降低残留率，但消息更多。该协议不做故障检测。',
    presets: {
      table1: '推模式，有反馈，按计数',
      table2: '推模式，无反馈，按概率',
      table3: '拉模式，有反馈，按计数',
    },
  },
  heartbeats: {
    sentence: '每个节点递增自己的心跳计数，并通过 Gossip 传播全部计数；计数长时间不增长的成员标记为过期。',
    source: 'R. van Renesse、Y. Minsky、M. Hayden：A Gossip-Style Failure Detection Service，1998。',
    watch: '终止一个节点，再关闭“不传播失效成员”：宕机节点会不断从其他列表中重新出现。',
    presets: { withheld: '不传播失效成员', zombies: '传播失效成员' },
  },
  phi: {
    sentence: '每个节点统计心跳间隔；心跳中断越久，怀疑程度 φ 越高。',
    source:
      'N. Hayashibara、X. Défago、R. Yared、T. Katayama：The φ Accrual Failure Detector，2004；Apache Pekko、Apache Cassandra、chitchat。',
    watch: '在每种实现中各终止一个节点：阈值同为 8，检测时间却不同。再增大网络延迟，φ 会自动适应。',
    presets: { pekko: 'Pekko', cassandra: 'Cassandra', chitchat: 'chitchat' },
    models: [
      ['Pekko', 'Pekko 2.0 的心跳与可达性 Gossip。不模拟 leader、下线（downing）和脑裂处理。'],
      [
        'Cassandra',
        '5.0 之后开发分支的 Gossiper 与故障检测器。不模拟应用状态、关机状态的传播、发往元数据服务的 Gossip，以及成员重启后对心跳间隔的重置。',
      ],
      ['chitchat', '0.10 版的 Gossip 与故障检测器。不模拟应用状态；节点重启后沿用原来的身份。'],
    ],
  },
  redis: {
    sentence:
      '节点超时未应答 ping，即被标记为主观下线 (PFAIL)；过半数主节点都这样报告后，被判定为客观下线 (FAIL)。',
    source: 'Redis Cluster，依据 Redis 8 与 7.0。',
    watch:
      '终止一个节点，观察下线报告逐渐过半。再用网络分区隔离少数节点：它们把其余节点都标记为主观下线，却无法判定客观下线。',
    presets: { standard: 'Redis 默认值', impatient: '超时 2 秒' },
    models: [['Redis Cluster', '8 版或 7.0 版，所有节点均为主节点。不模拟从节点和故障转移。']],
  },
  'all-to-all': {
    sentence: '每轮，每个节点向其他所有节点发送心跳；长时间没有心跳的成员标记为过期。',
    source: '常用的对照方案，见 R. van Renesse 等，1998。',
    watch: '终止一个节点：其他节点同时检测到。再把节点数加倍，比较消息数量。',
  },
  ring: {
    sentence: '每个节点向后继发送心跳，并监视前驱；前驱心跳超时后，通知所有成员。',
    source: '经典方案；这里节点可以反驳对自己的失效判定。',
    watch: '消息最少。终止两个相邻节点，或增大一条链路的延迟。',
  },
  central: {
    sentence: '每个节点向 n0 发送心跳；由 n0 独自判定谁已失效，并告知其他节点。',
    source: '负载均衡器和主节点的常用方案。',
    watch: '开销小、速度快。再终止 n0：此后任何故障都无法检测。',
  },
  swim: {
    sentence:
      '每轮，节点 ping 一个成员；直接和间接探测都没有应答时，将其标记为可疑；可疑成员未及时反驳，则判定为失效。',
    source:
      'A. Das、I. Gupta、A. Motivala：SWIM，2002；hashicorp/memberlist 与 hashicorp/serf（Consul 也用它）；A. Dadgar、J. Phillips、J. Currey：Lifeguard，2018。',
    watch:
      '终止一个节点：它先被标记为可疑，之后判定为失效。再短暂暂停一个节点：它恢复后用新的 incarnation 编号反驳怀疑。',
    presets: {
      paper: 'SWIM 论文',
      'round-robin': '轮询',
      lan: 'memberlist 局域网',
      wan: 'memberlist 广域网',
      local: 'memberlist 本机',
      serf: 'Serf',
      'no-lifeguard': 'memberlist 不启用 Lifeguard',
      consul: 'Consul 局域网',
      'consul-wan': 'Consul 广域网',
      nomad: 'Nomad',
      loki: 'Loki、Mimir',
      alertmanager: 'Alertmanager',
    },
    models: [
      ['memberlist', '0.6 版。不模拟加密、压缩和应用消息。新节点会不断重试种子节点，直到全部联系上。'],
      ['Serf', '0.10 版：memberlist 加上重连、强制离开和名称冲突投票。不模拟事件、其他查询和快照。'],
      [
        'Consul、Nomad',
        'Consul 1.x 和 Nomad 2.0 的默认配置，基于不投票的 Serf。不模拟 Raft、服务目录、健康检查和 Nomad 客户端心跳。',
      ],
      [
        'Loki、Mimir',
        '两者共用的 dskit（2026 年 8 月）的默认配置：基于 TCP 的 memberlist。不模拟哈希环及其心跳、可用区，以及重启后的新名称。',
      ],
      [
        'Alertmanager',
        '0.34 版：基于 memberlist，每 10 秒重连所有失效成员。不模拟静默、通知、DNS 刷新，以及重启后的新名称。',
      ],
    ],
  },
  'anti-entropy': {
    sentence:
      '每个节点保存三个键的副本，每轮与一个随机节点比对，较新的版本胜出。摘要交换先比较版本，再发送值。',
    source: 'A. Demers 等：Epidemic Algorithms for Replicated Database Maintenance，1987。',
    watch:
      '选中一个节点，写入或删除一个键。再把某个节点隔离到墓碑过期之后：已删除的键会复活。此协议不检测故障。',
  },
  'push-sum': {
    sentence:
      '每个节点每轮把自己的和与权重各分一半，发给一个随机节点。“和”除以“权重”会收敛到所有值的平均值。',
    source: 'D. Kempe、A. Dobra、J. Gehrke：Gossip-Based Computation of Aggregate Information，2003。',
    watch: '观察估计值趋于一致，而总量保持不变。再丢弃一条早期消息：估计值会一致地偏离。此协议不检测故障。',
  },
  'peer-sampling': {
    sentence: '每个节点只知道少数几个成员，即它的局部视图。每一轮，它与其中一个成员交换视图的一部分。',
    source:
      'M. Jelasity、S. Voulgaris、R. Guerraoui、A.-M. Kermarrec、M. van Steen：Gossip-based Peer Sampling，2007。',
    watch:
      '用 64 个节点，观察环如何变成随机图。再终止一些节点，比较各策略多快丢弃指向它们的连线。此协议不检测故障。',
  },
  own: {
    sentence: '它的消息、参数和代码都由你决定。请在“代码”视图中编写。',
    watch: '所有节点都能发现彼此吗？一个节点被终止后会怎样？',
    source: '由你编写，保存在本浏览器和运行文件中。',
  },
}

/** The side panel's account of each protocol. It must be true of the run's own settings. */
export const zhIntro = ({ number, duration }: Format): ReturnType<typeof enIntro> => {
  const peers = ({ spread, topology = 'full', fanout = 1 }: Params): string => {
    const peer = topology === 'full' ? '节点' : '邻居'
    if (spread === 'broadcast') return topology === 'full' ? '所有存活节点' : '所有邻居'
    return fanout === 1 ? `一个随机${peer}` : `至多 ${number(Number(fanout))} 个随机${peer}`
  }
  const exchanges = (what: string, params: Params): string => {
    if (params.exchange === 'pull') return `从${peers(params)}拉取${what}`
    if (params.exchange === 'push-pull') return `与${peers(params)}交换${what}`
    if (params.exchange === 'digest') return `与${peers(params)}比较${what}中的版本`
    return `把${what}发给${peers(params)}`
  }
  const dropped: ByName<string> = {
    blind: '随机的条目',
    healer: '最老的条目',
    swapper: '条目，首先是上次发出的',
  }
  const undetected = '该协议不做故障检测。'
  return {
    heading: '协议的工作方式',
    accounts: {
      timestamps: (params, timeout) =>
        `每一轮，各节点把当前时间写入自己的条目，再${exchanges('成员列表', params)}${params.spread === 'gossip' ? '，这就是 Gossip' : ''}。对每个成员，保留较新的时间戳。${params.spread === 'relay' ? `节点一得知新内容，就把列表转发给${peers({ ...params, spread: 'broadcast' })}。` : ''}时间戳距今超过 ${timeout}的成员被${params.tCleanupMs === params.tFailMs ? '移除' : '标记为过期'}。`,
      heartbeats: (params, timeout) =>
        `每一轮，各节点把自己的心跳计数加一，再${exchanges('成员列表', params)}。对每个成员，保留较大的计数。计数 ${timeout}未增加的成员被标记为过期。`,
      swim: ({ indirectChecks, suspicion, dynamicSuspicion }, timeout) =>
        [
          '每一轮，各节点 ping 一个成员。',
          Number(indirectChecks) > 0 &&
            `收不到 ack 时，它请至多 ${number(Number(indirectChecks))} 个其他节点代为探测。`,
          suspicion
            ? `若始终没有 ack，它就怀疑该成员，并通过 Gossip 告知其他节点。该成员若不反驳，${dynamicSuspicion ? '至少 ' : ''}${timeout}后被判定失效。`
            : '若始终没有 ack，它就判定该成员失效，并通过 Gossip 告知其他节点。',
        ]
          .filter(Boolean)
          .join(''),
      phi: ({ carrier, threshold }) =>
        `每一轮，各节点增加自己的心跳计数，并${carrier === 'gossip' ? '通过 Gossip 传播' : '直接与其他成员交换'}。节点会学习每个成员的心跳通常多久到达一次。心跳逾期越久，怀疑程度 φ 越高。φ 超过 ${number(Number(threshold))}，该成员即被视为失效。`,
      redis: (_params, timeout) =>
        `节点互相 ping，并在 ping 及其应答（PONG）中捎带其他成员的状态。${timeout}未应答 ping 的成员被标记为主观下线 (PFAIL)。多数节点都怀疑它之后，它被判定为客观下线 (FAIL)，并通知所有节点。`,
      rumour: (params) =>
        [
          'n0 最先持有一条谣言。',
          params.exchange === 'pull'
            ? `每一轮，各节点向${peers(params)}询问，正在传播的节点会应答。`
            : `每一轮，正在传播的节点把它告诉${peers(params)}。`,
          `节点${params.interest === 'coin' ? '每联系一个' : `连续联系 ${params.k} 个`}${params.feedback ? '已知情的' : ''}节点后${params.interest === 'coin' ? `以 1/${params.k} 的概率` : ''}停止传播，因此有的节点可能永远收不到。`,
          undetected,
        ].join(''),
      'all-to-all': (_params, timeout) =>
        `每一轮，各节点向其他所有节点发送心跳。每个节点独立判断。沉默超过 ${timeout}的成员被标记为过期。`,
      ring: ({ watchers }, timeout) =>
        `每一轮，各节点向环上的${watchers === 1 ? '下一个' : `后 ${watchers} 个`}节点发送心跳。前驱沉默超过 ${timeout}，节点就判定它失效。随后通知其他所有节点。`,
      central: (_params, timeout) =>
        `每一轮，各节点向监控节点 n0 发送带有心跳的请求，n0 以自己的成员列表应答。成员沉默超过 ${timeout}，n0 就判定它失效，其他节点从 n0 的列表得知。没有节点监控 n0。`,
      'anti-entropy': (params) =>
        `每一轮，各节点${exchanges('副本', params)}。对每个键，保留较新的版本。删除以墓碑的形式传播，墓碑在 ${duration(Number(params.tombstoneMs))}后被丢弃。${undetected}`,
      'push-sum': (params) =>
        `各节点最初的和是自己的值，权重为 1。每一轮，它把两者的一半发给${peers(params)}，对方将其累加。“和”除以“权重”会趋近所有值的平均值。${undetected}`,
      'peer-sampling': ({ viewSize, exchange, policy }) =>
        `各节点最多知道 ${number(Number(viewSize))} 个其他节点，即它的局部视图。每一轮，它向其中一个发送视图片段，内含关于自己的新条目${Number(viewSize) < 4 ? '' : '和视图的一部分'}${exchange === 'push' ? '' : '，并收到对方的视图片段'}。条目的年龄随每次交换增长，视图过长时会丢弃${dropped[String(policy)]}。${undetected}`,
    },
    learnMore: '用两分钟的课程深入了解：',
    lesson: 'Gossip 的传播速度',
  }
}
