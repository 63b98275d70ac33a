/** The fault menu, its forms and the timeline of scheduled faults, in Chinese. */

import type { enFaultMenu } from '../en/fault-menu.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhFaultMenu = ({ number }: Format): ReturnType<typeof enFaultMenu> => {
  return {
    headings: {
      link: (from, to) => `链路 ${nodeName(from)} – ${nodeName(to)}`,
      message: (from, to) => `消息 ${nodeName(from)} → ${nodeName(to)}`,
      cluster: '整个集群',
      scheduled: '预定故障',
    },
    crashNotice(nodes, message) {
      const [first = 0, last = first] = [nodes[0], nodes.at(-1)]
      const who =
        first === last
          ? nodeName(first)
          : `一个 Worker 及其中 ${number(nodes.length)} 个节点（${nodeName(first)} 至 ${nodeName(last)}）`
      return withSpaces`${who}已崩溃（${message}）。其他节点继续运行。`
    },
    inForce: {
      label: '当前故障',
      count: (count) => `${number(count)} 个故障`,
      toCome: (count) => `${number(count)} 个待发生`,
      coming: '即将发生的故障',
      andMore: (count) => `另有 ${number(count)} 个`,
      removeComing: (count) => (count === 1 ? '移除' : '全部移除'),
      restart: '重启',
      resume: '恢复运行',
      split: '分区',
      splitTitle: '把运行中的节点分成互不连通的两半',
      heal: '恢复连通',
      healAll: '恢复所有链路',
      correct: '校准',
      speedUp: '恢复全速',
    },
    lanes: {
      label: '预定故障',
      at: (what, when) => `${what}，${when}`,
      whenOpen: (from) => `从${from}起`,
      keys: '左右键移动一轮；按住 Shift 调整结束时间，按住 Alt 调整开始时间。上下键切换。Delete 删除，Enter 查看详情。',
      repeated: (name, count) => `${name} ×${number(count)}`,
      alike: (name, count) => `${name}：${number(count)} 个节点`,
      many: (count, when) => `${when}有 ${number(count)} 项操作：全部显示`,
      fewer: '收起',
    },
    menu: {
      moreFor: (node) => `对 ${nodeName(node)} 的更多操作`,
      more: (name) => `${name}…`,
      adjust: (name) => `${name}：选项与时间`,
      how: '点击故障立即生效；旁边的按钮可设置选项和轮次。',
      nothing: '当前没有可用操作。',
      back: '返回',
      change: (what) => `改为：${what}`,
      remove: '删除',
      removeThis: (what) => `删除：${what}`,
      scheduledCount: (count) => `预定故障（${number(count)}）`,
      scheduledDoes: '可以修改、移动或删除。',
      nothingScheduled: '没有预定故障。',
    },
    pick: {
      label: '故障对象',
      kinds: { node: '节点', link: '链路', message: '消息', cluster: '集群' },
      node: '节点',
      from: '从',
      to: '到',
      message: '消息',
      noMessage: '当前没有在途消息。要丢弃已送达的消息，请在该步骤按“丢弃此消息”。',
      messageOf: (kind, from, to, left) =>
        `${nodeName(from)} → ${nodeName(to)}：${kind}，${left === null ? '已到达，未处理' : `${left}后到达`}`,
      truths: { up: '运行', frozen: '暂停', down: '宕机' },
    },
    form: {
      when: '轮次',
      now: '现在',
      whenHint: '留空表示现在。之后可在时间轴上调整。',
      newNode: (node) => `${nodeName(node)}（新）`,
      sideA: 'A',
      sideB: 'B',
      firstHalf: '前一半',
      everyOther: '隔一选一',
      invert: '反选',
    },
    storm: {
      name: '故障风暴',
      brief: '由一个随机种子生成的多个故障。',
      does: (duration) => `接下来 ${duration}内随机发生故障。`,
      expect: '风暴结束后，观察集群能否自行恢复。',
      intensity: '强度',
      intensities: { breeze: '弱', gale: '强', hurricane: '极强' },
      start: '启动风暴',
    },
    cutting: {
      label: '划分集群',
      open: '在图上划分',
      draw: '画一条穿过集群的线，或选择 A 侧的节点。',
      nobody: '有一侧没有节点。',
      partition: '分区',
      again: '重画',
      cancel: '取消',
    },
    undo: (what) => `撤销：${what}`,
    redo: (what) => (what === null ? '重做' : `重做：${what}`),
    nothingToUndo: '没有可撤销的操作',
    undoBranch: '撤销：回到之前的运行',
    undoEdit: (what) => `撤销修改：${what}`,
    undoRemoval: (what) => `撤销删除：${what}`,
  }
}
