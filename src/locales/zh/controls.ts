/** The controls beside the picture and the two figures that they trade off, in Chinese. */
import type { enControls } from '../en/controls.ts'
import { MAX_SHORT_LIST } from '../few-names.ts'
import { withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

const otherCrashes = (nodes: readonly number[]): string =>
  nodes.length < MAX_SHORT_LIST ? nodes.map(nodeName).join('、') : `另外 ${nodes.length} 个宕机节点`

export const zhControls: typeof enControls = {
  label: '主要设置',
  protocol: '协议',
  lab: '自己编写…',
  edited: (protocol) => `已修改：${protocol}`,
  sliders: {
    tFailMs: '超时',
    suspicionMult: '怀疑超时',
    indirectChecks: '间接探测',
    threshold: 'φ 阈值',
    nodeTimeoutMs: '节点超时',
    k: '停传阈值',
    viewSize: '视图大小',
    pause: '暂停',
    tombstoneMs: '墓碑保留',
    loss: '丢包率',
  },
  scopes: { wholeRun: '全程生效', fromNow: '从现在起生效' },
  handle: (slider: string): string => `${slider}线`,
  dragIt: '拖动后用新的值重新运行',
  all: '全部设置',
  rerunning: '正在重新运行',
  baseline: (label, value) => `已从头重新运行。调整前：${label} ${value}。`,
  earlierFaults: {
    notice: '新集群：没有故障和丢包。',
    repeat: '重现先前的故障',
    except: (faults) => `这个新集群无法重现：${faults}。`,
  },
  figures: {
    about: { run: '本次运行概况', network: '网络概况', member: (node) => `${nodeName(node)} 概况` },
    detected: (node) => `全体检测到 ${nodeName(node)} 故障的耗时`,
    detecting: (node) => `已检测到 ${nodeName(node)} 故障的节点`,
    detectionSoFar: '检测进度',
    beforeRestart: '重启之前',
    untilAll: (node) => `从宕机到全体判定 ${nodeName(node)} 失效`,
    presume: (node) => `判定 ${nodeName(node)} 失效`,
    presumed: (node) => `曾判定 ${nodeName(node)} 失效`,
    others: {
      same: (nodes) => withSpaces`${otherCrashes(nodes)}也是如此`,
      each: (values) => values.map(([node, value]) => `${nodeName(node)}：${value}`).join(' · '),
      progress: (nodes, detected) => `${otherCrashes(nodes)}：${detected} 个已被全体检测到`,
      longest: (nodes, time) => `${otherCrashes(nodes)}：最长 ${time}`,
      notTimed: (nodes) => `未计时：${otherCrashes(nodes)}`,
    },
    showLast: '查看最后一次检测',
    showOne: '查看一例',
    note: (node, note) => `${nodeName(node)} 的故障检测：${note}。`,
    notes: {
      already: '宕机前已被判定失效',
      fromCrash: '从宕机算起，不含暂停',
      nearlyStale: '宕机之前，各节点对它的计时就快到期了',
      partlyStale: '宕机之前，各节点对它的计时已到期或即将到期',
      nearlyTimedOut: '宕机之前，它就快超时了',
      suspected: '宕机时它已被怀疑',
      partlyGivenUp: '宕机时已有节点判定它失效',
      restarted: '它重启时，尚无节点判定它失效',
      restartedMidway: '它重启时，尚未被全体判定失效',
      nobody: '没有运行中的节点',
      unknown: '没有运行中的节点知道它',
    },
    standing: '当前误报',
    standingAbout: (node) => `当前对 ${nodeName(node)} 的误报`,
    falsePositives: '累计误报',
    falsePositivesMeaning: () => '全集群中未宕机成员被判定失效的次数',
    notAVerdict: '怀疑还不是结论，因此不计入误报。',
    falsePositivesTitle: '未宕机成员被判定失效的次数',
    suspicions: (count) => `运行中的节点被怀疑的次数：${count}`,
    notYet: '尚未完成',
    allAfter: (time) => `${time}后全体检测到`,
    before: (value) => `调整前：${value}`,
  },
}
