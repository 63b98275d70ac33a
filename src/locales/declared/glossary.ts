/** The words that a newcomer does not know: the one place where they are explained. */
import type { WordTable } from '../table.ts'

export interface TermWords {
  readonly word: string
  /** How it is found in a sentence, as a regular expression. */
  readonly finds: string
  readonly means: string
}

export const GLOSSARY: WordTable<TermWords> = {
  round: {
    en: {
      word: 'round',
      finds: 'rounds?',
      means: 'The gossip interval, or protocol period: each node gossips once per round.',
    },
    zh: { word: '轮', finds: '轮(?![流长])', means: '每个节点相邻两次 Gossip 之间的时间，也叫协议周期。' },
  },
  tick: {
    en: {
      word: 'tick',
      finds: 'ticks?',
      means: 'The smallest unit of time in the cluster. A message takes at least one.',
    },
    zh: { word: 'tick', finds: 'tick', means: '集群时间的最小单位。一条消息至少用一个 tick。' },
  },
  stale: {
    en: {
      word: 'stale',
      finds: 'stale',
      means: 'Not heard from for longer than T_fail: taken for failed, but still in the list.',
    },
    zh: { word: '过期', finds: '过期', means: '超过 T_fail 没有新消息，被认为已失效，但仍在列表中。' },
  },
  tFail: {
    en: {
      word: 'T_fail',
      finds: 'T_fail',
      means: 'How long a node waits for news of a member before it marks it stale.',
    },
    zh: {
      word: 'T_fail',
      finds: 'T_fail',
      means: '节点等待某个成员新消息的最长时间，超过就把它标记为过期。',
    },
  },
  fanout: {
    en: { word: 'fanout', finds: 'fanout', means: 'How many others a node gossips to in each round.' },
    zh: { word: 'fanout', finds: 'fanout|扇出', means: '每个节点每轮向多少个其他节点传播。' },
  },
  seed: {
    en: {
      word: 'seed',
      finds: 'seed',
      means: 'The number that decides every random choice: the same seed gives the same run.',
    },
    zh: {
      word: '种子',
      finds: '种子(?!节点)',
      means: '运行中一切随机选择都由这个数决定：种子相同，运行就相同。',
    },
  },
  branch: {
    en: {
      word: 'branch',
      finds: 'branch(?:es)?',
      means:
        'One of several versions of a run. A change in the past starts a new branch; the old one is kept.',
    },
    zh: {
      word: '分支',
      finds: '分支',
      means: '同一次运行的多个版本之一。修改过去会产生新的分支，旧的仍保留。',
    },
  },
  incarnation: {
    en: {
      word: 'incarnation',
      finds: 'incarnations?',
      means: 'A number that a member increases to refute a suspicion.',
    },
    zh: {
      word: 'incarnation',
      finds: 'incarnation',
      means: '成员被怀疑时，通过增大这个编号来反驳。',
    },
  },
  suspicion: {
    en: {
      word: 'suspicion',
      finds: 'suspicions?|suspects?',
      means:
        'A member that does not answer is suspected first. If it does not refute that in time, it is declared dead.',
    },
    zh: { word: '怀疑', finds: '怀疑', means: '没有应答的成员先被怀疑；若未能及时反驳，就被判定为失效。' },
  },
  pushPull: {
    en: {
      word: 'push-pull',
      finds: 'push-pull',
      means: 'Both sides send each other what they know. With push, only the caller does.',
    },
    zh: {
      word: 'push-pull',
      finds: 'push-pull|推拉',
      means: '双方互相发送各自的信息；push 则只有发起方发送。',
    },
  },
  heartbeat: {
    en: {
      word: 'heartbeat',
      finds: 'heartbeats?',
      means: 'A counter that a node increases each round. While it grows, the node is alive.',
    },
    zh: { word: '心跳', finds: '心跳', means: '节点每轮加一的计数。只要它还在增长，节点就还活着。' },
  },
  phi: {
    en: {
      word: 'φ',
      finds: 'φ',
      means:
        'How sure a node may be that a member is gone: at 1 it errs once in ten times, at 2 once in a hundred.',
    },
    zh: { word: 'φ', finds: 'φ', means: '判断成员已失效的把握：φ 为 1 时十次错一次，为 2 时百次错一次。' },
  },
}
