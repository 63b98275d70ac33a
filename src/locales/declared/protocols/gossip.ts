/** What is said of protocols that spread something by gossip. */
import type { ParameterWords, ProtocolWords } from '../../declared-words.ts'
import type { Said, WordTable } from '../../table.ts'

/** What the page says when it opens. */
export const NAMES: WordTable<string> = {
  timestamps: { en: 'timestamps', zh: '时间戳协议' },
  rumour: { en: 'rumour mongering', zh: '谣言传播' },
}

export const MESSAGE_KINDS: WordTable<string> = {
  push: { en: 'member list (push)', zh: '成员列表（push）' },
  request: { en: 'request', zh: '请求' },
  reply: { en: 'reply', zh: '应答' },
  rumour: { en: 'rumour', zh: '谣言' },
  news: { en: 'feedback: new', zh: '反馈：新消息' },
  known: { en: 'feedback: already known', zh: '反馈：已知' },
}

export const CHOICES: Said<WordTable<string>> = {
  spread: {
    gossip: { en: 'gossip', zh: 'Gossip' },
    broadcast: { en: 'broadcast', zh: '广播' },
  },
  exchange: {
    push: { en: 'push', zh: 'push' },
    pull: { en: 'pull', zh: 'pull' },
    'push-pull': { en: 'push-pull', zh: 'push-pull' },
  },
  interest: {
    counter: { en: 'after k in a row', zh: '连续 k 次后' },
    coin: { en: 'with probability 1/k', zh: '以 1/k 的概率' },
  },
}

/** What is said later, where a protocol is chosen and set. */
export const PROTOCOLS: WordTable<ProtocolWords> = {
  timestamps: {
    en: {
      sentence:
        'Each node puts its own clock time into its member list and gossips the list. The newer timestamp wins.',
      source: 'A small system written in Go, with the functions selectRandomNode, Call, Gossip and Receive.',
      watch:
        'Kill a node and watch its timestamp age. Then lower T_fail until there are false alarms, or skew a clock.',
    },
    zh: {
      sentence: '每个节点把自己的时钟时间写入成员列表，并通过 Gossip 传播；以较新的时间戳为准。',
      source: '一个用 Go 编写的小型系统，包含 selectRandomNode、Call、Gossip 和 Receive 函数。',
      watch: '终止一个节点，观察它的时间戳变旧。再调小 T_fail 直到出现误报，或让一个时钟偏移。',
    },
  },
  rumour: {
    en: {
      sentence:
        'A node that hears a rumour sends it to random nodes. It stops after too many of them already knew it.',
      source: 'A. Demers and others: Epidemic Algorithms for Replicated Database Maintenance, 1987.',
      watch:
        'Follow n0’s rumour. Some nodes may never hear it: the residue. Raise k: fewer are left out, but it takes more messages. This protocol does not detect failures.',
      presets: {
        table1: 'push, feedback, counter',
        table2: 'push, no feedback, probability',
        table3: 'pull, feedback, counter',
      },
    },
    zh: {
      sentence: '收到谣言的节点把它发给随机节点；多次遇到已知的节点后停止传播。',
      source: 'A. Demers 等：Epidemic Algorithms for Replicated Database Maintenance，1987。',
      watch:
        '跟踪 n0 的谣言。可能有节点始终收不到，这就是残留率。增大 k 可降低残留率，但消息更多。该协议不检测失效。',
      presets: { table1: 'push，反馈，计数', table2: 'push，无反馈，概率', table3: 'pull，反馈，计数' },
    },
  },
}

export const PARAMETERS: WordTable<ParameterWords> = {
  spread: {
    en: {
      label: 'Send to',
      hint: 'Gossip sends to a few random members each round, broadcast to all that are believed alive.',
    },
    zh: { label: '传播方式', hint: 'Gossip 每轮发给几个随机成员，广播发给所有被认为存活的成员。' },
  },
  exchange: {
    en: {
      label: 'Exchange',
      hint: 'Push sends the own list, pull requests the other’s, push-pull does both.',
    },
    zh: { label: '交换方式', hint: 'push 发送自己的列表，pull 请求对方的列表，push-pull 两者兼有。' },
  },
  fanout: {
    en: { label: 'Fanout', hint: 'How many members a node contacts each round.' },
    zh: { label: '扇出（fanout）', hint: '节点每轮联系的成员数。' },
  },
  maxFutureMs: {
    en: {
      label: 'Maximum clock lead',
      hint: 'Timestamps further ahead of the node’s clock are rejected. 0: no limit.',
    },
    zh: { label: '最大时钟超前', hint: '拒收超前本地时钟更多的时间戳；0 表示不限。' },
  },
  snapshot: {
    en: {
      label: 'Snapshot replies',
      hint: 'A reply carries the state at the start of the round, as assumed in the papers.',
    },
    zh: { label: '快照式应答', hint: '应答携带本轮开始时的状态，与论文的假设一致。' },
  },
  feedback: {
    en: {
      label: 'Feedback',
      hint: 'The receiver reports whether the rumour was new. If off, every contact counts as useless.',
    },
    zh: { label: '反馈', hint: '接收方告知谣言是否为新消息。关闭后，每次联系都算无效。' },
  },
  interest: {
    en: {
      label: 'Stop spreading',
      hint: 'After k useless contacts in a row, or with probability 1/k after each useless one.',
    },
    zh: { label: '停止传播', hint: '连续 k 次无效联系之后，或每次无效联系后以 1/k 的概率。' },
  },
  k: {
    en: { label: 'k', hint: 'Higher: fewer nodes miss the rumour, but it takes more messages.' },
    zh: { label: 'k', hint: '越大，收不到谣言的节点越少，但消息越多。' },
  },
}
