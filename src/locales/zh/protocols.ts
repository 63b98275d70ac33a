/** Protocol descriptions for the settings dialog, in Chinese. */
import type { ByName, ProtocolText } from '../types.ts'

export const zhProtocols: ByName<ProtocolText> = {
  timestamps: {
    sentence: '每个节点把自己的时钟时间写入成员列表，并通过 Gossip 传播；以较新的时间戳为准。',
    source: '一个用 Go 编写的小型系统，包含 selectRandomNode、Call、Gossip 和 Receive 函数。',
    watch: '终止一个节点，观察它的时间戳变旧。再调小 T_fail 直到出现误报，或制造时钟偏差。',
  },
  rumour: {
    sentence: '收到谣言的节点把它发给随机节点；多次遇到已知的节点后停止传播。',
    source: 'A. Demers 等：Epidemic Algorithms for Replicated Database Maintenance，1987。',
    watch:
      '跟踪 n0 的谣言。可能有节点始终收不到，这就是残留率。增大 k 可降低残留率，但消息更多。该协议不做故障检测。',
    presets: { table1: 'push，反馈，计数', table2: 'push，无反馈，概率', table3: 'pull，反馈，计数' },
  },
  heartbeats: {
    sentence: '每个节点递增自己的心跳计数，并通过 Gossip 传播全部计数；计数长时间不增长的成员标记为过期。',
    source: 'R. van Renesse、Y. Minsky、M. Hayden：A Gossip-Style Failure Detection Service，1998。',
    watch: '终止一个节点，再关闭“不传播失效成员”：失效节点会不断从其他列表中重新出现。',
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
