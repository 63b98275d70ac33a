/** Names of protocols, message kinds, parameter choices and stamps, in Chinese. Loaded with the opening page. */

import type { enStamps } from '../en/protocol-names.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const zhProtocolNames: ByName<string> = {
  timestamps: '时间戳协议',
  rumour: '谣言传播',
  heartbeats: '心跳计数',
  phi: 'φ 累积故障检测',
  redis: 'Redis Cluster',
  'all-to-all': '全员互发心跳',
  ring: '环形心跳',
  central: '集中式监控',
  swim: 'SWIM',
  'anti-entropy': '反熵',
  'push-sum': 'push-sum',
  'peer-sampling': '节点采样',
  own: '我的协议',
}

export const zhMessageKinds: ByName<string> = {
  push: '成员列表（push）',
  request: '请求',
  reply: '应答',
  rumour: '谣言',
  news: '反馈：新消息',
  known: '反馈：已知',
  beat: '心跳',
  meet: 'MEET',
  fail: '客观下线 (FAIL)',
  hello: '加入消息',
  gone: '失效通知',
  back: '存活通知',
  farewell: '离开通知',
  echo: '回声',
  'echo-reply': '回声应答',
  'beat-request': '心跳请求',
  'beat-reply': '心跳应答',
  'reply-ack': '对应答的确认',
  removal: '移除通知',
  ping: 'ping',
  'ping-req': '间接探测请求（ping-req）',
  ack: 'ack',
  nack: 'nack',
  gossip: 'Gossip',
  'push-pull': '完整成员列表（push-pull）',
  'push-pull-reply': 'push-pull 应答',
  vote: '名称表决',
  entries: '条目',
  digest: '摘要',
  share: '份额',
  offer: '提议',
}

export const zhChoices: ByName<ByName<string>> = {
  transport: {
    both: '全部消息',
    datagrams: 'UDP 消息',
    streams: 'TCP 消息',
  },
  spread: {
    gossip: 'Gossip',
    broadcast: '广播',
    relay: '转发',
  },
  exchange: {
    push: 'push',
    pull: 'pull',
    'push-pull': 'push-pull',
    digest: '摘要',
  },
  topology: {
    full: '全连接',
    ring: '环形',
    line: '线形',
    grid: '网格',
    'grid-random': '网格 + 随机连接',
    subnets: '两个子网',
  },
  policy: { blind: '盲选', healer: '自愈', swapper: '交换' },
  overlay: { ring: '环形格', star: '星形', random: '随机' },
  interest: {
    counter: '按计数停止',
    coin: '按概率停止',
  },
  form: {
    pekko: 'Pekko',
    cassandra: 'Cassandra',
    chitchat: 'chitchat',
  },
  carrier: {
    gossip: '通过 Gossip',
    direct: '直接发送',
  },
  redisVersion: { v8: '8 版', 'v7.0': '7.0 版' },
  dialect: {
    paper: 'SWIM 论文',
    memberlist: 'memberlist',
    serf: 'Serf',
  },
  targets: {
    random: '随机目标',
    'round-robin': '轮询',
  },
}

export const zhStamps = ({ number, seconds }: Format): ReturnType<typeof enStamps> => ({
  timestamp: { name: '时间戳', of: (ms) => `时间戳 ${seconds(ms)}` },
  heartbeat: { name: '心跳', of: (count) => `心跳 ${number(count)}` },
  incarnation: { name: 'incarnation 编号', of: (count) => `incarnation 编号 ${number(count)}` },
  rumour: { name: '谣言', of: (count) => `谣言 ${number(count)}` },
  age: { name: '年龄', of: (age) => `年龄 ${number(age)}` },
})
