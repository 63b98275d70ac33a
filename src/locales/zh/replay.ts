/** The replay of a real cluster's logs, in Chinese. */
import type { enReplay } from '../en/replay.ts'
import type { Format } from '../format.ts'

const other = (name: string | null): string => (name === null ? '另一个成员' : ` ${name} `)
/** Names are set off by spaces, except at the end of a sentence. */
const trim = (sentence: string): string => sentence.trimEnd()

export const zhReplay = ({ number }: Format): ReturnType<typeof enReplay> => ({
  events: {
    live: ({ observer, subject }) => `${observer} 认为${observer === subject ? '自己' : other(subject)}存活`,
    suspect: ({ observer, subject }) => trim(`${observer} 怀疑${other(subject)}`),
    dead: ({ observer, subject }) => `${observer} 判定${other(subject)}失效`,
    left: ({ observer, subject }) =>
      observer === subject ? `${observer} 离开集群` : `${observer} 得知${other(subject)}离开`,
    removed: ({ observer, subject }) => trim(`${observer} 移除${other(subject)}`),
    accused: ({ observer, subject, accuser }) =>
      trim(
        accuser === observer
          ? `${observer} 曾指控${other(subject)}`
          : `${observer} 得知${other(accuser)}曾指控${subject === observer ? '自己' : other(subject)}`,
      ),
    'probe-failed': ({ observer, subject }) => `${observer} 未收到${other(subject)}的应答`,
    'late-reply': ({ observer, subject }) => `${observer} 收到${other(subject)}的应答偏迟`,
    'tcp-only': ({ observer, subject }) => `${observer} 与${other(subject)}之间 TCP 可达，UDP 不通`,
    'tcp-failed': ({ observer, subject }) => trim(`${observer} 无法通过 TCP 连接${other(subject)}`),
    'send-failed': ({ observer }) => `${observer} 无法发送数据包`,
    paused: ({ observer, duration }) => `${observer} 曾暂停${duration ? ` ${duration}` : ''}`,
    overloaded: ({ observer }) => `${observer} 过载`,
    conflict: ({ observer, subject }) => `${observer} 发现${subject ? ` ${subject} 的` : ''}名称或地址冲突`,
    rejected: ({ observer, subject }) => `${observer} 拒绝了${subject ? ` ${subject}` : '一个数据包或成员'}`,
    started: ({ observer, subject }) =>
      (subject ?? observer) === observer ? `${observer} 启动` : `${observer} 得知 ${subject} 启动`,
    stopped: ({ observer, subject }) =>
      (subject ?? observer) === observer ? `${observer} 关闭` : `${observer} 得知 ${subject} 已关闭`,
    'cluster-down': ({ observer }) => `${observer} 报告集群不可用`,
    leaving: ({ observer, subject }) =>
      observer === subject ? `${observer} 正在离开` : `${observer} 得知${other(subject)}正在离开`,
    'cluster-up': ({ observer }) => `${observer} 报告集群可用`,
    promoted: ({ observer }) => `${observer} 接任主节点`,
    demoted: ({ observer }) => `${observer} 改为复制另一个主节点`,
  },
  beliefs: {
    live: '存活',
    suspect: '可疑',
    dead: '失效',
    left: '已离开',
    removed: '已移除',
    unknown: '未知',
  },
  states: { paused: '暂停', stopped: '已关闭', unknown: '未知' },
  alreadyDead: ({ observer, subject }) => `${observer} 此前已判定${other(subject)}失效`,
  toldBy: (event, accuser) => `${event}（由 ${accuser} 告知）`,
  heading: (hosts) => `${number(hosts)} 台主机的日志`,
  readOnly: '这是真实集群的日志，无法对已经发生的事注入故障或更改设置。',
  close: '回到我的运行',
  closeTitle: '关闭日志，回到你的运行（Ctrl+Z）',
  closed: '日志会保留到离开本页为止。',
  simulating: (finding) => `正在模拟“${finding}”。`,
  reopen: '回到日志',
  start: '此时还没有任何日志记录。',
  line: (file, line) => `${file}，第 ${line} 行`,
  noLine: '此文件未包含原始日志行。',
  transport: {
    back: '上一个事件',
    backTitle: '上一个事件（←）',
    next: '下一个事件',
    nextTitle: '下一个事件（→）',
    speed: (times) => (times === 1 ? '实际速度' : `${number(times)} 倍速`),
    position: '日志回放进度',
    zone: (unzoned) => (unzoned ? '（日志时间）' : 'UTC'),
    positionOf: (time, event, total) => `${time}，第 ${number(event)} 个事件，共 ${number(total)} 个`,
  },
  panel: {
    label: '侧栏',
    findings: '分析结果',
    events: '事件记录',
  },
  list: {
    member: '成员',
    allMembers: '全部成员',
    kinds: { beliefs: '状态判断', signals: '警告与提示' },
    range: (first, last, total) => `第 ${number(first)}–${number(last)} 个，共 ${number(total)} 个`,
    earlier: '更早',
    later: '更晚',
    none: '日志中没有此类事件。',
  },
  member: {
    deselect: '取消选择成员',
    wroteLog: '已导入它的日志。',
    noLog: '没有它的日志，因此它的判断未知。',
    unnamed: '这份日志未注明来自哪个成员，可能就是其他成员之一。',
    state: (state) => `实际状态：${state}。`,
    others: '其他日志对它的最新判断',
    more: (observers) => `另有 ${number(observers)} 个，见矩阵`,
    describe: (name, state, counts) =>
      `${name}。实际状态：${state}。其他日志的判断：${counts.join('，') || '未知'}。`,
    count: (belief, observers) => `${belief} ${number(observers)} 份`,
  },
  graph: {
    lead: '圆环是其他主机对该成员的最新判断，并非实际状态。',
    bands: (name) => `同一环带中的主机，最近记录的 ${name} 的状态相同。`,
    fewArrows: '指控太多，无法全部画出。选择一个成员可查看与它有关的指控。',
  },
  matrix: {
    lead: (silent) =>
      `每份日志一行，表示它对各成员的最新判断。${silent > 0 ? `${number(silent)} 个成员没有日志，因此没有对应的行。` : ''}`,
    cell: (observer, subject, belief, time) =>
      `${observer} 对 ${subject} 的判断：${belief}${time ? `，记录于 ${time}` : ''}`,
    self: (name) => `${name} 自身`,
  },
  lanes: {
    lead: '各份日志对每个成员最严重的判断。▾：警告或提示。选中一个成员，可查看谁记录了什么。',
    label: '日志中的状态随时间的变化。“事件记录”面板以文字列出相同内容。',
    about: (name) => `各主机关于 ${name} 的日志。每个圆点是一行日志。主机间的消息未画出。`,
    belief: (name, belief) => `${name} ${belief}`,
    noReply: '无应答',
    hearsAccusation: ['得知自己被指控', '被指控'],
    nothingAbout: (name) => `没有关于 ${name} 的记录`,
    silentFor: (time) => [
      `它自己的日志：${time}内没有成员事件。断网的主机通常会怀疑其他成员。`,
      `它自己的日志：${time}内没有成员事件，也没有怀疑过谁`,
      `${time}内未记录事件`,
    ],
    silentToEnd: ['它自己的日志：此后没有成员事件', '此后没有事件'],
    suspicion: (time) => [`首次怀疑 ${time}后被判定失效`, `${time}后失效`],
  },
  legend: {
    gone: '已离开或已移除',
    log: '有日志',
    noLog: '无日志',
    arrow: '指控（不是消息）',
    signal: '警告或提示',
    gap: '无事件时段（已压缩）',
  },
})
