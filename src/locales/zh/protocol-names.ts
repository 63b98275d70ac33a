/** Names of protocols and parameter choices, in Chinese. */

import type { ByName } from '../types.ts'

export const zhProtocolNames: ByName<string> = {
  timestamps: '时间戳协议',
  original: '原文实现',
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
    push: '推模式',
    pull: '拉模式',
    'push-pull': '推拉模式',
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
