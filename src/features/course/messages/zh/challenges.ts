/** Goals, hints and feedback of the challenges, in Chinese. */

import type { ByName, ChallengeText } from '../../../../locales/types.ts'
import type { enChallengeCard } from '../en/challenges.ts'

export const zhChallengeCard: typeof enChallengeCard = {
  actions: '操作',
  howToAct: '先执行操作，再点击“播放”。',
  usedUp: '只能执行一个操作。请点击“播放”，或重新开始。',
  howToRetry: '重新开始后，可以换个值再试。',
  howToTune: '先拖动滑块，再点击“播放”。',
  howToRetune: '拖动滑块，可以换个值再试。',
  offers: {
    kill: '终止',
    freeze: '暂停',
    isolate: '隔离',
    partition: '分区',
    cut: '切断链路',
    slow: '降速',
    delayIncoming: '延迟接收',
    delayOutgoing: '延迟发送',
    offset: '拨动时钟',
    drift: '时钟漂移',
  },
  notes: {
    offset: '负数表示拨慢。',
    drift: '负数表示走得慢。',
    slow: '降速至 1/10 时，节点每 10 个 tick 才运行一次。每轮有 10 个 tick。',
  },
  sliders: { roundMs: '每轮时长', fanout: '扇出' },
  bytes: '每个节点每秒发送的字节数',
  ofBudget: (spent, limit) => `${spent}，上限 ${limit}`,
  price: '代价',
}

const RULES = {
  protocol: '协议已被更换。本挑战只针对开始时的协议。',
  nodes: '集群已不是 {count} 个节点。',
  seed: '随机种子已被修改。为免靠运气取胜，它是固定的。',
  settings: '设置已被修改。本挑战的设置是固定的。',
  actions: '你使用了不止一个故障。',
  premature: '你操作时，节点还没有全部互相发现；{observer} 仍不知道 {node}。',
}

const SINGLED_OUT = {
  waiting: '11 份列表中还有 {count} 份认为 {node} 存活。',
  others: '{observer} 认为 {node} 已失效，受影响的节点不止一个。',
  returned: '有节点一度认为 {node} 已失效，但随后又得到了它的消息。11 份列表中有 {count} 份认为它存活。',
  believed: '超时早已过去，11 份列表中仍有 {count} 份认为 {node} 存活。',
}

const ONLY_CLOCKS = '你干扰了进程或网络。'

const PARTITION = {
  forbidden: '你使用了网络分区以外的故障。',
  split: '网络处于分区状态。',
}

const NEAREST_MISS =
  '最接近误报的一次：{observer} 记录的 {node} 时间戳已是 {age}前的，但没有超过 {timeout}的超时。'

const TUNING = {
  alarm: '出现误报：{node} 仍在运行，但 {observer} 没能及时收到它的新时间戳。',
  unlisted: '{observer} 没有把 {node} 列为存活。',
  waiting: '目前还没有误报。',
}

