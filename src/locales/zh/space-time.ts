/** The space–time diagram, in Chinese. */

import type { enSpaceTime } from '../en/space-time.ts'
import type { Format } from '../format.ts'

export const zhSpaceTime = ({ number }: Format): ReturnType<typeof enSpaceTime> => ({
  label: '时空图：每个节点一条泳道，时间向右，箭头表示消息',
  keys: '方向键选择事件，Enter 跳转到该时刻，Esc 取消选择；+ 和 − 缩放，0 跟随光标。',
  starts: (name) => `${name} 启动`,
  startsAgain: (name) => `${name} 重启`,
  wakes: (name) => `${name} 定时器触发`,
  reads: (name, kind, from, time) => `${name} 读取 ${from} 在${time}发出的${kind}`,
  readsUnknown: (name, from) => `${name} 读取 ${from} 的一条消息`,
  learns: (count) => `收到 ${number(count)} 个成员的更新`,
  sends: (kind, to) => `向 ${to} 发出${kind}`,
  more: (count) => `另外 ${number(count)} 个`,
  joined: (parts) => parts.join('；'),
  cone: (past, future) =>
    `可见事件中，${number(past)} 个可能影响了它（●），它可能影响 ${number(future)} 个（○）。`,
  clear: '取消选择',
  goTo: '跳转到该时刻',
  earlier: '更早',
  later: '更晚',
  closer: '放大',
  wider: '缩小',
  withCursor: '跟随光标',
  allLanes: '显示全部泳道',
  allMessages: '全部消息',
  path: (following) => `${following}：紫色是它的传播路径。`,
  asTable: '以表格显示',
  legend: {
    call: '请求',
    reply: '应答',
    old: '浅色：没有更新',
    lost: '丢失',
    up: '启动',
    frozen: '暂停',
    wrong: '误判',
    several: '个变化',
  },
  table: {
    caption: (name, shown, all) =>
      `可见范围内${name === null ? '' : ` ${name} `}的事件${shown < all ? `：共 ${number(all)} 个，显示最后 ${number(shown)} 个` : ''}`,
    time: '时间',
    what: '内容',
  },
})
