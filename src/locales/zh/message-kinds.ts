/** The names of message kinds and stamps, in Chinese. Loaded with the opening page. */

import type { enStamps } from '../en/message-kinds.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const zhMessageKinds: ByName<string> = {
  push: '成员列表（推送）',
  request: '请求',
  reply: '应答',
  rumour: '谣言',
  news: '反馈：首次收到',
  known: '反馈：已知',
  beat: '心跳',
  meet: 'MEET',
  fail: '客观下线 (FAIL)',
  hello: '加入消息',
  gone: '失效通知',
  back: '存活通知',
  farewell: '离开通知',
  echo: 'echo',
  'echo-reply': 'echo 应答',
  'beat-request': '心跳请求',
  'beat-reply': '心跳应答',
  'reply-ack': '应答确认',
  removal: '移除通知',
  ping: 'ping',
  'ping-req': '间接探测请求（ping-req）',
  ack: 'ack',
  nack: 'nack',
  gossip: 'Gossip',
  'push-pull': '完整成员列表（推拉）',
  'push-pull-reply': '推拉应答',
  vote: '名称表决',
  entries: '条目',
  digest: '摘要',
  share: '份额',
  offer: '视图片段',
}

export const zhShortKinds: ByName<string> = {
  push: '推送',
  fail: 'FAIL',
  'ping-req': 'ping-req',
  'push-pull': '推拉',
}

export const zhStamps = ({ number, seconds }: Format): ReturnType<typeof enStamps> => ({
  timestamp: { name: '时间戳', of: (ms) => `时间戳 ${seconds(ms)}` },
  heartbeat: { name: '心跳', of: (count) => `心跳 ${number(count)}` },
  incarnation: { name: 'incarnation 编号', of: (count) => `incarnation 编号 ${number(count)}` },
  rumour: { name: '谣言', of: (count) => `谣言 ${number(count)}` },
  number: { name: '数值', of: (value) => `数值 ${number(value)}` },
  age: { name: '年龄', of: (age) => `年龄 ${number(age)}` },
})
