/** Importing a real cluster's logs, their summary, and saving an incident, in Chinese. */

import type { Format } from '../../../../locales/format.ts'
import type { enLogs } from '../en/logs.ts'

const MAX_NAMED_FILES = 3

export const zhLogs = ({ number, longDuration, list }: Format): ReturnType<typeof enLogs> => ({
  heading: '回放集群日志',
  about: '拖入事故期间的日志，查看谁怀疑了谁。',
  lead: '查看谁怀疑了谁，以及每次故障持续了多久。',
  privacy: '日志不会离开你的浏览器。',
  choose: '选择文件…',
  chooseHelp: '也可以拖放到此处：每台主机一个文件，纯文本或 gzip 均可。',
  paste: '或粘贴日志，并在每台主机的日志上方写明主机名',
  read: '回放这些日志',
  systems:
    '支持 Serf、Consul、Nomad、Loki、Mimir、Alertmanager、Docker Swarm 等使用 memberlist 的系统，Redis 与 Valkey 集群，Cassandra 与 ScyllaDB，Akka 与 Pekko。',
  reading: (files) => `正在读取 ${number(files)} 个文件…`,
  cancel: '取消',
  unreadable: '无法读取日志。请选择文件而不是文件夹；如果日志仍在写入，请先复制一份。',
  summary: '导入摘要',
  title: (system, fewest, members, hosts) =>
    `${system}：${number(hosts)} 台主机的日志中出现 ${fewest < members ? `${number(fewest)} 至 ` : ''}${number(members)} 个成员`,
  lines: (used, ignored) => `使用 ${number(used)} 行，忽略 ${number(ignored)} 行`,
  events: (events) => `${number(events)} 个事件`,
  unused: (files, level) =>
    `${files.length > MAX_NAMED_FILES ? `${number(files.length)} 个文件` : `${list(files)} `}中没有成员变更记录。${level ? `所需的日志级别为 ${level}。` : ''}`,
  untimed: (lines) => `${number(lines)} 行成员变更记录缺少时间，已忽略。`,
  clockStep: (file, line, backMs, addedMs) =>
    addedMs > 0
      ? `${file} 第 ${number(line)} 行的时钟回拨了 ${longDuration(backMs)}，当晚正是夏令时结束之时。此后的时间都加了 ${longDuration(addedMs)}。`
      : `${file} 第 ${number(line)} 行的时间倒退了 ${longDuration(backMs)}。可能是时钟回拨，也可能是各行顺序有误，所以该行附近的中断记录可能不准确。`,
  whichPool: '这些日志涉及多个 Gossip 池。要查看哪一个？',
  whichDateOrder: '日志无法表明日期中年、月、日的顺序。当前采用：',
  whichZone: (hosts) => `部分日志行需要知道 ${hosts} 的时区才能引用。其时区为：`,
  dateOrders: {
    'day-first': '日在前（12/03 为 3 月 12 日）',
    'month-first': '月在前（12/03 为 12 月 3 日）',
    'year-first': '年在前（25/03/12 为 2025 年 3 月 12 日）',
  },
  checkTimes: '请确认日志中的时间',
  dateOrder: '日期顺序',
  zoneOf: (name) => `${name} 的时区`,
  firstYear: '日志开始的年份',
  clocksAgree: '时钟无误，保持原样',
  checkOffsets: '这是应用下列偏移量之后仍然存在的差异。请检查它们的正负号和单位，以及其他主机。',
  enterOffsets: '请为时钟不准的主机输入偏移量。例如，时钟快 2 秒就输入 -2 s。',
  unanswered: '请选择…',
  proceed: '继续',
  whoWrote: (file) => `${file} 是哪台主机的日志？`,
  unmatched: (hosts) =>
    `${hosts.length > MAX_NAMED_FILES ? `${number(hosts.length)} 台主机` : `${list(hosts)} `}可能就是其他成员中的某些，只是名称不同，因而被重复画出。`,
  inferred: (hosts) => `已根据名称、地址或时间推断出 ${number(hosts)} 台主机对应的成员。`,
  match: '指定主机与成员的对应关系',
  whichMember: (label) => `${label} 是哪个成员？`,
  otherHost: '其他主机或未知',
  shift: (host, ms) => `将 ${host} 的时间加 ${longDuration(ms)}`,
  shiftBack: (host, ms) => `将 ${host} 的时间减 ${longDuration(ms)}`,
  hosts: '主机与时钟',
  host: '主机',
  hostEvents: '事件',
  offset: '时钟偏移（毫秒）',
  offsetOf: (host) => `${host} 的时钟偏移`,
  offsetHelp: '偏移量（如 1.5 s 或 -2 h）会加到该主机的时间上。',
  assumed: {
    date: '没有日期的时间按 1 月 1 日处理。',
    year: '没有年份的时间沿用其他行的年份，都没有则按 2000 年处理。',
    zone: '没有时区的时间按 UTC 处理。',
    fraction: '部分时间只精确到秒，同一秒内的先后顺序无法确定。',
  },
  unzoned: '所有时间都没有时区，因此假定各主机的时区相同。',
  add: '添加更多日志…',
  outages: {
    heading: '中断',
    count: (fewest, outages) =>
      outages > 0
        ? `${fewest < outages ? `${number(fewest)} 至 ` : ''}${number(outages)} 次中断`
        : '没有中断',
    summarised: '已按成员汇总，最长的在前。展开一行可查看其中的每次中断。',
    member: '成员',
    began: '开始时间',
    lasted: '持续时长',
    details: (worst, reporters, ended) => `${worst}${reporters && `，据 ${reporters}`} · ${ended}`,
    showMore: (hidden) => `显示更多（还有 ${number(hidden)} 次中断未列出）`,
    showFewer: '收起',
  },
  findings: '分析结果',
  evidence: (events) => `证据：${number(events)} 个事件`,
  showMore: (hidden) => `显示更多（还有 ${number(hidden)} 项）`,
  simulate: '模拟此情形',
  simulated: '这是对假设的模拟，不是你的日志。',
  standsFor: (title, node, member) => `${title}（${node} 代表 ${member}）`,
  share: {
    heading: '分享此事故记录',
    help: '链接无法容纳日志。请将事故记录保存为文件；他人将文件拖放到本页面即可看到相同的回放。',
    anonymize: '替换名称和地址，并去掉日志原文',
    anonymousHelp: '成员将改名为 node-1、node-2 等。系统名称和时间保持不变。',
    fullHelp: '文件将包含真实名称和所有用到的日志行。',
    save: '保存事故记录',
    tooManyLines: '包含日志原文时，事故记录超出文件的长度限制。请去掉原文，或导入更短的时间段。',
    tooManyEvents: '事件过多，无法保存为文件。请导入更短的时间段。',
  },
})
