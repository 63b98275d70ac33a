/** What was found in a cluster's logs, and why logs are refused, in Chinese. */
import type { enLogFindings } from '../en/log-findings.ts'
import type { Format } from '../format.ts'

const MAX_NAMES = 4

/** Each completes "它可能". */
const CAUSES: Readonly<Record<string, string>> = {
  crash: '已崩溃或被停止',
  restart: '重启过',
  pause: '曾暂停或变慢',
  'cut-off': '被单向或双向隔离',
  'one-way': '只能发送而无法接收',
  'packet-loss': '一度丢包',
}

type Messages = ReturnType<typeof enLogFindings>
type Found = Parameters<Messages['logFindings']['kinds']['accused']>[0]

const sentences = (all: readonly (string | false | undefined)[]): string => all.filter(Boolean).join('')

const mayHave = (causes: readonly string[]): string =>
  `可能${causes.flatMap((cause) => CAUSES[cause] ?? []).join('，也可能')}。`

function outage(found: Found, roughly: Format['roughly']): string {
  const { others, otherCount, hearsay, allOthers, lostWith, causes, durationMs, isRepeated } = found
  const after = durationMs
    ? `在${isRepeated ? '最后一次中断开始' : '首次被怀疑'} ${roughly(durationMs)} 后`
    : '随后'
  const outcomes = {
    silent: `日志中没有它${isRepeated ? '从最后一次中断中' : ''}恢复的记录。`,
    suspected: '没有日志把它标记为失效。反驳只会出现在它自己的日志里，所以它可能已经恢复。',
    running: '它被怀疑后仍在写日志，可见当时还在运行。',
    refuted: `它${after}反驳了怀疑，也没有日志把它标记为失效。`,
    back: `它${after}恢复。`,
    restarted: '它在那时重启过，但日志中没有正常关闭的记录。',
  }
  return sentences([
    isRepeated && '它恢复后再次被怀疑。',
    outcomes[found.outcome ?? 'silent'],
    found.outcome === 'restarted' ? '它可能崩溃过，也可能是被有意重启的。' : `它${mayHave(causes)}`,
    lostWith && `同一批观察者当时也联系不上 ${lostWith}，所以可能发生了网络分区。`,
    otherCount > 0 && `怀疑它的有 ${others}。`,
    otherCount < 2 && found.isConfirmed && '日志表明其他成员也这样认为。',
    hearsay && `${hearsay} 可能只是从其他成员那里得知它失效。`,
    causes.includes('others') && `问题也可能出在${allOthers ? ` ${others || allOthers} ` : '怀疑者'}一侧。`,
  ])
}

