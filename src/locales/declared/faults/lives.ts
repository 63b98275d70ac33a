/** What is said of the faults of processes. */
import type { FaultEntry, ParameterWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'
import { named } from './struck.ts'

export const FAULTS: WordTable<FaultEntry> = {
  kill: {
    en: {
      name: 'Kill',
      does: 'The process ends at once, without a message.',
      expect: 'The others notice only because it is silent.',
    },
    zh: {
      name: '终止',
      does: '进程立即结束，不发送任何消息。',
      expect: '其他节点只能因收不到它的消息而发觉。',
    },
  },
  restart: {
    en: {
      name: 'Restart',
      does: 'A new process takes its place.',
      expect:
        'It knows only its seed nodes, unless it keeps its memory. The others have to hear from it again.',
      of: (action) => `Restart ${named(action.node)}${action.memory ? ' with its memory' : ''}`,
    },
    zh: {
      name: '重启',
      does: '启动一个新进程代替它。',
      expect: '除非保留成员列表，否则它只知道种子节点，其他节点需要重新收到它的消息。',
      of: (action) => `重启 ${named(action.node)}${action.memory ? '（保留成员列表）' : ''}`,
    },
  },
  crash: {
    en: {
      name: 'Crash',
      does: 'Its worker throws a real exception.',
      expect: 'The same as after a kill.',
    },
    zh: {
      name: '崩溃',
      does: '在它的 Worker 中抛出一个真实的异常。',
      expect: '与终止相同。',
      of: (action) => `${named(action.node)} 崩溃`,
    },
  },
  freeze: {
    en: {
      name: 'Freeze',
      does: 'The process pauses. Incoming messages wait.',
      expect:
        'The others believe it failed. When it resumes, it may believe the same of them until it has read the waiting messages.',
    },
    zh: {
      name: '冻结',
      does: '进程暂停，收到的消息排队等待。',
      expect: '其他节点会认为它失效。恢复后，它在处理完积压消息之前也可能误判其他节点。',
    },
  },
  thaw: {
    en: {
      name: 'Thaw',
      does: 'A frozen process resumes.',
      expect: 'It checks its clock first, then reads the messages that have waited.',
    },
    zh: {
      name: '解冻',
      does: '让冻结的进程继续运行。',
      expect: '它先检查时钟，再处理积压的消息。',
    },
  },
  slow: {
    en: {
      name: 'Slow down',
      does: 'The node runs that many times slower.',
      expect: 'Its rounds and replies come late, which can cause false alarms on both sides.',
      of: ({ node, every }, { number }) =>
        every === 1
          ? `Run ${named(node)} at full speed`
          : `Slow ${named(node)} down ${number(Number(every))}×`,
    },
    zh: {
      name: '变慢',
      does: '节点的运行速度降为几分之一。',
      expect: '它的应答和每一轮都会变慢，双方都可能误报。',
      of: ({ node, every }, { number }) =>
        every === 1 ? `${named(node)} 恢复正常速度` : `${named(node)} 慢 ${number(Number(every))} 倍`,
    },
  },
  leave: {
    en: {
      name: 'Leave',
      does: 'The process announces that it leaves, if the protocol supports it, and ends.',
      expect: 'Nodes that hear the announcement do not wait for a timeout.',
      of: (action) => `${named(action.node)} leaves`,
    },
    zh: {
      name: '离开',
      does: '进程先通知其他成员（若协议支持），然后结束。',
      expect: '收到通知的节点无需等待超时。',
      of: (action) => `${named(action.node)} 离开`,
    },
  },
  join: {
    en: {
      name: 'Join',
      does: 'A node starts and joins the cluster through one member.',
      expect: 'News of it spreads from that member, round by round.',
      of: ({ node, through }) => `${named(node)} joins through ${named(through)}`,
    },
    zh: {
      name: '加入',
      does: '节点启动，并经由一个成员加入集群。',
      expect: '它加入的信息从该成员开始逐轮传播。',
      of: ({ node, through }) => `${named(node)} 经由 ${named(through)} 加入`,
    },
  },
  conflict: {
    en: {
      name: 'Name conflict',
      does: 'A new node starts with the name, or the address, of another one.',
      expect:
        'In memberlist nobody lists a second node with the same name. In Serf the nodes vote, and the loser shuts down.',
      of: ({ node, other, shared }) =>
        `${named(node)} starts with the ${shared === 'name' ? 'name' : 'address'} of ${named(other)}`,
    },
    zh: {
      name: '名称冲突',
      does: '一个新节点以另一个节点的名称或地址启动。',
      expect: 'memberlist 中没有节点会列出同名的第二个节点；Serf 中各节点投票，落败者自行关闭。',
      of: ({ node, other, shared }) =>
        `${named(node)} 以 ${named(other)} 的${shared === 'name' ? '名称' : '地址'}启动`,
    },
  },
  remove: {
    en: {
      name: 'Remove',
      does: 'An operator tells one member that this node is gone for good.',
      expect:
        'Serf no longer tries to reach it. In Cassandra only a new process can return. In Redis Cluster others may bring it back.',
      of: ({ node, by }) => `Remove ${named(node)} at ${named(by)}`,
    },
    zh: {
      name: '移除',
      does: '运维人员通知一个成员：该节点已永久下线。',
      expect: 'Serf 不再尝试重连它；Cassandra 只接受它的新进程；Redis Cluster 中其他成员可能让它重新出现。',
      of: ({ node, by }) => `在 ${named(by)} 上移除 ${named(node)}`,
    },
  },
}

export const FIELDS: WordTable<ParameterWords> = {
  node: {
    en: { label: 'Node', hint: 'The affected node.' },
    zh: { label: '节点', hint: '受影响的节点。' },
  },
  forTicks: {
    en: { label: 'Duration', hint: '0: until you end it, under “Break something”.' },
    zh: { label: '持续时间', hint: '0 表示直到在“制造故障”中手动结束。' },
  },
  memory: {
    en: { label: 'Keep memory', hint: 'It starts with the member list it had when it ended.' },
    zh: { label: '保留成员列表', hint: '使用结束时的成员列表启动。' },
  },
  every: {
    en: { label: 'Slowdown', hint: 'How many times slower it runs.' },
    zh: { label: '减速倍数', hint: '运行速度降为原来的几分之一。' },
  },
  through: {
    en: { label: 'Through', hint: 'The member it contacts first.' },
    zh: { label: '经由', hint: '新节点最先联系的成员。' },
  },
  by: {
    en: { label: 'At', hint: 'The member at which the command is given.' },
    zh: { label: '执行节点', hint: '在哪个成员上执行该命令。' },
  },
  other: {
    en: { label: 'Same as', hint: 'The node whose name or address it has.' },
    zh: { label: '与谁相同', hint: '它使用哪个节点的名称或地址。' },
  },
  shared: {
    en: { label: 'What is the same', hint: 'Names must be unique, and so must addresses.' },
    zh: { label: '相同之处', hint: '名称必须唯一，地址也是。' },
  },
  running: {
    en: { label: 'Already running', hint: 'The node is running, and an operator makes it join.' },
    zh: { label: '已在运行', hint: '节点已在运行，由运维人员让它加入。' },
  },
}
