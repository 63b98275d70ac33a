/** The member lists on the graph and its legend, in Chinese. */
import type { enGraph } from '../en/graph.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhGraph = ({ number }: Format): ReturnType<typeof enGraph> => {
  return {
    lists: {
      label: '成员列表',
      of: (node) => `${nodeName(node)} 的成员列表`,
      message: (from, to) => `${from} 发给 ${to} 的消息`,
      stamps: {
        timestamp: '时间戳',
        heartbeat: '心跳计数',
        incarnation: 'incarnation',
        rumour: '谣言',
        age: '年龄',
        number: '数值',
      },
      timeLeft: '剩余时间',
      localTime: '本地时间',
      phi: 'φ',
      left: (time) => `剩 ${time}`,
      checkDue: '待检查',
      monitor: '监控节点',
      outOf: (reports, majority) => `${number(reports)}/${number(majority)}`,
      timed: (state, timer) => `${state} · ${timer}`,
      state: '状态',
      timer: '计时器',
      reports: '下线报告数',
      pfail: '主观下线',
      fail: '客观下线',
      watched: '受监视',
      sent: '已发送',
      phases: ['未收到', '传播中', '已停止'],
      phaseMeanings: ['未收到谣言（“易感”）', '正在传播谣言（“已感染”）', '知道谣言，但已停止传播'],
      misses: (misses) => `连续 ${number(misses)} 次无效联系`,
      more: (count) => `另有 ${number(count)} 个`,
    },
    merge: {
      sender: (node) => `${nodeName(node)} 发送的`,
      at: (node) => `${nodeName(node)} 处`,
      sentAgo: (time) => `发送于 ${time}前`,
      message: '消息',
      receiver: (node) => `${nodeName(node)} 合并后`,
      held: (node) => `${nodeName(node)} 原有`,
      kept: '保留',
      opaque: '无法显示',
    },
    legend: {
      label: '图例',
      more: '更多图例',
      ring: '圆环：其他节点的判断',
      timeLeft: '横条：剩余时间',
      changed: '刚刚更新',
      isNew: '接收方的新条目',
      refused: '删除线：不比现有的新，已忽略',
      stream: '双线：TCP',
      dots: {
        informed: '已收到谣言',
        uninformed: '未收到',
      },
      states: {
        frozen: '暂停',
        slow: '变慢',
        clock: '时钟偏差',
        down: '已宕机',
        left: '已离开',
        absent: '尚未加入',
        cut: '链路中断',
        lost: '消息丢失',
      },
    },
  }
}
