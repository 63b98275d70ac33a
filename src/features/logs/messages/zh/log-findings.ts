/** What was found in a cluster's logs, and why logs are refused, in Chinese. */

import { type Format, roughDuration } from '../../../../locales/format.ts'
import type { enLogFindings, Found, Period } from '../en/log-findings.ts'

const MAX_NAMES = 4

const FAULTS: Readonly<Record<string, string>> = {
  crash: '宕机',
  restart: '重启',
  shutdown: '离开',
  pause: '暂停',
}

const WORST = { suspect: '可疑', dead: '失效', left: '已离开' }

const ENDINGS = {
  refuted: '已反驳',
  'came-back': '已恢复',
  restarted: '已重启',
  left: '已离开',
  removed: '已移除',
  unknown: '未记录结果',
}

type Messages = ReturnType<typeof enLogFindings>

const sentences = (all: readonly (string | false | undefined)[]): string => all.filter(Boolean).join('')

export const zhLogFindings = (format: Format): Messages => {
  const { number, roughly, longDuration } = format
  const span = (ms: number): string => roughDuration(longDuration, ms)

  function logged({ count, from, to }: Period, who?: string): string {
    const by = who ? `由 ${who} ` : ''
    return from === to ? `${by}记录于 ${from}。` : `${from} 至 ${to} ${by}共记录 ${number(count)} 次。`
  }

  function longestOutage({ longest, outageCount }: Found): string {
    if (longest === undefined) return ''
    const { member, began, lasted, worst, ended } = longest
    return `${outageCount > 1 ? '最长的中断' : '中断'}：${member}，始于 ${began}，${worst}。时长：${lasted}。结果：${ended}。`
  }

  const member = (found: Found) =>
    [`${found.who} 中断 ${number(found.outageCount)} 次`, longestOutage(found)] as const
  const blocked = ({ warnings, otherCount }: Found): string =>
    `${logged(warnings)}请确认 Gossip 端口对两种协议都开放。${otherCount < 2 ? '这些日志无法说明问题在哪一端。' : ''}`

  return {
    logFindings: {
      kinds: {
        split: ({ at, who, others }) => [
          `集群在 ${at} 分裂成几组`,
          `一组有 ${who}，另一组有 ${others}。两组都怀疑对方的成员，或已判定其失效。`,
        ],
        paused: ({ who, durationMs, warnings }) => [
          `${who} 报告自己曾暂停${durationMs ? ` ${roughly(durationMs)}` : ''}`,
          `${logged(warnings)}暂停过的成员可能会怀疑正常成员。`,
        ],
        conflict({ who, outvotedAt, isNewcomer, causes, warnings }) {
          if (outvotedAt)
            return [
              `两个进程都使用名称 ${who}`,
              `${isNewcomer ? '只有新加入的进程' : '其中一个进程'}在 ${outvotedAt} 输掉投票后退出，另一个保留该名称。请为每个 agent 设置不同的节点名。`,
            ]
          return [
            `${who} 的名称或地址有冲突`,
            sentences([
              logged(warnings),
              causes.includes('wrong-address') &&
                '这些 ping 来自回环地址，所以通告的地址可能有误，例如 127.0.0.1 或 ::1。',
            ]),
          ]
        },
        'udp-blocked': (found) => [`${found.who} 与 ${found.others} 之间 TCP 正常，UDP 不通`, blocked(found)],
        'tcp-blocked': (found) => [`${found.who} 与 ${found.others} 之间的 TCP 连接失败`, blocked(found)],
        'cannot-send': ({ who, warnings }) => [`${who} 未能发送数据包`, logged(warnings)],
        rejected: ({ who, warnings }) => [`${who} 拒绝了数据包或成员`, logged(warnings)],
        overloaded: ({ who, warnings }) => [`${who} 来不及处理消息`, logged(warnings)],
        'accuses-many': ({ who, others, isConfirmed }) => [
          `${who} 怀疑多个成员`,
          `当时没有其他日志怀疑 ${others}。${isConfirmed ? `其他主机反而怀疑 ${who}` : '其他主机的日志涵盖了这段时间'}，所以请先检查 ${who}。`,
        ],
        'lost-together': (found) => [`${found.who} 在 ${found.at} 同时失联`, longestOutage(found)],
        'accused-by-many': member,
        flapping: member,
        accused: member,
        'cluster-down': ({ who, warnings }) => [`${who} 报告集群不可用`, logged(warnings)],
        planned: (found) => [`${found.who} 按计划离开`, longestOutage(found)],
      },
      observations: {
        'probe-failed': (seen) => [
          `发往 ${seen.whom} 的 ${seen.usesUdp ? 'UDP ' : ''}ping 失败`,
          logged(seen, seen.who),
        ],
        'tcp-only': (seen) => [`${seen.whom} 通过 TCP 可达，UDP 不通`, logged(seen, seen.who)],
        'tcp-failed': (seen) => [
          'TCP 连接失败',
          sentences([logged(seen, seen.who), seen.whom && `这些行提到了 ${seen.whom}。`]),
        ],
        'send-failed': (seen) => [`${seen.who} 未能发送数据包`, logged(seen)],
        'late-reply': (seen) => [`${seen.whom} 的心跳迟到`, logged(seen, seen.who)],
        promoted: (seen) => [`${seen.who} 在故障转移中接任主节点`, logged(seen)],
        demoted: (seen) => [`${seen.who} 改为复制另一个主节点`, logged(seen)],
        'cluster-down'({ who, from, lastOk, notOk, durationMs, isSeveral }) {
          const reported = `${who} 在 ${from} 报告集群不可用`
          if (durationMs === undefined) return [reported, '日志中没有何时恢复的记录。']
          const length = `${isSeveral ? '最长' : ''}持续 ${span(durationMs)}`
          return notOk
            ? [reported, `日志中没有 ${notOk} 何时恢复的记录。其余情况${length}，到 ${lastOk} 为止。`]
            : [`${who} 报告集群不可用，${length}`, `集群状态在 ${from} 变为 fail，在 ${lastOk} 恢复为 ok。`]
        },
      },
      fault: (cause, who) => `${who} ${FAULTS[cause]}`,
      capitalize: (text) => text,
      table: {
        member(name, members, outages) {
          if (members > 1) return `${number(members)} 个成员`
          return outages > 1 ? `${name} ×${number(outages)}` : name
        },
        outages: (count) => `${number(count)} 次中断`,
        notAllKnown: '并非全部已知',
        before: (time) => `${time} 之前`,
        lasted({ startMs, beganEarlier, lastMs, durationMs, removedMs, ending, worst, isOngoing }) {
          if (durationMs !== undefined && !beganEarlier) return span(durationMs)
          if (durationMs !== undefined) return durationMs < 1000 ? '未知' : `≥\u00a0${span(durationMs)}`
          if (isOngoing) return '直到日志结束'
          if (removedMs !== undefined) return '未见恢复'
          if (ending === 'left' || ending === 'removed') return '–'
          return worst === 'dead' && lastMs > startMs ? `≥\u00a0${span(lastMs - startMs)}` : '未知'
        },
        worst: (worst, isPlanned) =>
          isPlanned && worst !== 'left' ? `${WORST[worst]}（计划内）` : WORST[worst],
        ending({ ending, restarts, hasRefuted }, removedAt) {
          if (ending === 'came-back' && hasRefuted) return `${ENDINGS.refuted}，${ENDINGS[ending]}`
          if (ending === 'restarted') return restarts > 1 ? `已重启 ${number(restarts)} 次` : ENDINGS[ending]
          return removedAt
            ? `${removedAt} ${ending === 'left' ? '被标记为已离开' : ENDINGS[ending]}`
            : ENDINGS[ending]
        },
        inTurn: (first, second) => `${first}，随后${second}`,
        endings: (counts) =>
          counts
            .map(([ending, count]) => (counts.length > 1 ? `${number(count)} 次` : '') + ENDINGS[ending])
            .join('，'),
      },
      quotes: {
        around: '这段时间前后的其他日志行',
        untimed: '没有可用时间的其他日志行',
        anywhere: '部分其他日志行',
        similar: (count) => (count > 0 ? `（另有 ${number(count)} 行类似）` : ''),
      },
      dated: (month, day, time) => `${month}月${day}日 ${time}`,
      writerOf: (file, isMerged) => (isMerged ? `${file} 中的某台主机` : `生成 ${file} 的主机`),
      advice: (lost, needed) =>
        sentences([
          `未能识别${lost ? `联系不上 ${lost} ` : '集群不可用'}的原因。`,
          needed
            ? `请添加 ${needed} 在这段时间的完整日志。`
            : '请查看其他成员在这段时间的日志，以及主机的系统日志。',
        ]),
      skipped: (files) =>
        `${files.slice(0, MAX_NAMES).join('、')} ${files.length > MAX_NAMES ? `等 ${number(files.length)} 个文件` : ''}中没有日志行，已跳过。`,
      merged: (file) =>
        `${file} 似乎混有多台主机的日志，所以它不是单台主机的日志。请在每台主机的日志上方写明主机名。`,
      names: (names) =>
        names.length > MAX_NAMES + 1
          ? `${names.slice(0, MAX_NAMES).join('、')} 等 ${number(names.length)} 个成员`
          : names.join('、'),
      inversion: (effect, cause, earlyMs) =>
        `${effect} 对一次怀疑作出反应的时间，比 ${cause} 记录这次怀疑早 ${longDuration(earlyMs)}。${effect} 的时钟可能至少慢了这么多，也可能缺少更早的日志。`,
      doubts: {
        dates: (place) => `${place} 的日期有歧义：日志无法表明其中年、月、日的顺序。`,
        zoneName: (place, name, fitting) =>
          `${place} 的时区 ${name} 有歧义或无法识别。${fitting ? `从其他日志看，它可能是 ${fitting}。` : ''}`,
        zone: (place, fitting) =>
          `${place} 的时间所在时区不明，${fitting ? `按 UTC 处理会与其他日志矛盾。从其他日志看，它可能是 ${fitting}。` : '其他日志也无法表明它是 UTC。'}`,
        zoneGap: (place, aheadMs) =>
          `${place} 的时间似乎比其他日志${aheadMs > 0 ? '快' : '慢'} ${longDuration(Math.abs(aheadMs))}。所有时间都没有时区，因此从日志只能看出这个差值。`,
        year: (place) => `${place} 的时间没有年份。有一次中断从 2 月持续到此时，在闰年会多出一天。`,
        clock: (place, host, accuser, gapMs) =>
          `在 ${place}，${host} 对一次怀疑作出了反应，比 ${accuser} 记录这次怀疑早 ${longDuration(gapMs)}。可能是两者的时钟至少相差这么多，也可能是两次不同的中断。`,
        unanswered: (place, behind, ahead, gapMs) =>
          `${place} 的怀疑既没有被反驳，也没有被确认，但该成员在相隔 ${longDuration(gapMs)} 处反驳了一次怀疑。可能是 ${behind} 和 ${ahead} 的时钟大约相差这么多，也可能是两次不同的中断。`,
        return: (place, behind, ahead, gapMs) =>
          `在 ${place}，有成员既没有反驳也没有重启就恢复了，但它在相隔 ${longDuration(gapMs)} 处反驳了一次怀疑。可能是 ${behind} 和 ${ahead} 的时钟大约相差这么多，也可能是两次不同的中断。`,
        'late-start': (place, peer, member, gapMs) =>
          `在 ${place}，${member} 的启动比 ${peer} 记录它加入晚 ${longDuration(gapMs)}。可能是两者的时钟大约相差这么多，也可能是 ${member} 重启过。`,
        unshared: (place, behind, ahead, gapMs) =>
          `在 ${place}，${ahead} 记录了一次中断，比 ${behind} 记录的同一成员的中断晚 ${longDuration(gapMs)}，而且没有其他中断表明两者的时钟一致。可能是两者的时钟大约相差这么多，也可能是两次不同的中断。`,
        skew: (place, clocks) =>
          `各主机记录同一变化的时间不同（如 ${place}），中断的次数或时长可能取决于哪个时钟准确。与其他主机相比，${clocks
            .slice(0, MAX_NAMES + 1)
            .map(
              ({ name, aheadMs }) =>
                `${name} 约${aheadMs > 0 ? '快' : '慢'} ${longDuration(Math.abs(aheadMs))}`,
            )
            .join('，')}${clocks.length > MAX_NAMES + 1 ? '，等等' : ''}。`,
        untimed: (place) =>
          `${place} 记录了一次中断的开始或结束，但没有可识别的时间。请补上时间，或删除该行。`,
        unordered: (place) =>
          `${place} 中成员恢复的时间，早于上文记录的失效时间。如果文件包含多台主机的日志，请在每台主机的日志上方写明主机名。如果是时钟回拨，请分别导入回拨前后的日志。`,
      },
      errors: {
        'too-large': (maximum) => `日志解压后超过 ${number(maximum / 1e6)} MB。请只保留故障前后的部分。`,
        'too-many-members': (maximum) =>
          `日志中的成员超过 ${number(maximum)} 个。请只保留需要的成员或时间段。`,
        'too-many-events': (maximum) =>
          `日志中的成员事件超过 ${number(maximum)} 条。请只保留故障前后的部分。`,
        'line-too-long': (file, maximum) =>
          `${file} 中有一行超过 ${number(maximum)} 个字符。日志应当每行一条记录。`,
        'garbled-name': (file, line) =>
          `${file} 第 ${line} 行的成员名不是 UTF-8 编码。请用编辑器打开文件，另存为 UTF-8。`,
        'cut-line': (file, line) =>
          `${file} 第 ${line} 行似乎被分页器或过窄的窗口截断了，与成员有关的消息可能不完整。请重新保存完整的日志，例如使用 journalctl --no-pager。`,
        'wrapped-line': (file, line) =>
          `${file} 第 ${line} 行起的记录似乎被换行断成了两段。请把日志直接保存为文件，不要从终端复制；或者把断开的行接起来。如果下一行是备注，请在它前面加一个空行。`,
        'mail-source': (file, line) =>
          `${file} 第 ${line} 行来自经过编码的邮件源码。请复制邮件显示出来的正文，并把每个附件另存为文件。`,
        'unread-date': (file, line) =>
          `无法识别 ${file} 第 ${line} 行的日期。请以 2026-03-04 这样的日期格式保存日志，例如使用 journalctl -o short-iso。`,
        'binary-match': (file, line) =>
          `${file} 第 ${line} 行表明 grep 略去了某个含二进制数据的文件中的匹配行，而崩溃可能在日志中留下这类数据。请加上 -a 重新运行 grep。如果该文件不是日志，请删除此行。`,
        'nested-records': (file, line, filter) =>
          `${file} 第 ${line} 行的 JSON 含有多条记录。请让每条记录各占一行，例如使用 jq -c '${filter}'。`,
        'not-text': (file) => `${file} 不是文本。二进制的 journal 请先用 journalctl 导出。`,
        archive: (file) => `${file} 是压缩包，请用解压后的文件替换它。只能读取纯文本或 gzip 格式的日志。`,
        'damaged-gzip': (file) => `${file} 是损坏或不完整的 gzip 文件。可以先用 gunzip 解出完好的部分。`,
        'no-times': (lines) =>
          `有 ${number(lines)} 行与成员状态有关，但都没有时间。请连同时间戳一起提供，并删除时间戳与消息之间的空行。`,
        'no-events': (system, level) =>
          `这些像是 ${system} 的日志，但未识别出与成员状态有关的行。如果当时已设置 ${level}，可能只是成员状态没有变化。`,
        unknownSystem:
          '未识别出与成员状态有关的行。Alertmanager 需要 debug 级别，Redis 和 Valkey 需要 notice 级别，Serf、Consul、Nomad、Loki、Mimir、Docker Swarm、Cassandra、ScyllaDB、Akka 和 Pekko 需要 info 级别。',
      },
    },
  }
}
