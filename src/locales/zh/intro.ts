/** The side panel's account of how each protocol works, in Chinese. */
import type { Params } from '../../sim/core/parameter.ts'
import type { enIntro } from '../en/intro.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const zhIntro = ({ number, duration }: Format): ReturnType<typeof enIntro> => {
  const peers = ({ spread, topology = 'full', fanout = 1 }: Params): string => {
    const peer = topology === 'full' ? '节点' : '邻居'
    if (spread === 'broadcast') return topology === 'full' ? '所有存活节点' : '所有邻居'
    return fanout === 1 ? `一个随机${peer}` : `至多 ${number(Number(fanout))} 个随机${peer}`
  }
  const exchanges = (what: string, params: Params): string => {
    if (params.exchange === 'pull') return `从${peers(params)}拉取${what}`
    if (params.exchange === 'push-pull') return `与${peers(params)}交换${what}`
    if (params.exchange === 'digest') return `与${peers(params)}比较${what}中的版本`
    return `把${what}发给${peers(params)}`
  }
  const dropped: ByName<string> = {
    blind: '随机的条目',
    healer: '最老的条目',
    swapper: '条目，首先是上次发出的',
  }
  const undetected = '该协议不做故障检测。'
  return {
    heading: '协议的工作方式',
    accounts: {
      timestamps: (params, timeout) =>
        `每一轮，各节点把当前时间写入自己的条目，再${exchanges('成员列表', params)}${params.spread === 'gossip' ? '，这就是 gossip' : ''}。对每个成员，保留较新的时间戳。时间戳距今超过 ${timeout}的成员被标记为过期。`,
      heartbeats: (params, timeout) =>
        `每一轮，各节点把自己的心跳计数加一，再${exchanges('成员列表', params)}。对每个成员，保留较大的计数。计数 ${timeout}未增加的成员被标记为过期。`,
      swim: ({ indirectChecks, suspicion, dynamicSuspicion }, timeout) =>
        [
          '每一轮，各节点 ping 一个成员。',
          Number(indirectChecks) > 0 &&
            `收不到 ack 时，它请至多 ${number(Number(indirectChecks))} 个其他节点代为探测。`,
          suspicion
            ? `若始终没有 ack，它就怀疑该成员，并通过 gossip 告知其他节点。该成员若不反驳，${dynamicSuspicion ? '至少 ' : ''}${timeout}后被判定失效。`
            : '若始终没有 ack，它就判定该成员失效，并通过 gossip 告知其他节点。',
        ]
          .filter(Boolean)
          .join(''),
      phi: ({ carrier, threshold }) =>
        `每一轮，各节点增加自己的心跳计数，并${carrier === 'gossip' ? '通过 gossip 传播' : '直接与其他成员交换'}。节点会学习每个成员的心跳通常多久到达一次。心跳逾期越久，怀疑度 φ 越高。φ 超过 ${number(Number(threshold))}，该成员即被视为失效。`,
      redis: (_params, timeout) =>
        `节点互相 ping，并在 ping 及其应答（PONG）中捎带其他成员的状态。${timeout}未应答 ping 的成员被标记为主观下线（PFAIL）。多数节点都怀疑它之后，它被判定为客观下线（FAIL），并通知所有节点。`,
      rumour: (params) =>
        [
          'n0 最先持有一条谣言。',
          params.exchange === 'pull'
            ? `每一轮，各节点向${peers(params)}询问，已感染的节点会应答。`
            : `每一轮，已感染的节点把它告诉${peers(params)}。`,
          `节点${params.interest === 'coin' ? '每联系一个' : `连续联系 ${params.k} 个`}${params.feedback ? '已知情的' : ''}节点后${params.interest === 'coin' ? `以 1/${params.k} 的概率` : ''}停止传播，因此有的节点可能永远收不到。`,
          undetected,
        ].join(''),
      'all-to-all': (_params, timeout) =>
        `每一轮，各节点向其他所有节点发送心跳。每个节点独立判断。沉默超过 ${timeout}的成员被标记为过期。`,
      ring: ({ watchers }, timeout) =>
        `每一轮，各节点向环上的${watchers === 1 ? '下一个' : `后 ${watchers} 个`}节点发送心跳。前驱沉默超过 ${timeout}，节点就判定它失效。随后通知其他所有节点。`,
      central: (_params, timeout) =>
        `每一轮，各节点向监控节点 n0 发送带有心跳的请求，n0 以自己的成员列表应答。成员沉默超过 ${timeout}，n0 就判定它失效，其他节点从 n0 的列表得知。没有节点监控 n0。`,
      'anti-entropy': (params) =>
        `每一轮，各节点${exchanges('副本', params)}。对每个键，保留较新的版本。删除以墓碑的形式传播，墓碑在 ${duration(Number(params.tombstoneMs))}后被丢弃。${undetected}`,
      'push-sum': (params) =>
        `各节点最初的和是自己的值，权重为 1。每一轮，它把两者的一半发给${peers(params)}，对方将其累加。“和”除以“权重”会趋近所有值的平均数。${undetected}`,
      'peer-sampling': ({ viewSize, exchange, policy }) =>
        `各节点最多知道 ${number(Number(viewSize))} 个其他节点，即它的局部视图。每一轮，它向其中一个发出提议，内含关于自己的新条目${Number(viewSize) < 4 ? '' : '和视图的一部分'}${exchange === 'push' ? '' : '，并收到对方的提议'}。条目的年龄随每次交换增长，视图过长时会丢弃${dropped[String(policy)]}。${undetected}`,
    },
    newHere: '初次使用？先看两分钟的课程：',
    lesson: 'Gossip 的传播速度',
  }
}
