/** What the page says of the original system, in Chinese. */
import type { enOriginal } from '../en/code-original.ts'

export const zhOriginal: typeof enOriginal = {
  heading: '原文实现',
  source: '本项目源自短文《golang实现gossip协议》。文中的代码只是草稿，以下设置与它最接近：',
  rules: (timeout) => [
    '`Gossip` 把节点的成员列表发给一个随机成员。本实现中，每个节点每轮发一次。',
    '`Receive` 保留较新的时间戳（原文没有给出合并规则），再调用 `UpdateMemberList` 把列表发给所有成员。按原文的写法，消息会无限转发。本实现中，节点得知更新后才转发。',
    `\`selectRandomNode\` 本意是移除时间戳距今超过 5 秒的条目。本实现中，由计时器在 ${timeout}后移除。`,
    '原文没有说明节点如何找到其他节点。本实现中，每个节点预先知道几个种子节点，即使已把它们移除，也会继续联系。',
  ],
  limit: (nodes) => `转发产生的消息很多，因此最多运行 ${nodes} 个节点。`,
  showCode: '查看本项目实现的代码',
  functions: {
    heading: '原文的函数',
    purposes: {
      Gossip: '把列表发给一个随机成员。',
      Receive: '保存收到的信息，再调用 UpdateMemberList。',
      UpdateMemberList: '把列表发给所有成员。',
      selectRandomNode: '本意是移除过期条目，再从其余成员中随机选一个。',
    },
  },
  comparison: {
    source: '本项目实现的是短文《golang实现gossip协议》。文中的代码只是草稿，无法编译。',
    there: '原文：',
    here: '本实现：',
    run: '在 5 个节点上运行原文规则',
    notes: {
      variables: {
        there: '节点有 id、地址、端口和成员列表，列表记录每个成员最后活跃的时间，单位是秒。',
        here: '时间以毫秒计。增加了 `beliefs` 和 `alarm`，以便看到超时发生的时刻。',
      },
      start: {
        there: '没有说明节点如何得知第一个成员。',
        here: '节点先列出自己，并知道几个可以联系的种子节点。',
      },
      onRound: {
        there: '没有任何地方调用 `Gossip`，也没有任何地方写入时间戳。',
        here: '每轮各做一次，否则所有条目都会过期。',
      },
      onAlarm: {
        there: '只有一个 5 秒的超时，在 `selectRandomNode` 中检查。条目要么存活，要么被移除。',
        here: '条目在 T_fail 后标记为过期，在 T_cleanup 后移除。选择“原文实现”时两者相等，所以条目超时即被移除。',
      },
      onMessage: {
        there: '每次 `Receive` 都调用 `UpdateMemberList`，向所有成员发送列表，消息会无限转发。',
        here: '节点等到下一轮再发送。选择转发时，它会立即通知所有成员，但前提是得知了新内容。',
      },
      Gossip: {
        there: '把整个列表发给一个随机成员。',
        here: '每轮联系几个成员由 `fanout` 决定，便于比较。',
      },
      UpdateMemberList: {
        there: '把列表发给节点知道的每个成员。',
        here: '它产生的消息很多，所以只在传播方式为广播或转发时才调用。',
      },
      Call: {
        there: '建立 RPC 连接的占位函数。应答从未被填写或读取，所以这是推模式。',
        here: '通过模拟网络发送。增加了拉和推拉，用于比较。',
      },
      Receive: {
        there: '文章说收到的信息会存到本地，但没有给出合并两个列表的规则。',
        here: '取较新的时间戳。已过期的时间戳会被忽略，否则宕机的成员会重新出现。',
      },
      selectRandomNode: {
        there: '本意是移除过期条目并从其余条目中选一个，但移除时用的是时间戳而不是 id。',
        here: '只负责选择。条目由 `onAlarm` 按 id 移除。',
      },
      callable: {
        there: '`selectRandomNode` 可能选中节点自己，没有存活条目时还会崩溃。',
        here: '节点不会联系自己。除存活成员外，它还联系不在列表中的种子节点，包括已被移除的。分裂的集群因此可以重新合并。',
      },
      FindNodeByID: {
        there: '查找成员的占位函数。',
        here: '有 id 就无需地址，所以这里只判断能否联系该成员。',
      },
      liveMembers: {
        there: '发送整个列表。',
        here: '不发送过期条目，因为它们不能证明成员存活。',
      },
      extraPartners: {
        there: '每次只联系一个成员，而且总是被认为存活的成员。',
        here: '节点加入集群后，每重试一个种子节点，就再联系一个存活成员。否则宕机的种子节点会挤掉本轮的 Gossip。',
      },
    },
  },
}
