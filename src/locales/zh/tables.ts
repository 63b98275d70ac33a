/** The node tables of anti-entropy and push-sum, in Chinese. */
import type { enTables } from '../en/tables.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhTables = ({ number }: Format): ReturnType<typeof enTables> => ({
  of: (node) => `${nodeName(node)} 的数据表`,
  caption: '全部节点：实际状态与数据表',
  node: (node, truth, rows) =>
    [`${nodeName(node)}，${truth}`, ...rows.map(([name, text]) => `${name}：${text}`)].join('；'),
  received: (from, to, kind, rows) =>
    `${nodeName(to)} 收到 ${nodeName(from)} 的${kind}，${rows.length > 0 ? `更新了：${rows.join('、')}` : '数据表没有变化'}。`,
  empty: (from, to) => `${nodeName(from)} 没有条目可以发给 ${nodeName(to)}。`,
  row: '行',
  faultEnds: (fault) => `${fault}结束`,
  keys: {
    about: '每个键的最新版本已到达多少个节点。选中一个节点，即可在它上面写入或删除键。',
    value: '值',
    version: '版本',
    noEntry: '没有条目',
    writtenBy: (value, node, time) => `${number(value)}（${time}时在 ${nodeName(node)} 写入）`,
    deletedBy: (node, time) => `墓碑（${time}时在 ${nodeName(node)} 删除）`,
    wanted: '索取',
    tombstone: '墓碑：该键已被删除',
    tombstoneOf: (key) => `${key} 的墓碑`,
    holders: (holders, up) => `${number(holders)} / ${number(up)} 个节点`,
    status: (keys) =>
      keys.length === 0
        ? '所有节点都没有条目。'
        : `现存：${keys.map(([entry, holders]) => `${entry}，${holders}`).join('；')}。`,
    settled: '每个键都是最新版本',
    chart: '持有各版本的节点数',
    entry: (key, entry) => `${key}：${entry}`,
    write: (key) => `写入 ${key}`,
    delete: (key) => `删除 ${key}`,
    paused: '暂停的节点不接受写入。',
  },
  shares: {
    about: '下列数字是“和 / 权重”。发送只是转移它们，只有故障才会改变总量。',
    sum: '和',
    weight: '权重',
    estimate: '估计值',
    ownValue: (value) => `初始值 ${number(value)}`,
    atNodes: '节点持有',
    inFlight: '传输中',
    total: '总量',
    atStart: '初始总量',
    added: (from, to, estimate, mean) =>
      `${nodeName(to)} 加上 ${nodeName(from)} 一半的和与权重，估计值变为 ${estimate}。真实平均值是 ${mean}。`,
    noEstimates: '没有节点持有估计值。',
    status: (low, high, mean) =>
      `${low === high ? `所有估计值都是 ${low}` : `估计值介于 ${low} 与 ${high} 之间`}，真实平均值是 ${mean}。`,
    settled: (percent) => `估计值与真实平均值相差不超过 ${percent}`,
    chart: '平均值估计',
    totals: (now, start) => `总和 / 总权重：起初是 ${start}，现在是 ${now}。`,
    weights: '权重分布',
    totalWeight: (now, start) => `算上传输中的消息，总权重起初是 ${start}，现在是 ${now}。`,
    layer: '每层：一个节点的权重',
    allWeights: '所有节点合计',
    range: '估计值范围',
    lowest: '最小值',
    highest: '最大值',
    mean: '真实平均值',
  },
})
