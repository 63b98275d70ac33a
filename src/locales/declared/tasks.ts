import type { WordTable } from '../table.ts'

export interface TaskWords {
  readonly title: string
  /** What one sees of the mistake. */
  readonly seen: string
  readonly hint: string
}

/** What the tasks on the protocol's text say. */
export const TASK_WORDS: WordTable<TaskWords> = {
  mute: {
    en: {
      title: 'Nobody says anything',
      seen: 'The rounds go by, and no node hears of any other.',
      hint: 'What does a node do in its round? One of its functions has nothing in it.',
    },
    zh: {
      title: '没有人说话',
      seen: '一轮又一轮过去，没有节点听到其他节点的消息。',
      hint: '节点在每轮中做什么？有一个函数是空的。',
    },
  },
  unstamped: {
    en: {
      title: 'Old before their time',
      seen: 'All nodes run, and after a while they take each other for stale.',
      hint: 'A timestamp says when its node last gossiped. Who writes a node’s own?',
    },
    zh: {
      title: '未老先衰',
      seen: '所有节点都在运行，过了一段时间却互相判断为过期。',
      hint: '时间戳说明节点最近一次 gossip 的时间。节点自己的时间戳由谁写入？',
    },
  },
  backward: {
    en: {
      title: 'Only old news',
      seen: 'Lists travel, and nobody learns anything from them.',
      hint: 'Follow a node that reads a message, and look at isNewer for each member.',
    },
    zh: {
      title: '只信旧消息',
      seen: '列表在传播，却没有节点从中学到什么。',
      hint: '跟随一个正在读取消息的节点，查看每个成员的 isNewer。',
    },
  },
  thrifty: {
    en: {
      title: 'One call is enough?',
      seen: 'Set the fanout to 3: news travel no faster than before.',
      hint: 'Gossip decides how many nodes are called. What does it hand to selectRandomNode?',
    },
    zh: {
      title: '呼叫一次就够了？',
      seen: '把扇出设为 3，消息传播得并不更快。',
      hint: '呼叫几个节点由 Gossip 决定。它传给 selectRandomNode 的是什么？',
    },
  },
  loyal: {
    en: {
      title: 'Always the same friend',
      seen: 'Everybody calls one node, and when that is killed news hardly travel.',
      hint: 'Gossip chooses at random. Where are the dice?',
    },
    zh: {
      title: '总找同一个朋友',
      seen: '所有节点都呼叫同一个节点；它被终止后，消息几乎不再传播。',
      hint: 'Gossip 随机选择对象。随机数在哪里？',
    },
  },
  hoarder: {
    en: {
      title: 'Nothing is thrown away',
      seen: 'Kill a node and wait until it is removed: its timestamp still stands in the lists.',
      hint: 'What becomes of an entry that is older than T_cleanup?',
    },
    zh: {
      title: '什么都不丢',
      seen: '终止一个节点，等到它被移除：它的时间戳仍在列表中。',
      hint: '比 T_cleanup 更旧的条目会怎样？',
    },
  },
  undead: {
    en: {
      title: 'Dead ones are handed on',
      seen: 'Lists speak of nodes that their sender has long taken for stale.',
      hint: 'Which members does a node leave out of the list that it sends? Itself never.',
    },
    zh: {
      title: '转发失效的成员',
      seen: '列表中提到了发送者早已判断为过期的节点。',
      hint: '节点发送列表时，会略去哪些成员？它从不略去自己。',
    },
  },
  credulous: {
    en: {
      title: 'Back from the dead',
      seen: 'A node that was killed is taken for alive again when somebody wakes up with an old list.',
      hint: 'Freeze a node for longer than T_fail. What does the first that hears from it believe?',
    },
    zh: {
      title: '死而复生',
      seen: '有节点带着旧列表恢复后，已终止的节点又被判断为存活。',
      hint: '把一个节点冻结超过 T_fail。第一个听到它消息的节点会怎样判断？',
    },
  },
  oversleeper: {
    en: {
      title: 'Somebody notices too late',
      seen: 'A node stays alive in a list for a moment longer than T_fail.',
      hint: 'A node is woken when its alarm rings. Who sets it when there is a new timestamp?',
    },
    zh: {
      title: '发觉得太晚',
      seen: '某个节点在列表中保持存活的时间比 T_fail 稍长。',
      hint: '闹钟响时节点会醒来。收到新时间戳时，由谁来设置闹钟？',
    },
  },
  punctual: {
    en: {
      title: 'To the millisecond',
      seen: 'A node is taken for stale when its timestamp is exactly as old as T_fail, and not older.',
      hint: 'One sign is missing. Compare the places where an age is held against T_fail.',
    },
    zh: {
      title: '分毫不差',
      seen: '时间戳的年龄恰好等于 T_fail 时，节点就已被判断为过期。',
      hint: '少了一个符号。比较所有把年龄与 T_fail 相比的地方。',
    },
  },
}
