/** What is said of SWIM and memberlist. */
import type { ParameterWords, ProtocolWords } from '../../declared-words.ts'
import type { Said, WordTable } from '../../table.ts'

/** What the page says when it opens. */
export const NAMES: WordTable<string> = {
  swim: { en: 'SWIM', zh: 'SWIM' },
}

export const MESSAGE_KINDS: WordTable<string> = {
  ping: { en: 'ping', zh: 'ping' },
  'ping-req': { en: 'ping request (ping-req)', zh: '间接探测请求（ping-req）' },
  ack: { en: 'ack', zh: 'ack' },
  nack: { en: 'nack', zh: 'nack' },
  gossip: { en: 'gossip', zh: 'Gossip' },
  'push-pull': { en: 'full member list (push-pull)', zh: '完整成员列表（push-pull）' },
  'push-pull-reply': { en: 'push-pull reply', zh: 'push-pull 应答' },
  vote: { en: 'vote on a name', zh: '名称表决' },
}

export const CHOICES: Said<WordTable<string>> = {
  dialect: {
    paper: { en: 'SWIM paper', zh: 'SWIM 论文' },
    memberlist: { en: 'memberlist', zh: 'memberlist' },
    serf: { en: 'Serf', zh: 'Serf' },
  },
  targets: {
    random: { en: 'random targets', zh: '随机目标' },
    'round-robin': { en: 'round-robin', zh: '轮询' },
  },
}

/** What is said later, where a protocol is chosen and set. */
export const PROTOCOLS: WordTable<ProtocolWords> = {
  swim: {
    en: {
      sentence:
        'Each round, a node pings one member. If neither a direct nor an indirect ping is answered, the member is suspected. If it does not refute that in time, it is declared dead.',
      source:
        'A. Das, I. Gupta, A. Motivala: SWIM, 2002; hashicorp/memberlist, and hashicorp/serf, which Consul runs too; A. Dadgar, J. Phillips, J. Currey: Lifeguard, 2017.',
      watch:
        'Kill a node: it is suspected first and declared dead later. Then freeze one for a short time: when it resumes, it refutes the suspicion with a new incarnation number.',
      presets: {
        paper: 'SWIM paper',
        'round-robin': 'Round-robin',
        lan: 'memberlist, LAN',
        wan: 'memberlist, WAN',
        local: 'memberlist, local',
        serf: 'Serf and Consul',
        'no-lifeguard': 'memberlist without Lifeguard',
      },
    },
    zh: {
      sentence:
        '每轮，节点 ping 一个成员；直接和间接探测都没有应答时，将其标记为可疑；可疑成员未及时反驳，则判定为失效。',
      source:
        'A. Das、I. Gupta、A. Motivala：SWIM，2002；hashicorp/memberlist 与 hashicorp/serf（Consul 也用它）；A. Dadgar、J. Phillips、J. Currey：Lifeguard，2017。',
      watch:
        '终止一个节点：它先被标记为可疑，之后判定为失效。再短暂冻结一个节点：它恢复后用新的 incarnation 编号反驳怀疑。',
      presets: {
        paper: 'SWIM 论文',
        'round-robin': '轮询',
        lan: 'memberlist 局域网',
        wan: 'memberlist 广域网',
        local: 'memberlist 本机',
        serf: 'Serf 与 Consul',
        'no-lifeguard': 'memberlist 不启用 Lifeguard',
      },
    },
  },
}

