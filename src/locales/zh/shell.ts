/** Header, playback controls, dialog titles and times, in Chinese. Loaded with the opening page. */

import type { enShell, enTime } from '../en/shell.ts'
import { type Format, roundsToZero } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhShell = ({ number, roughly, seconds }: Format): ReturnType<typeof enShell> => ({
  title: 'Gossip Playground',
  skip: '跳到集群',
  skipToContent: '跳到正文',
  pages: { playground: '演练场', lessons: '课程', experiments: '实验' },
  nodes: (count) => `${number(count)} 个节点`,
  beliefs: {
    live: '存活',
    stale: '过期',
    removed: '已移除',
    suspect: '可疑',
    dead: '失效',
    unknown: '未知',
    self: '自身',
  },
  ends: { killed: '被终止', crashed: '崩溃', left: '离开', quit: '退出' },
  truth: {
    up: (sinceMs) => (sinceMs === 0 ? '始终在运行' : `从 ${roughly(sinceMs)}起运行`),
    ended: (how, agoMs) => (roundsToZero(agoMs) ? `刚刚${how}` : `${roughly(agoMs)}前${how}`),
    absent: '尚未加入',
    frozen: (forMs) => (roundsToZero(forMs) ? '刚刚暂停' : `已暂停 ${roughly(forMs)}`),
  },
  header: {
    summary: (count, protocol, gossipMode) =>
      `${number(count)} 个节点 · ${[protocol, ...gossipMode].join('，')}`,
    seed: (seed) => `随机种子 ${seed}`,
    change: '更改设置',
    pages: '页面',
    share: '分享',
    shareTitle: '复制本次运行的链接',
    language: '语言',
    theme: '主题',
    themes: { system: '跟随系统', light: '浅色', dark: '深色', projector: '投影' },
    present: '演示模式',
    logs: '回放集群日志…',
    help: '帮助与快捷键',
    menu: '语言、主题与帮助',
    addNode: '添加节点',
    startOver: '恢复默认',
    startOverTitle: '回到默认协议和五个正常节点，并重新显示引导。此操作可以撤销。',
    sizes: '节点数',
    sizesLabel: '集群规模',
  },
  transport: {
    label: '播放控制',
    reset: '回到起点',
    resetTitle: '回到第 0 轮，保留故障和设置（R）',
    back: '后退一轮',
    backTitle: '后退一轮（←）',
    play: '播放',
    pause: '暂停',
    playTitle: '播放或暂停（空格）',
    step: '下一轮',
    stepTitle: '前进一轮（→）',
    nextMessage: '下一步',
    nextMessageTitle: '前进到下一条消息或下一次超时（]）',
    backMessage: '后退一步',
    backMessageTitle: '后退一步（[）',
    kill: (node) => `终止 ${nodeName(node)}`,
    restart: (node) => `重启 ${nodeName(node)}`,
    follow: '跟踪',
    speed: '速度',
    speedOf: (rounds) => `${rounds === 0.25 ? '¼' : rounds === 0.5 ? '½' : number(rounds)} 轮/秒`,
    fastest: '全速',
    reached: (rounds) => `实际 ${number(rounds)} 轮/秒`,
    reachedTitle: (rounds) => `速度：此浏览器运行该集群约可达 ${number(rounds)} 轮/秒`,
    round: (round) => `第 ${number(round)} 轮`,
    time: (ms) => seconds(ms),
    replaying: (round, until) => `正在计算 ${number(round)}/${number(until)}`,
    onTheWay: (round) => `正在跳到第 ${number(round)} 轮…`,
    position: '运行进度',
    playing: { forward: '正在播放。', backward: '正在倒放。' },
    positionOf: (round, ms) => `第 ${number(round)} 轮，${seconds(ms)}`,
    starting: (count) => `正在启动 ${number(count)} 个节点…`,
    ended: (node, how) => `${nodeName(node)} ${how}`,
    endedMany: (count, how) => `${number(count)} 个节点${how}`,
    froze: (node) => `${nodeName(node)} 暂停`,
    resumed: (node) => `${nodeName(node)} 恢复运行`,
    restarted: (node) => `${nodeName(node)} 重启`,
    firstNoticed: (node, observer) => `${nodeName(observer)} 判定 ${nodeName(node)} 失效`,
    allNoticed: (node, belief) => {
      if (belief === 'suspect') return `全体怀疑 ${nodeName(node)}`
      if (belief === null) return `无节点认为 ${nodeName(node)} 存活`
      return `全体判定 ${nodeName(node)} 失效`
    },
    suspected: {
      one: (node) => `${nodeName(node)} 被怀疑`,
      many: (count) => `${number(count)} 个节点被怀疑`,
      some: '节点被怀疑',
    },
    presumedDead: {
      one: (node) => `${nodeName(node)} 被判定失效`,
      many: (count) => `${number(count)} 个节点被判定失效`,
      some: '节点被判定失效',
    },
    byFirst: (what, count) => `${what}（首批 ${number(count)} 个节点）`,
    agreed: (ms) => `${roughly(ms)}时已收敛`,
    ways: '更多操作',
    recording: '更多操作；正在录制视频',
    computing: '正在计算…',
  },
  graph: {
    label: '集群拓扑图',
    tools: '排列与缩放',
    zoomIn: '放大（I）',
    zoomOut: '显示整个集群',
    node: (name, truth, opinions) =>
      opinions.length === 0 ? `${name}，${truth}` : `${name}，${truth}；其他节点中 ${opinions.join('，')}`,
    opinions: {
      live: (count) => `${number(count)} 个认为它存活`,
      stale: (count) => `${number(count)} 个将它标记为过期`,
      removed: (count) => `${number(count)} 个已将它移除`,
      suspect: (count) => `${number(count)} 个怀疑它`,
      dead: (count) => `${number(count)} 个判定它失效`,
      unknown: (count) => `${number(count)} 个不知道它`,
    },
    signs: {
      ahead: (ms) => (ms < 0 ? `−${roughly(-ms)}` : `+${roughly(ms)}`),
      every: (ticks) => `${number(ticks)}×`,
      late: (ms) => `晚 ${roughly(ms)}`,
      clock: (ahead) => `时钟偏差 ${ahead}`,
      slow: (every) => `变慢 ${every}`,
      cutOff: (count) => `与 ${number(count)} 个节点不通`,
    },
  },
  breaking: {
    anything: '制造故障',
    anythingTitle: '节点、链路、消息和整个集群的全部故障（X）',
  },
  dialogs: {
    settings: '设置',
    share: '分享本次运行',
    help: '帮助',
    close: '关闭',
  },
  panel: { label: '详情', larger: '显示更多详情', smaller: '显示更少详情' },
  news: {
    failed: '集群未在运行。请检查网络连接，关闭其他运行集群的标签页后重试，当前运行会保留。',
  },
  dismiss: '关闭',
  later: {
    loading: '正在加载…',
    failed: '这部分页面加载失败。',
    again: '重试',
    threw: (error) => `页面的一部分启动失败（${error}）。当前运行会保留。`,
    notDownloaded: {
      feature: '页面的一部分下载失败。请检查网络连接，当前运行会保留。',
      language: '所选语言下载失败。请检查网络连接，当前运行会保留。',
      cluster: '运行节点所需的代码下载失败。请检查网络连接，当前运行会保留。',
    },
  },
})

export const zhTime = ({ number, exactSeconds }: Format): ReturnType<typeof enTime> => ({
  moment: (round, roundMs) => `第 ${number(round)} 轮（${exactSeconds(round * roundMs)}）`,
  range: (from, until, roundMs) =>
    `第 ${number(from)}–${number(until)} 轮（${number((from * roundMs) / 1000)}–${exactSeconds(until * roundMs)}）`,
  duration: (rounds, roundMs) => `${number(rounds)} 轮（${exactSeconds(rounds * roundMs)}）`,
  axisLabel: (round, roundMs) =>
    round === 0 ? '第 0 轮' : `${number(round)} (${exactSeconds(round * roundMs)})`,
  axisTitle: (title, roundMs) => `${title}（1 轮 = ${exactSeconds(roundMs)}）`,
  rounds: '轮',
})