export const zhChallenges: ByName<ChallengeText> = {
  liar: {
    goal: 'n0 监控其他所有节点，各节点都采纳它的判定。请让它们认为 n5 已失效，且只有 n5 失效。所有节点都必须保持运行。',
    hint: '监控节点看不到 n5 是否在运行。它对 n5 的了解全部来自什么？',
    solution: 'n5 的心跳走 n5 与 n0 之间的链路，切断它即可。',
    why: {
      silence: 'n0 有 {silence}没收到 n5 的新心跳，于是判定它失效。',
      lost: 'n5 一直在发送，但心跳丢失了。',
      late: 'n5 仍在运行，但心跳被延迟了。',
      unsent: 'n5 仍在运行，但太慢，没能及时发出心跳。',
      ignored: '心跳送到了，但计数都不比 n0 已有的大。',
      trusted: '监控节点无法把这种情况与宕机区分开，而其他节点都采纳它的判定。',
    },
    misses: { ...RULES, ...SINGLED_OUT, forbidden: '你终止、暂停或替换了节点。' },
  },
  buried: {
    goal: '只用一个操作，让其他所有节点把一个运行中的节点标记为过期。超时为 5 秒。不能干扰进程或网络。',
    hint: '其他节点在等它发来更新的时间戳。它的时间戳从哪里来？',
    solution: '把一个节点的时钟拨慢，幅度要超过超时：输入 −6 秒。',
    why: {
      still: '时间戳不会倒退，所以在时钟追上之前，{node} 的时间戳一直停滞。',
      lagging: '{node} 的时钟走得慢，时间戳越来越落后。',
      expired: '按其他节点的时钟，它们接受的最新一个也已是 5 秒多以前的，于是 {node} 与宕机节点无法区分。',
    },
    misses: {
      ...RULES,
      ...SINGLED_OUT,
      forbidden: ONLY_CLOCKS,
      ahead: '{node} 的时钟偏快，它的时间戳在其他节点看来反而更新。',
    },
  },
  last: {
    goal: 'n0 开始传播一条谣言，每个节点只告诉环上的两个邻居。请让 n7 最后一个收到。如果不干预，n7 会在 21 轮后收到。',
    hint: '在环上，到每个节点都有两条路。其他节点需要 n7 转发吗？',
    solution: '暂停或隔离 n7，直到其他节点都已收到。从头算起，30 轮就够了。',
    why: {
      around: '没有 n7，Gossip 也能沿环的两个方向传遍其他节点。',
      queued: '暂停期间，{sender} 的消息一直在 n7 的队列里。n7 恢复后才读到它，距发出已有 {wait}。',
      delayed: 'n7 是从 {sender} 得知的，这条消息发出 {wait}后才被读到。',
      repeated: '各节点不断重发谣言，{sender} 的一条消息终于送达 n7。',
      first: '发给 n7 的消息没有丢失，只是 {sender} 告诉它时，其他节点都已收到。',
    },
    misses: {
      ...RULES,
      tied: 'n7 与最后一个其他节点同时收到了谣言。',
      early: 'n7 收到谣言时，还有 {count} 个节点没有收到。',
      waiting: '其他节点中还有 {count} 个没有收到。',
      stopped: '{node} 没有在运行，既收不到谣言，也无法转发。',
      unheard: '其他节点都已收到谣言，n7 还没有。',
      heard: 'n7 最后一个收到了谣言。本轮尚未结束。',
      over: '各节点已不再重发谣言，而 n7 始终没有收到。',
    },
  },
  quarrel: {
    goal: '让两个节点对第三个节点的判断持续 50 轮不一致：一个认为它存活，另一个则不然。超时为 5 秒。不能干扰进程或网络。',
    hint: '两个节点持有同一个时间戳，也可能作出不同的判断。它们各自拿它与什么比较？',
    solution: '把一个节点的时钟拨快 5 秒以上，让所有时间戳在它看来都已过期。',
    why: {
      verdicts:
        '{observer} 认为 {node} 已失效，{believer} 却认为它存活。这里没有投票：每个节点用自己的时钟检查自己的列表。',
      skewed: '{observer} 的时钟比 {believer} 快 {skew}，每个时间戳在它看来也就旧这么多。',
      shunned: '其他节点都认为 {observer} 已失效，不再向它发送 Gossip。',
      unshared: '{believer} 有 {node} 的新时间戳，{observer} 却没有。',
      rows: '请在矩阵的 {node} 列比较两者的判断。',
    },
    misses: {
      ...RULES,
      forbidden: ONLY_CLOCKS,
      waiting: '判断不一致已持续 {count} 轮，需要 50 轮。',
      brief: '最长的一次不一致只持续了 {rounds}。',
      agreed: '没有两个节点对第三个节点判断不一致。',
    },
  },
  undead: {
    goal: '成员沉默 12 秒后，这些节点将它标记为过期，不再发送这一行，再过 12 秒将它移除。即便如此，请让某个节点先移除一个宕机的成员，之后又把它列为存活。',
    hint: '墓碑只在被移除之前起作用。旧的列表能在哪里停留得更久？',
    solution: '终止一个节点，随即把另一个暂停 30 轮。它恢复后就会读到积压的列表。',
    why: {
      queued: '{observer} 从暂停中恢复，读到了 {sender} 在 {wait}前发出的列表。',
      delayed: '{observer} 读到了 {sender} 在 {wait}前发出的列表。',
      kept: '每个节点各自为 {node} 计时。{sender} 的计时落后于 {observer}，所以它的列表里仍有 {node} 这一行。',
      own: '{node} 在宕机前一刻发出了最后一份列表。',
      forgotten:
        '这时 {observer} 已移除 {node} 的墓碑，于是把列表中的这一行当成了新成员。墓碑必须比这一行的所有副本留得更久。',
    },
    misses: {
      ...RULES,
      alive: '没有节点宕机。暂停或无法连通的节点不算。',
      deserted: '剩下的节点不足两个。',
      waiting: '还有 {count} 个运行中的节点尚未移除 {node}。',
      gone: '运行中的节点都已移除宕机的成员，且都没有重新列出它。',
    },
  },
  parted: {
    goal: '制造一次网络分区，使网络恢复连通一分钟后，两侧仍未发现彼此。',
    hint: '只要有消息到达另一侧，两侧就会合并。节点何时不再联系哪些成员？',
    solution:
      '让分区持续到两侧互相判定失效，且没有残留的 Gossip 可发。20 轮往往就够了；60 轮后，两侧已互相移除。',
    why: {
      removed: '网络恢复连通时，两侧已互相移除。节点不会联系已移除的成员。',
      dead: '两侧互相判定了失效。节点不探测失效的成员，只会向它们发送残留的 Gossip。',
      silent: '网络恢复连通后，没有消息到达另一侧，所以谁也没有发现。',
    },
    misses: {
      ...RULES,
      ...PARTITION,
      ready: '网络处于分区状态，两侧已互相移除。',
      waiting: '网络已恢复连通，两侧仍然分开。',
      merged: '分区结束后，{observer} 认为另一侧的 {node} 存活。',
    },
  },
  reunion: {
    goal: '这些节点会在 30 秒内不断尝试联系失效的成员。请制造网络分区，直到两侧都判定对方全部失效。网络恢复连通后，所有节点须在一分钟内重新发现彼此。',
    hint: '成员先被判定失效，之后才被移除。处于哪种状态时，节点仍会联系它？',
    solution: '判定另一侧失效约需 10 轮，再过 30 轮就会将其移除。让分区持续 20 轮即可。',
    why: {
      reconnected: '与 Serf 一样，节点会尝试重连它还记得的失效成员。最先到达另一侧的消息，就是这样一次重连。',
      gossiped: '最先到达另一侧的消息，是残留的 Gossip：刚被判定失效的成员仍会收到它。',
      refuted: '成员得知自己被判定失效后，像 {node} 那样用更大的 incarnation 编号反驳，两侧随即合并。',
    },
    misses: {
      ...RULES,
      ...PARTITION,
      ready: '网络处于分区状态，两侧都已判定对方失效。',
      early: '网络恢复连通时，{observer} 还没有判定 {node} 失效。',
      removed: '两侧已互相移除，不会再尝试重连。',
      waiting: '网络已恢复连通，但两侧尚未合并。',
      late: '网络恢复连通一分钟后，{observer} 仍未把 {node} 列为存活。',
    },
  },
  lifeguard: {
    goal: '只用一个延迟消息的操作，在 30 秒内使 5 个运行中的节点被判定为失效。随后会启用 Lifeguard 再运行一遍，那时被判定为失效的须少于 5 个。',
    hint: '被怀疑的一方未必慢。如果一个节点收到的 ack 总是迟到，它会得出什么结论？',
    solution: '让发往某个节点的消息延迟 5 到 15 轮，这比怀疑超时更长。',
    withstood: '被判定为失效的成员：不启用 Lifeguard 时有 5 个；启用后，即使再过一分钟也是 {count} 个。',
    tooMuch: '启用 Lifeguard 后，最多晚一分钟，同样有 5 个成员被判定为失效。',
    why: {
      unrefuted:
        'ack 迟到，运行中的成员就会被怀疑。{observer} 怀疑 {node} 后，没能及时收到反驳，于是判定它失效。',
      accuser: '5 次判定中有 {count} 次出自 {observer}。',
      longer: '启用 Lifeguard 后，没有其他节点确认的怀疑会持续六倍的时间，反驳就有更多时间送达。',
      later: '图中还画出了达成目标之后的情况。',
    },
    price: { detection: '启用 Lifeguard 后，如果没有其他节点确认，真正的宕机也要更久才被判定。' },
    misses: {
      ...RULES,
      forbidden: '你的操作不属于延迟消息。',
      waiting: '目前有 {count} 个节点被判定为失效，需要 5 个。',
      few: '30 秒内有 {count} 个节点被判定为失效，需要 5 个。',
    },
  },
  thrifty: {
    goal: '网络丢失 10% 的消息，n5 在第 40 轮宕机。其他节点须在 12 秒内都检测到，且直到一分钟后都没有误报。每个节点每秒最多发送 1,500 字节。',
    hint: '每条消息都带着整份列表，而超时可以用掉将近 12 秒。节点究竟需要多久发送一次？',
    solution: '把每轮时长设为 0.4 秒，扇出设为 1，超时设为 11 秒。',
    why: {
      rarely: '列表很大，所以字节数取决于发送频率：这里每个节点每秒发送 {messages} 条消息。',
      oldest: NEAREST_MISS,
    },
    price: { detection: '宕机 {detection}后，所有节点才都检测到。' },
    misses: {
      ...RULES,
      ...TUNING,
      setup: '丢包或 n5 的宕机被改动，或添加了其他操作。本挑战只能修改设置。',
      slow: 'n5 宕机 12 秒后，仍有节点没有检测到。',
      bytes: '每个节点每秒发送 {bytes}，上限是 1,500 字节。',
    },
  },
  lossy: {
    goal: '请找到一组设置，使集群在网络丢失 20% 消息的情况下，连续 25 秒不出现误报。超时最多 5 秒。',
    hint: '只有新时间戳的所有传播路径都失败，才会误报。怎样给它更多路径或更多时间？',
    solution: '把扇出增大到 2，或把超时延长到 5 秒。两者各有代价。',
    why: {
      longer: '超时更长，新时间戳就有更多时间送达。',
      more: '消息更多，新时间戳就有更多路径绕过丢包。',
      oldest: NEAREST_MISS,
    },
    price: {
      longer: '真正的宕机最多要 {timeout}才能检测到（原为 2.5 秒）。',
      more: '每个节点每秒发送 {messages} 条消息（原为 4 条）。',
    },
    misses: {
      ...RULES,
      ...TUNING,
      forbidden: '你使用了丢包以外的故障。',
      timeout: '超时超过了 5 秒。',
      loss: '本次运行不满足“所有链路连续 25 秒丢失 20% 的消息”。',
      waiting: '丢包开始以来还没有误报。',
    },
  },
}