export const zhLogFindings = ({ number, roughly, longDuration }: Format): Messages => ({
  logFindings: {
    kinds: {
      split: ({ who, others }) => [
        '集群分裂成几组',
        `可能发生了网络分区：一侧是 ${who}，另一侧是 ${others}。两侧都认为对方已下线。`,
      ],
      paused: ({ who, durationMs }) => [
        `${who} 报告自己曾暂停${durationMs ? ` ${roughly(durationMs)}` : ''}`,
        '原因可能是垃圾回收、CPU 不足或虚拟机被挂起。它在这前后怀疑的成员可能是健康的。',
      ],
      conflict: ({ who }) => [
        `${who} 的名称或地址有冲突`,
        '可能有两个进程同名，也可能是重启后的进程占用了其他成员仍记着的地址。',
      ],
      'udp-blocked': ({ who, others, otherCount }) => [
        `${who} ${otherCount > 1 ? '的' : `与 ${others} 之间`} TCP 正常，UDP 不通`,
        `防火墙或端口映射可能丢弃了 ${who} 与 ${others} 之间的 UDP 包。请确认 gossip 端口对两种协议都开放。`,
      ],
      'tcp-blocked': ({ who, others, otherCount }) => [
        `${who} ${otherCount > 1 ? '的' : `与 ${others} 之间的`} TCP 连接失败，但没有成员失效`,
        `防火墙可能拦截了 ${who} 与 ${others} 之间的 TCP，而 UDP 探测仍能通过。请确认 gossip 端口对两种协议都开放。`,
      ],
      'cannot-send': ({ who }) => [
        `${who} 无法发送数据包`,
        '问题可能出在它自己的网卡、路由或防火墙，而不在它怀疑的成员。',
      ],
      rejected: ({ who }) => [
        `${who} 拒绝了数据包或成员`,
        '部分成员的加密密钥或集群标签可能不同，也可能有另一个集群在使用这些地址，或者网络损坏了数据包。',
      ],
      overloaded: ({ who }) => [
        `${who} 来不及处理消息`,
        '它可能 CPU 不足，或者突然收到了大量 gossip 消息。回复太迟会使它被怀疑。',
      ],
      'accuses-many': ({ who, others, lostWith, causes, isConfirmed }) => [
        `${who} 怀疑多个成员`,
        sentences([
          `这些日志中没有其他成员怀疑 ${others}${isConfirmed ? `，而有多个成员怀疑 ${who}` : ''}。`,
          `${who} ${mayHave(causes)}`,
          lostWith && `怀疑它的成员当时也联系不上 ${lostWith}，所以可能发生了网络分区。`,
          causes.includes('others') && '问题也可能出在被它怀疑的成员身上。',
        ]),
      ],
      'accused-by-many': (found) => [
        found.otherCount > 1 || found.isConfirmed
          ? `${found.who} 被多个成员怀疑`
          : `多个成员认为 ${found.who} 已下线`,
        outage(found, roughly),
      ],
      accused: (found) => [
        found.hearsay ? `${found.hearsay} 认为 ${found.who} 已下线` : `${found.who} 被怀疑`,
        outage(found, roughly),
      ],
      flapping: ({ who, others, causes, outcome, failures = 0, periodMs }) => [
        periodMs ? `${who} 大约每 ${roughly(periodMs)} 失效一次` : `${who} 反复失效又恢复`,
        `${others} 看到它失效了 ${number(failures)} 次。它${mayHave(causes.filter((cause) => cause !== 'crash'))}${outcome === 'silent' ? '最后一次失效后没有恢复的记录，那一次可能是崩溃。' : ''}问题也可能出在 ${others}。`,
      ],
      'cluster-down': ({ who }) => [
        `${who} 报告集群不可用`,
        `没有日志指出哪个成员失效。${who} 可能与多数主节点隔离，也可能有主节点失效。另一个主节点的日志可以区分这两种情况。`,
      ],
      planned: ({ who }) => [
        `${who} 按计划离开`,
        '日志显示这是主动关闭、退出或移除，当时的下线记录由该操作引起。',
      ],
    },
    sentences,
    logsNeeded: (members, kind) =>
      kind.endsWith('-blocked')
        ? `${members} 或第三个成员的完整日志可以说明问题在哪一端。`
        : `仅凭这些日志无法区分。请查看 ${members} 的完整日志：已停止或暂停的成员不写日志，被隔离的成员则会报告联系不上其他成员。`,
    systemLog: (member) => `仅凭这些日志无法区分暂停和网络故障，${member} 的系统日志或许可以。`,
    mayBeMerged: (files) => `只有当 ${files} 是单台主机的日志时，这一推断才成立。`,
    names: (names) =>
      names.length > MAX_NAMES + 1
        ? `${names.slice(0, MAX_NAMES).join('、')} 等 ${number(names.length)} 个成员`
        : names.join('、'),
    inversion: (effect, cause, earlyMs) =>
      `${effect} 对一次怀疑作出反应的时间，比 ${cause} 记录这次怀疑早 ${longDuration(earlyMs)}。${effect} 的时钟可能至少慢了这么多，也可能缺少更早的日志。`,
    errors: {
      'too-large': (maximum) => `日志解压后超过 ${number(maximum / 1e6)} MB。请只保留故障前后的部分。`,
      'too-many-members': (maximum) => `日志中的成员超过 ${number(maximum)} 个。请只保留需要的成员或时间段。`,
      'too-many-events': (maximum) => `日志中的成员事件超过 ${number(maximum)} 条。请只保留故障前后的部分。`,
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
})
