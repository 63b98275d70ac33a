/** What was found in a cluster's logs, and why logs are refused, in Chinese. */
import type { enLogFindings, Found, Story } from '../en/log-findings.ts'
import { type Format, roughDuration } from '../format.ts'

const MAX_NAMES = 4

const CAUSES: Readonly<Record<string, string>> = {
  crash: '崩溃或被终止',
  restart: '重启',
  pause: '暂停',
  'cut-off': '网络中断',
  'one-way': '只能发送而无法接收',
  'packet-loss': '丢包',
  partition: '网络分区',
}

const WORST = { suspect: '被怀疑', dead: '失效', left: '已离开' }

const ENDINGS = {
  refuted: '已反驳',
  'came-back': '已恢复',
  restarted: '已重启',
  left: '已离开',
  removed: '已移除',
  unknown: '结束未见记录',
}

type Messages = ReturnType<typeof enLogFindings>

const sentences = (all: readonly (string | false | undefined)[]): string => all.filter(Boolean).join('')

const possible = (causes: readonly string[], othersFault: string): string =>
  `可能的原因：${causes.map((cause) => CAUSES[cause] ?? othersFault).join('、')}。`

const spanOf = ({ longDuration }: Format, ms: number): string => roughDuration(longDuration, ms)

function kindsOf(format: Format): Messages['logFindings']['kinds'] {
  const { number, roughly } = format
  const span = (ms: number): string => spanOf(format, ms)

  function story(outage: Story, who: string, isBrief = false): string {
    const { ending, durationMs, isOngoing, restarts } = outage
    const worst = outage.isPlanned ? 'left' : outage.worst
    const at = isBrief ? '' : `在 ${outage.at} `
    if (ending === 'refuted' && durationMs === undefined)
      return `${who}${at}反驳了${worst === 'dead' ? '宣告它失效的消息' : '一次怀疑'}。`
    const start = { suspect: '被怀疑', dead: '失联并被判定失效', left: '离开' }[worst]
    const later = durationMs === undefined || isBrief ? '随后' : `${span(durationMs)}后`
    const restart = restarts > 1 ? `重启 ${number(restarts)} 次` : '重启'
    const ends = {
      refuted: `，${later}作出反驳`,
      'came-back': `，${later}恢复`,
      restarted: durationMs === undefined ? `，随后${restart}` : `，${later}经${restart}恢复`,
      left: worst === 'left' ? '' : `，${later}离开`,
      removed: `，${later}被移除`,
      unknown: isOngoing ? '，日志中没有恢复的记录' : '，日志中没有何时结束的记录',
    }
    return `${who}${at}${start}${ends[ending]}。`
  }

  function explains({ count, at, longest }: Found): string | undefined {
    if (longest === undefined) return undefined
    const text = story(longest, `${longest.who} `)
    return count > 1 ? `这涉及 ${at} 起的 ${number(count)} 次中断，最长的一次：${text}` : text
  }

  function logged({ warnings: { count, from, to } }: Found): string {
    return from === to ? `记录于 ${from}。` : `${from} 至 ${to} 共记录 ${number(count)} 次。`
  }

  function memberTitle({ who, count, restarts, starts, longest, periodMs, processes }: Found): string {
    const { at, worst, durationMs, isOngoing } = longest as Story
    if (restarts === count)
      return starts > 1 ? `${who} 重启了 ${number(starts)} 次` : `${who} 在 ${at} 后重启`
    if (processes > 1 && restarts > 0) return `${who} 至少重启了 ${number(starts)} 次`
    const state = worst === 'dead' ? '下线' : '被怀疑'
    if (isOngoing) return `${who} 自 ${at} 起一直${state}`
    if (periodMs) return `${who} 大约每 ${span(periodMs)}失效一次`
    if (count === 1) return `${who} 在 ${at} ${state}${durationMs ? `，持续 ${span(durationMs)}` : ''}`
    if (!durationMs) return `${who} 被指控 ${number(count)} 次`
    return `${who} 中断 ${number(count)} 次，最长的一次始于 ${at}，持续 ${span(durationMs)}`
  }

  function member(found: Found): readonly [string, string] {
    const { others, otherCount, hearsay, lostWith, causes, outcome, ownLog, count, restarts } = found
    const { told, untold, periodMs, processes, demotedAt } = found
    const [main, ...notable] = told as [Story, ...Story[]]
    const more = count - told.length - untold.length
    const rest = untold.map(({ at, durationMs }) => (durationMs ? `${at}（${span(durationMs)}）` : at))
    const text = sentences([
      processes > 1 && `这是同一个 pod 的 ${number(processes)} 个名称，每次重启都会换一个后缀。`,
      story(main, '它', count === 1 && restarts === 0),
      ownLog === 'silent' &&
        (found.isSameProcess
          ? '它的进程号没有变，其间没有任何记录。'
          : '其间它自己的日志里既没有启动记录，也没有联系不上其他成员的记录。'),
      ownLog !== 'silent' && found.isSameProcess && restarts === 0 && '它的进程号没有变。',
      ownLog === 'lost-others' && '其间它自己的日志报告联系不上其他成员，可见当时还在运行。',
      outcome === 'running' && !ownLog && '此后它仍在写日志。',
      demotedAt && `它失去了槽位，在 ${demotedAt} 成为副本。`,
      lostWith && `同一批观察者当时也联系不上 ${lostWith}。`,
      causes[0] === 'restart'
        ? '日志中没有正常关闭的记录，所以它可能崩溃或被终止过。'
        : possible(causes, '怀疑者一侧的故障'),
      ...notable.map((one) => story(one, '它还')),
      rest.length > 0 && `其他中断始于 ${rest.join('、')}${more > 0 ? `，另有 ${number(more)} 次` : ''}。`,
      periodMs !== undefined &&
        (restarts === count || found.longest?.isOngoing) &&
        `大约每 ${span(periodMs)}发生一次。`,
      restarts > 0 && restarts < count && `${number(count)} 次中断里有 ${number(restarts)} 次以重启结束。`,
      otherCount > 0 &&
        `怀疑它的有 ${others}${otherCount < 2 && found.isConfirmed ? '，其他成员也这样认为' : ''}。`,
      hearsay && `${hearsay} 可能只是从其他成员那里得知它失效。`,
    ])
    return [memberTitle(found), text]
  }

  const warning = (found: Found, hypothesis: string): string =>
    sentences([logged(found), hypothesis, explains(found)])
  const blocked = (found: Found, hypothesis: string): string =>
    warning(
      found,
      `${hypothesis}请确认 gossip 端口对两种协议都开放。${found.otherCount < 2 ? '这些日志无法说明问题在哪一端。' : ''}`,
    )

  return {
    split: (found) => [
      `集群在 ${found.at} 分裂成几组`,
      sentences([
        `可能发生了网络分区：一侧是 ${found.who}，另一侧是 ${found.others}。两侧都认为对方已下线。`,
        explains(found),
      ]),
    ],
    paused: (found) => [
      `${found.who} 报告自己曾暂停${found.durationMs ? ` ${roughly(found.durationMs)}` : ''}`,
      warning(found, '原因可能是垃圾回收、CPU 不足或虚拟机被挂起。它在这前后怀疑的成员可能是健康的。'),
    ],
    conflict: (found) => {
      const { who, outvotedAt, isNewcomer, causes } = found
      if (outvotedAt)
        return [
          `两个进程都使用名称 ${who}`,
          sentences([
            `${isNewcomer ? '只有新加入的进程' : '其中一个进程'}在 ${outvotedAt} 输掉投票后退出，另一个保留该名称。请为每个 agent 设置不同的节点名。`,
            explains(found),
          ]),
        ]
      return [
        `${who} 的名称或地址有冲突`,
        warning(
          found,
          sentences([
            causes.includes('wrong-address') &&
              '这些 ping 来自回环地址，说明主机在 ping 自己：通告的地址可能有误，例如 127.0.0.1 或 ::1。此外，',
            '可能有两个进程同名，也可能是重启后的进程占用了其他成员仍记着的地址。',
          ]),
        ),
      ]
    },
    'udp-blocked': (found) => [
      `${found.who} ${found.otherCount > 1 ? '的' : `与 ${found.others} 之间`} TCP 正常，UDP 不通`,
      blocked(found, `防火墙或端口映射可能丢弃了 ${found.who} 与 ${found.others} 之间的 UDP 包。`),
    ],
    'tcp-blocked': (found) => [
      `${found.who} ${found.otherCount > 1 ? '的' : `与 ${found.others} 之间的`} TCP 连接失败，但没有成员失效`,
      blocked(found, `防火墙可能拦截了 ${found.who} 与 ${found.others} 之间的 TCP，而 UDP 探测仍能通过。`),
    ],
    'cannot-send': (found) => [
      `${found.who} 无法发送数据包`,
      warning(found, '问题可能出在它自己的网卡、路由或防火墙，而不在它怀疑的成员。'),
    ],
    rejected: (found) => [
      `${found.who} 拒绝了数据包或成员`,
      warning(
        found,
        '部分成员的加密密钥或集群标签可能不同，也可能有另一个集群在使用这些地址，或者网络损坏了数据包。',
      ),
    ],
    overloaded: (found) => [
      `${found.who} 来不及处理消息`,
      warning(found, '它可能 CPU 不足，或者突然收到了大量 gossip 消息。回复太迟会使它被怀疑。'),
    ],
    'accuses-many': (found) => [
      `${found.who} 怀疑多个成员`,
      sentences([
        `当时没有其他日志怀疑 ${found.others}${found.isConfirmed ? `，而有多个成员怀疑 ${found.who}` : ''}。`,
        found.lostWith && `怀疑它的成员当时也联系不上 ${found.lostWith}。`,
        possible(found.causes, '被它怀疑的成员的故障'),
        explains(found),
      ]),
    ],
    'lost-together': (found) => [
      `${number(found.memberCount)} 个成员在 ${found.at} 同时${found.restarts > 0 ? '重启' : '失联'}`,
      sentences([
        `${found.who} 可能共用主机、机架或链路。`,
        found.restarts === 0 && possible(found.causes, '怀疑者一侧的故障'),
        explains(found),
      ]),
    ],
    'accused-by-many': member,
    flapping: member,
    accused: member,
    'cluster-down': (found) => [
      `${found.who} 报告集群不可用`,
      warning(found, `没有日志指出哪个成员失效。${found.who} 可能与多数主节点隔离，也可能有主节点失效。`),
    ],
    planned: (found) => [
      `${found.who} 按计划离开`,
      found.leavingAt && found.count === 1
        ? `它在 ${found.leavingAt} 时已在离开，当时的下线记录由该操作引起。`
        : sentences(['日志显示这是主动关闭、退出或移除，当时的下线记录由该操作引起。', explains(found)]),
    ],
  }
}

