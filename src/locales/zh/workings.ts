/** The line under a run's name in a race, in Chinese. */
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { enWorkings } from '../en/workings.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

const calls =
  (what: string) =>
  ({ exchange, fanout = 1, spread, topology = 'full' }: Params): string => {
    const peers = `${spread === 'broadcast' ? '所有' : ` ${fanout} 个`}${topology === 'full' ? '节点' : '邻居'}`
    const relay = spread === 'relay' ? '，有更新就转发给所有成员' : ''
    if (exchange === 'pull') return `每轮向${peers}索取${what}${relay}`
    if (exchange === 'digest') return `每轮与${peers}比对版本`
    return `每轮${exchange === 'push-pull' ? `与${peers}交换` : `向${peers}发送`}${what}${relay}`
  }

const DROPPED: ByName<string> = { blind: '随机条目', healer: '最旧的条目', swapper: '刚发出的条目' }

export const zhWorkings = ({ number }: Format): ReturnType<typeof enWorkings> => ({
  sends: {
    timestamps: calls('列表'),
    heartbeats: calls('列表'),
    phi: (params) => (params.carrier === 'gossip' ? calls('列表')(params) : '直接交换心跳'),
    swim: () => '每轮 ping 1 个节点',
    redis: () => '互相 ping',
    'all-to-all': () => '向所有节点发送心跳',
    ring: () => '沿环发送心跳',
    central: () => '向监控节点报告',
    rumour: calls('谣言'),
    'anti-entropy': calls('数据'),
    'peer-sampling': calls('视图'),
  },
  waits: {
    swim: (timeout, { suspicion }) => (suspicion ? `先怀疑 ${timeout}再判定失效` : '一次探测失败即判定失效'),
    phi: (threshold) => `φ 超过 ${threshold} 即判定失效`,
    redis: (timeout) => `${timeout}无应答即怀疑，由多数节点判定`,
  },
  silence: (timeout) => `${timeout}没有消息即判定失效`,
  loss: (percent) => (percent === 0 ? '消息全部送达' : `${number(percent)}% 的消息丢失`),
  furtherLoss: (percent) => `${number(percent)}% 的丢包，再叠加运行中加入的丢包`,
  policy: (policy) => `视图满时丢弃${DROPPED[policy]}`,
  seed: '设置相同，随机选择不同',
  original: '每轮随机发给 1 个节点；有更新就转发给所有成员',
  script: '运行自定义代码',
  relays: '有更新就转发给所有成员',
  joined: (sends, waits) => `${sends}；${waits}`,
})
