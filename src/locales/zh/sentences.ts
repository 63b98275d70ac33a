/** What a node's card says about the focus member, in Chinese. */
import type { enSentences } from '../en/sentences.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSentences = ({ number, countdown }: Format): ReturnType<typeof enSentences> => ({
  claims: {
    unknown: (name) => [`没有 ${name} 的条目`, `${name} 未知`],
    live: (name) => [`认为 ${name} 存活`, `“${name} 存活”`],
    suspect: (name) => [`怀疑 ${name}`],
    stale: (name) => [`认为 ${name} 已过期`, `“${name} 过期”`],
    dead: (name) => [`认为 ${name} 已失效`, `“${name} 失效”`],
    removed: (name) => [`已移除 ${name}`],
  },
  undetected: (name) => `仍认为 ${name} 存活`,
  mistaken: '有误',
  wronglySuspects: (name) => [`错误地怀疑 ${name}`, `怀疑 ${name}`],
  presumesDead: (name) => [`推定 ${name} 已失效`, `“${name} 失效”`],
  running: (name) => [`${name} 正在运行`, `${name} 在运行`],

  holds: (kind, value) => [withSpaces`记录的${kind}为 ${value}`, `${kind} ${value}`],
  givesUp: (leftMs) => [`${countdown(leftMs)}后放弃它`, `剩 ${countdown(leftMs)}`],
  suspectsIn: (leftMs) => [`${countdown(leftMs)}后怀疑它`, `剩 ${countdown(leftMs)}`],
  phi: (value, threshold) => [
    `怀疑度 φ ${value}，阈值 ${threshold}`,
    `怀疑度 φ ${value}/${threshold}`,
    `φ ${value}/${threshold}`,
  ],
  phiRises: (value, leftMs) => `φ ${value}，${countdown(leftMs)}后到阈值`,
  phiDue: (value, threshold) => [`φ ${value}，即将放弃它`, `φ ${value} ≥ ${threshold}`, '待检查'],
  untilPingFails: ['除非 ping 失败', '暂无异常'],
  untilTold: ['除非收到故障通知', '暂无通知'],
  trustsMonitor: ['以监控节点为准', '暂无通知'],
  reports: (reports, majority) => {
    const count = `${number(reports)}/${number(majority)}`
    return [`主观下线：${count} 份报告`, `报告 ${count}`]
  },

  presumedDead: ['推定已失效', '推定失效'],
  hasLeft: (member) => [`${nodeName(member)} 已离开集群`, '已离开'],
  noAnswer: (member) => [`${nodeName(member)} 不再应答`, '无应答'],
  noHeartbeat: ['它的心跳已停止', '无心跳'],
  majority: ['客观下线：多数确认', '客观下线'],

  wrong: {
    running: ['误报：它仍在运行', '误报'],
    paused: ['误报：它只是暂停', '误报'],
    cutOff: ['误报：只是被隔离', '误报'],
    back: ['有误：它已恢复', '有误'],
    lateUpdate: ['误报：更新来迟了', '误报'],
    failedPing: ['误报：ping 曾失败', '误报'],
    clocks: ['误报：时钟不一致', '误报'],
  },

  wrongAbout(members) {
    const [count, names] = [number(members.length), members.map(nodeName).join('、')]
    if (members.length > 2) return [`对 ${count} 个成员\n判断有误`, `${count} 个判断有误`, `${count} 处有误`]
    return [`对 ${names}\n判断有误`, `对 ${names} 有误`, `${count} 处有误`]
  },
})