export const PARAMETERS: WordTable<ParameterWords> = {
  dialect: {
    en: {
      label: 'Implementation',
      hint: 'The SWIM paper, the memberlist library, or Serf and Consul, which also try to reach failed members again.',
    },
    zh: {
      label: '实现版本',
      hint: 'SWIM 论文、memberlist 库，或 Serf 与 Consul；后者还会尝试重新联系失效成员。',
    },
  },
  probeTimeoutMs: {
    en: {
      label: 'Ping timeout',
      hint: 'If there is no ack by then, other members are asked to ping it (indirect ping).',
    },
    zh: { label: 'ping 超时', hint: '超时未收到 ack，则请其他成员间接探测。' },
  },
  indirectChecks: {
    en: {
      label: 'Indirect pings (k)',
      hint: 'How many members are asked to ping a member that did not answer.',
    },
    zh: { label: '间接探测节点数（k）', hint: '没有应答时，请多少个成员间接探测。' },
  },
  targets: {
    en: {
      label: 'Ping targets',
      hint: 'Random, or round-robin in an order that is shuffled after each pass.',
    },
    zh: { label: '探测目标', hint: '随机选择，或轮询；每轮询一遍后重新打乱顺序。' },
  },
  suspicion: {
    en: {
      label: 'Suspicion',
      hint: 'A member that does not answer is suspected first and can refute that. If off, it is declared dead at once.',
    },
    zh: { label: '怀疑机制', hint: '没有应答的成员先标记为可疑，可以反驳。关闭后立即判定为失效。' },
  },
  suspicionMult: {
    en: {
      label: 'Suspicion multiplier',
      hint: 'Suspicion timeout = multiplier × f × round. f is log₁₀(nodes), at least 1; in the SWIM paper ln(nodes + 1), rounded up.',
    },
    zh: {
      label: '怀疑超时系数',
      hint: '怀疑超时 = 系数 × f × 每轮时长；f 为 log₁₀(节点数)，至少为 1；SWIM 论文中为 ln(节点数 + 1)，向上取整。',
    },
  },
  awareness: {
    en: {
      label: 'Local health (LHA-Probe)',
      hint: 'A node that misses replies assumes that it is slow itself, and waits longer.',
    },
    zh: { label: '本地健康度（LHA-Probe）', hint: '节点收不到应答时，先假定是自己变慢，并延长超时。' },
  },
  awarenessMax: {
    en: {
      label: 'Maximum health score',
      hint: 'Upper limit of the local health score. Higher means less healthy.',
    },
    zh: { label: '健康度分数上限', hint: '分数越高，越不健康。' },
  },
  dynamicSuspicion: {
    en: {
      label: 'Dynamic suspicion timeout (LHA-Suspicion)',
      hint: 'The timeout starts long and shrinks each time another node confirms the suspicion.',
    },
    zh: {
      label: '动态怀疑超时（LHA-Suspicion）',
      hint: '超时起初较长，每有一个节点确认怀疑就缩短。',
    },
  },
  suspicionMaxMult: {
    en: {
      label: 'Maximum suspicion multiplier',
      hint: 'Longest suspicion timeout, as a multiple of the shortest.',
    },
    zh: { label: '最大怀疑超时倍数', hint: '最长怀疑超时是最短的多少倍。' },
  },
  buddy: {
    en: {
      label: 'Buddy system',
      hint: 'A ping tells a suspected member about the suspicion, so that it can refute it at once.',
    },
    zh: { label: '伙伴机制（Buddy）', hint: 'ping 可疑成员时告知它被怀疑，使其能立即反驳。' },
  },
  retransmitMult: {
    en: {
      label: 'Retransmit multiplier (λ)',
      hint: 'Each update is sent λ × log(nodes + 1) times, with the logarithm rounded up.',
    },
    zh: { label: '重传系数（λ）', hint: '每条更新发送 λ × log(节点数 + 1) 次，对数向上取整。' },
  },
  updatesPerMessage: {
    en: { label: 'Updates per message', hint: 'Maximum number. 0: as many as fit in 1400 bytes.' },
    zh: { label: '每条消息的更新数', hint: '最大数量；0 表示以 1400 字节为限。' },
  },
  gossipIntervalMs: {
    en: { label: 'Gossip interval', hint: 'Updates are also sent apart from pings. 0: never.' },
    zh: { label: 'Gossip 间隔', hint: '除 ping 之外单独发送更新；0 表示从不。' },
  },
  gossipNodes: {
    en: { label: 'Gossip nodes', hint: 'How many members receive each gossip.' },
    zh: { label: 'Gossip 节点数', hint: '每次 Gossip 发给多少个成员。' },
  },
  gossipToDeadMs: {
    en: {
      label: 'Gossip to dead members for',
      hint: 'They stay in the list for this long, so that they can refute their death.',
    },
    zh: { label: '向失效成员 Gossip 的时长', hint: '失效成员在列表中保留这么久，以便反驳误判。' },
  },
  pushPullMs: {
    en: {
      label: 'Push-pull interval',
      hint: 'How often a node exchanges its full member list with another. 0: never.',
    },
    zh: { label: 'push-pull 间隔', hint: '与另一个成员交换完整列表的间隔；0 表示从不。' },
  },
  deadReclaimMs: {
    en: {
      label: 'Dead node reclaim time',
      hint: 'After this, a process at another address can take a dead member’s name. 0: never.',
    },
    zh: { label: '失效节点名回收时间', hint: '此后，其他地址上的进程可以使用失效成员的名称；0 表示从不。' },
  },
  tcpPing: {
    en: {
      label: 'TCP fallback ping',
      hint: 'A member that does not answer a UDP ping is also pinged over TCP.',
    },
    zh: { label: 'TCP 备用探测', hint: 'UDP ping 没有应答时，再通过 TCP 探测。' },
  },
  reconnectMs: {
    en: {
      label: 'Reconnect interval',
      hint: 'How often a node tries to reach one failed member again. 0: never.',
    },
    zh: { label: '重连间隔', hint: '每隔多久尝试重新联系一个失效成员；0 表示从不。' },
  },
  reconnectTimeoutMs: {
    en: { label: 'Reconnect timeout', hint: 'After this, a failed member is no longer contacted.' },
    zh: { label: '重连超时', hint: '超过这段时间后不再联系失效成员。' },
  },
  freshAddress: {
    en: {
      label: 'New address after a restart',
      hint: 'A restarted node gets a new address, as containers do.',
    },
    zh: { label: '重启后换地址', hint: '重启的节点使用新地址，与容器相同。' },
  },
  acquainted: {
    en: {
      label: 'Everyone known from the start',
      hint: 'All nodes have each other in their lists when the run begins, and none has to join.',
    },
    zh: { label: '开始时已互相认识', hint: '运行开始时，各节点的成员列表中已有全部节点，无需加入。' },
  },
}
