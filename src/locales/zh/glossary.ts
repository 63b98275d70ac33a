/** The glossary, in Chinese. */
import type { ByName, GlossaryEntry } from '../types.ts'

export const zhGlossary: ByName<GlossaryEntry> = {
  round: { word: '轮', finds: '轮(?![流长])', means: '每个节点相邻两次 Gossip 之间的时间，也叫协议周期。' },
  tick: { word: 'tick', finds: 'tick', means: '集群时间的最小单位。一条消息至少用一个 tick。' },
  stale: { word: '过期', finds: '过期', means: '超过 T_fail 没有新消息，被认为已失效，但仍在列表中。' },
  tFail: {
    word: 'T_fail',
    finds: 'T_fail',
    means: '故障检测的超时：超过这段时间未收到某成员的更新，就将其标记为过期。',
  },
  fanout: { word: '扇出', finds: '扇出|fanout', means: '每个节点每轮向多少个其他节点传播。' },
  seed: {
    word: '随机种子',
    finds: '(?:随机)?种子(?!节点)',
    means: '运行中一切随机选择都由这个数决定：随机种子相同，运行就相同。',
  },
  branch: {
    word: '分支',
    finds: '分支',
    means: '同一次运行的多个版本之一。修改过去会产生新的分支，旧的仍保留。',
  },
  incarnation: {
    word: 'incarnation',
    finds: 'incarnation',
    means: '成员被怀疑时，通过增大这个编号来反驳。',
  },
  suspicion: {
    word: '怀疑',
    finds: '怀疑',
    means: '没有应答的成员先被怀疑；若未能及时反驳，就被判定为失效。',
  },
  pushPull: {
    word: '推拉模式',
    finds: '推拉(?:模式)?',
    means: '双方互发各自的信息（push-pull）；推模式下只有发起方发送。',
  },
  heartbeat: {
    word: '心跳',
    finds: '心跳',
    means: '节点每轮增大的计数或时间戳。只要它还在增长，就认为节点存活。',
  },
  falsePositive: {
    word: '误报',
    finds: '误报',
    means: '运行中或只是暂停的成员被标记为过期或判定为失效。怀疑仍可被反驳，不算误报。',
  },
  completeness: {
    word: '完备性',
    finds: '完备性',
    means: '每个宕机的成员最终都会被所有运行中的成员检测到。',
  },
  accuracy: {
    word: '准确性',
    finds: '准确性',
    means: '不出现误报。消息延迟没有上界时，准确性与完备性无法同时保证。',
  },
  strongCompleteness: {
    word: '强完备性',
    means: '每个宕机的成员最终都被所有从不宕机的成员永久视为失效。课程中的“完备性”即指此。',
  },
  weakCompleteness: { word: '弱完备性', means: '每个宕机的成员最终都被至少一个从不宕机的成员永久视为失效。' },
  strongAccuracy: { word: '强准确性', means: '任何成员在宕机之前都不会被视为失效。课程中的“准确性”即指此。' },
  weakAccuracy: { word: '弱准确性', means: '至少有一个从不宕机的成员始终不被视为失效。' },
  eventualAccuracy: {
    word: '最终准确性',
    means: '强准确性或弱准确性只需从某一时刻起成立，此前允许误报。完备性本身就只要求最终成立。',
  },
  antiEntropy: { word: '反熵', finds: '反熵', means: '两个节点定期比对完整状态，并消除差异。' },
  tombstone: {
    word: '墓碑',
    finds: '墓碑',
    means: '为失效成员或已删除的键保留一段时间的条目，防止旧消息使它重新出现。',
  },
  piggyback: { word: '捎带', finds: '捎带', means: '把更新附在本来就要发送的消息（如 ping 和 ack）上。' },
  invariant: { word: '不变量', finds: '不变量', means: '在任何运行的任何时刻都必须成立的性质。' },
  phi: {
    word: 'φ',
    finds: 'φ',
    means: '对成员的怀疑程度。在 φ 为 1 时判定失效，误报概率为 10%；为 2 时为 1%。',
  },
  gossip: { word: 'Gossip', means: '每个节点定期把信息传给少数几个随机选出的节点，以此传遍集群。' },
  rumour: { word: '谣言', means: '通过 Gossip 传播的一条新信息。' },
  push: { word: '推模式', means: '节点把自己知道的信息发给对方（push）。' },
  pull: { word: '拉模式', means: '节点请求对方知道的信息（pull）。' },
  topology: { word: '拓扑', means: '哪些节点之间可以通信，例如全连接、环或网格。' },
  diameter: { word: '直径', means: '相距最远的两个节点之间的跳数。信息从一端传到另一端至少需要这么多跳。' },
  convergence: { word: '收敛', means: '所有节点最终持有相同的信息。' },
  memberList: { word: '成员列表', means: '节点自己维护的表，记录它知道的成员及各成员的最新信息。' },
  failureDetector: {
    word: '故障检测器',
    means: '节点中负责判断哪些成员已宕机的部分，依据只有收到的消息和沉默的时长。',
  },
  detectionTime: { word: '检测时间', means: '从故障发生到被检测到所经过的时间。' },
  tCleanup: {
    word: 'T_cleanup',
    means:
      '过期成员从列表中移除之前的等待时间。许多课程从 T_fail 之后算起；参数 tCleanupMs 则从最后一次心跳算起。',
  },
  zombie: { word: '僵尸', means: '已移除的成员或已删除的键，因为其他节点仍在传播它的旧条目而重新出现。' },
  singlePointOfFailure: { word: '单点故障', means: '某一个组件出故障，整个系统就无法工作。' },
  processPause: { word: '进程暂停', means: '进程因垃圾回收等原因停止一段时间后继续运行，其间时钟照常走。' },
  clockSkew: { word: '时钟偏差', means: '同一时刻两个节点的时钟读数之差。' },
  swim: { word: 'SWIM', means: '一种成员管理协议：每个节点每轮只 ping 一个成员，并且只传播变化。' },
  indirectProbe: {
    word: '间接探测',
    means: 'ping 没有收到 ack 时，节点请其他几个节点代为 ping 该成员（ping-req）。',
  },
  allToAll: { word: '全员互发心跳', means: '每个节点向其他所有节点发送心跳，每轮共 n(n − 1) 条消息。' },
  partition: { word: '网络分区', means: '把节点分成互不连通的几组的网络故障。' },
  seedNode: { word: '种子节点', means: '其他节点预先知道其地址的节点，用于加入集群和重新找到彼此。' },
  lifeguard: {
    word: 'Lifeguard',
    means: 'SWIM 的一组扩展，让节点考虑到慢的可能是自己。Consul 和 Serf 都在使用。',
  },
  replica: { word: '副本', means: '多个节点共同保存的数据在某一个节点上的那一份。' },
  version: { word: '版本', means: '与值一起保存的编号，两个副本据此判断哪个值更新。' },
  digest: { word: '摘要', means: '节点数据的概要，例如只含键和版本而不含值。据此可知哪些条目需要发送。' },
  eventualConsistency: { word: '最终一致性', means: '写入停止后，所有副本最终会持有相同的值。' },
  aggregation: { word: '聚合', means: '由分散在各节点上的值算出一个总体数值，例如平均值。' },
  pushSum: {
    word: 'push-sum',
    means: '用 Gossip 求平均值：每个节点保存和与权重，并把两者各一半发给对方。两者之比趋于平均值。',
  },
  massConservation: {
    word: '质量守恒',
    means: '在 push-sum 中，计入传输中的消息后，和的总量与权重的总量始终不变。',
  },
  peerSampling: {
    word: '节点采样',
    means: '通过交换局部视图的一部分，让每个节点持有不断变化的成员随机样本。',
  },
  partialView: { word: '局部视图', means: '节点所知道的少数成员，用来代替完整的成员列表。' },
  overlay: { word: '覆盖网', means: '每个节点向其局部视图中的每个成员画一条连线所构成的图。' },
  inDegree: { word: '入度', means: '指向一个节点的连线数。在覆盖网中，就是包含该节点的视图的个数。' },
}