export const zhLogFindings = (format: Format): Messages => {
  const { number, longDuration } = format
  return {
    logFindings: {
      kinds: kindsOf(format),
      sentences,
      capitalize: (text) => text,
      table: {
        member(name, members, outages) {
          if (members > 1) return `${number(members)} 个成员`
          return outages > 1 ? `${name} ×${number(outages)}` : name
        },
        lasted({ startMs, lastMs, durationMs, ending, isOngoing }, isLongest) {
          if (durationMs !== undefined) return `${isLongest ? '≤\u00a0' : ''}${spanOf(format, durationMs)}`
          if (isOngoing) return '直到日志结束'
          if (ending === 'left' || ending === 'removed') return '–'
          return lastMs > startMs ? `≥\u00a0${spanOf(format, lastMs - startMs)}` : '未知'
        },
        worst: (worst, isPlanned) =>
          isPlanned && worst !== 'left' ? `${WORST[worst]}（计划内）` : WORST[worst],
        ended: (counts) =>
          counts
            .map(([ending, count]) => (counts.length > 1 ? `${number(count)} 次` : '') + ENDINGS[ending])
            .join('，'),
      },
      dated: (month, day, time) => `${month}月${day}日 ${time}`,
      writerOf: (file, isMerged) => (isMerged ? `${file} 中的某台主机` : `写下 ${file} 的主机`),
      advice: (needed) =>
        sentences([
          '已停止或暂停的成员不写日志，被隔离的成员会报告联系不上其他成员，重启的成员会记录启动。暂停可以从主机的监控指标看出，如垃圾回收、CPU 不足或内存换页。',
          needed && `添加 ${needed} 的完整日志即可区分这些原因。`,
        ]),
      merged: (file) =>
        `${file} 中出现了多个本机地址或名称，所以它不是单台主机的日志。请在每台主机的日志上方写明主机名。`,
      mayBeMerged: (files) => `只有当 ${files} 是单台主机的日志时，这一推断才成立。`,
      names: (names) =>
        names.length > MAX_NAMES + 1
          ? `${names.slice(0, MAX_NAMES).join('、')} 等 ${number(names.length)} 个成员`
          : names.join('、'),
      inversion: (effect, cause, earlyMs) =>
        `${effect} 对一次怀疑作出反应的时间，比 ${cause} 记录这次怀疑早 ${longDuration(earlyMs)}。${effect} 的时钟可能至少慢了这么多，也可能缺少更早的日志。`,
      errors: {
        'too-large': (maximum) => `日志解压后超过 ${number(maximum / 1e6)} MB。请只保留故障前后的部分。`,
        'too-many-members': (maximum) =>
          `日志中的成员超过 ${number(maximum)} 个。请只保留需要的成员或时间段。`,
        'too-many-events': (maximum) =>
          `日志中的成员事件超过 ${number(maximum)} 条。请只保留故障前后的部分。`,
        'line-too-long': (file, maximum) =>
          `${file} 中有一行超过 ${number(maximum)} 个字符。日志应当每行一条记录。`,
        'not-text': (file) => `${file} 不是文本。二进制的 journal 请先用 journalctl 导出。`,
        archive: (file) => `${file} 是压缩包，请先解压。只能读取纯文本或 gzip 格式的日志。`,
        'damaged-gzip': (file) => `${file} 是损坏或不完整的 gzip 文件。可以先用 gunzip 解出完好的部分。`,
        'no-times': (lines) => `有 ${number(lines)} 行与成员状态有关，但都没有时间。请连同时间戳一起提供。`,
        'no-events': (system, level) =>
          `这些像是 ${system} 的日志，但没有与成员状态有关的行。可能成员状态没有变化，也可能日志级别太高：${system} 需要 ${level}。`,
        unknownSystem:
          '没有与成员状态有关的行。Alertmanager 需要 debug 级别，Redis 和 Valkey 需要 notice 级别，Serf、Consul、Nomad、Loki、Mimir、Docker Swarm、Cassandra、ScyllaDB、Akka 和 Pekko 需要 info 级别。',
      },
    },
  }
}
