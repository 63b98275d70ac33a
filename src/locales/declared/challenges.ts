import type { WordTable } from '../table.ts'

export interface ChallengeWords {
  readonly title: string
  /** What is to be brought about. */
  readonly goal: string
  readonly hint: string
  /** How it stands, with figures; left out where the picture says it. */
  readonly soFar?: string
  /** What is said when the rival does not withstand it either. */
  readonly tooMuch?: string
}

/** What the challenges say. */
export const CHALLENGE_WORDS: WordTable<ChallengeWords> = {
  liar: {
    en: {
      title: 'The watchman lies',
      goal: 'n0 watches all others, and all believe it. Make them believe that n5 is dead. Both must go on running: a frozen node does not.',
      hint: 'The watchman knows only the nodes whose calls it hears. Let it hear all of them first, for some rounds.',
    },
    zh: {
      title: '看守说谎',
      goal: 'n0 看着其他所有节点，大家都相信它。让它们以为 n5 失效了，而 n0 和 n5 都必须继续运行；冻结的节点不算。',
      hint: '看守只知道自己听到了谁的呼叫。先运行几轮，让它听到所有节点。',
    },
  },
  buried: {
    en: {
      title: 'Buried alive',
      goal: 'Make all others doubt a node that is alive and running. You may do only one thing.',
      hint: 'They judge a node by the time that it stamps on its messages. A clock can also be set back.',
    },
    zh: {
      title: '活埋',
      goal: '让其他所有节点怀疑一个活着并在运行的节点。你只能做一件事。',
      hint: '它们根据节点写在消息上的时间来判断。时钟也可以拨慢。',
    },
  },
  last: {
    en: {
      title: 'The last to know',
      goal: 'n0 tells a rumour. Make n7 the last to hear it, after all others.',
      hint: 'A node cannot hear what does not reach it. But it must not last for ever.',
    },
    zh: {
      title: '最后一个知道',
      goal: 'n0 传出一条谣言。设法让 n7 最后听到，在其他所有节点之后。',
      hint: '传不到的，就听不到。但不能永远传不到。',
    },
  },
  quarrel: {
    en: {
      title: 'The quarrel',
      goal: 'Make two nodes disagree about a third for 50 rounds: one doubts it, the other trusts it. All three must run.',
      hint: 'Two nodes with the same list may judge it by different clocks.',
    },
    zh: {
      title: '争执',
      goal: '让一个节点怀疑第三个节点，而另一个节点信任它，持续 50 轮。三个都必须在运行。',
      hint: '看着同一张表的两个节点，可能用不同的时钟来判断。',
    },
  },
  undead: {
    en: {
      title: 'The undead',
      goal: 'Make a node remove a dead one from its list, and later believe that it is alive again.',
      hint: 'Here dead nodes are forgotten at once. But what do old lists say?',
    },
    zh: {
      title: '死而复生',
      goal: '让某个节点把失效的节点从表中删去，之后又相信它还活着。',
      hint: '这里失效的节点会立刻被忘记。可是旧表上写着什么呢？',
    },
  },
  parted: {
    en: {
      title: 'Parted for ever',
      goal: 'Cut the network in two for a while. A minute after it is mended, the halves must still not know each other.',
      hint: 'No node calls another that it has forgotten. But forgetting takes a while.',
    },
    zh: {
      title: '永远分离',
      goal: '切断网络，再让它恢复。一分钟后，两半仍然互不相识。',
      hint: '谁也不会呼叫自己忘掉的节点。忘记需要一点时间。',
    },
  },
  reunion: {
    en: {
      title: 'Just in time',
      goal: 'Cut the network in two, until each half takes all of the other for dead. Within a minute after it is mended, all must know each other again.',
      hint: 'Dead nodes are remembered for a while, and called now and then. Try a cut of 10 rounds, then a longer one.',
    },
    zh: {
      title: '刚好来得及',
      goal: '把集群切成两半，直到每一半都认为另一半全部失效。然后恢复网络，让所有节点在一分钟内重新互相认识。',
      hint: '失效的节点还会被记住一段时间，偶尔也会被联系。先试试切断 10 轮，再延长。',
    },
  },
  lifeguard: {
    en: {
      title: 'One slow line',
      goal: 'Do one thing that makes these nodes declare 5 healthy ones dead. Nodes that also doubt themselves must withstand it.',
      hint: 'A node that hears every answer too late takes all others for dead. Make the messages to one node very slow.',
      tooMuch:
        'Reached. But nodes that doubt themselves did not withstand it either. Do less: it is enough to strike one node.',
    },
    zh: {
      title: '一条慢线路',
      goal: '只做一件事，让这些节点把 5 个健康的节点宣布为失效。而会怀疑自己的节点必须经得住同样的事。',
      hint: '每个回答都听得太迟的节点，会以为大家都失效了。让发往某一个节点的消息变得很慢。',
      tooMuch: '达成了。但会怀疑自己的节点也没能经得住。少做一点：一个节点就够了。',
    },
  },
  thrifty: {
    en: {
      title: 'Thrifty',
      goal: 'n5 dies in round 40. All others must notice it within 10 seconds, without a false alarm until a minute later. A node may send at most 1,500 bytes a second.',
      hint: 'Fewer rounds a second save most. Then tell more nodes in each round, and wait longer.',
      soFar: 'So far: {bytes} a second from each node, {alarms}.',
    },
    zh: {
      title: '精打细算',
      goal: 'n5 在第 40 轮失效。64 个节点要在 10 秒内全部发觉，直到一分钟后都没有误报。每个节点每秒最多发送 1,500 字节。',
      hint: '每秒少几轮最省。然后每轮多告诉几个节点，并且多等一会儿。',
      soFar: '到目前为止：每个节点每秒 {bytes}，{alarms}。',
    },
  },
  lossy: {
    en: {
      title: 'A bad line',
      goal: 'Lose 20% of all messages for 100 rounds, without a single false alarm. T_fail may be at most 5 seconds.',
      hint: 'Open the scenario at the top. What if each node told more than one other in a round?',
    },
    zh: {
      title: '糟糕的线路',
      goal: '连续 100 轮丢失 20% 的消息，却没有节点被怀疑。T_fail 最多 5 秒。',
      hint: '打开上方的场景设置。如果每个节点告诉不止一个呢？',
    },
  },
}
