/** Test results for a user’s script, the invariants, and the find-the-bug tasks, in Chinese. */

import type { Format } from '../../../../locales/format.ts'
import type { ByName, TaskText } from '../../../../locales/types.ts'
import type { enScriptTests } from '../en/code-tasks.ts'

export const zhScriptTests = ({ number, list }: Format): ReturnType<typeof enScriptTests> => ({
  heading: '节点正在运行自定义代码',
  whatBroke: '检查我的修改',
  withoutIt: '运行内置协议',
  task: '找出错误',
  tasks: '找出代码中的错误',
  tasksLead: '协议的代码中有一处错误。请观察集群的行为，逐行调试并修复。',
  taskLead: '逐行调试，找出错误，然后修改代码并运行测试。',
  judge: '运行测试',
  cannotRun: '你的代码还不能运行。',
  fixed: '已修复：问题不再出现，集群仍能检测到宕机。',
  grading: {
    running: '正在运行测试…',
    summary: (passed, total) => `${number(total)} 项测试中通过了 ${number(passed)} 项。`,
    outOfDate: '结果已过时：代码或设置已修改。',
    status: { passed: '通过', failed: '未通过', skipped: '未运行', pending: '等待中' },
    tests: {
      symptom: '本题的错误已消除，且没有引入其他错误',
      join: '每个节点都得知全部成员',
      accuracy: '不丢包时极少误报',
      crash: '一个节点宕机，其余都能检测到',
      crashes: '三个节点宕机，其余都能检测到',
      loss: '丢包之后列表恢复正确',
      restart: '重启的节点重新进入列表',
      partition: '网络恢复连通后集群重新合并',
      clocks: '时钟不准也不受影响',
      scale: '24 个节点时单个节点负载仍低',
    },
    measured: '不计入评分：6 个节点运行 50 秒',
    figures: {
      detectionMs: '检测时间',
      messagesPerNodePerSecond: '每节点每秒消息数',
      falsePositives: '误报（不丢包）',
      falsePositivesWithLoss: '误报（丢包 10%）',
      falsePositivesWithWrongClock: '误报（一个时钟慢 10 秒）',
    },
    failingCase: (nodes, faults, when, finding) =>
      `${number(nodes)} 个节点，${faults.join('，') || '没有故障'}。${when}时，${finding}`,
    faults: {
      kill: (nodes, when) => `${list(nodes)} 在 ${when}时被终止`,
      freeze: (nodes, when) => `${list(nodes)} 在 ${when}时暂停，之后恢复`,
      restart: (nodes, when) => `${list(nodes)} 在 ${when}时重启`,
      offset: (nodes, ahead) => `${list(nodes)} 的时钟快 ${ahead}`,
      loss: (percent) => `丢包 ${number(percent)}%`,
      latency: (shortest, longest) => `延迟 ${shortest}至 ${longest}`,
      partition: (side) => `${list(side)} 与其余节点断开`,
      during: (fault, from, until) => `${fault}（${from}至 ${until}）`,
    },
    findings: {
      unheard: ({ node, member }) => `${node} 仍未得知 ${member} 存活。`,
      undetected: ({ node, member, belief }) => `${node} 仍把 ${member} 列为“${belief}”。`,
      accused: ({ node, member, belief }) => `${node} 把 ${member} 列为“${belief}”，但 ${member} 正在运行。`,
      misjudged: ({ node, member, belief, age, tFail }) =>
        `${node} 把 ${member} 列为“${belief}”，但其时间戳距今 ${age}，而 T_fail 为 ${tFail}。`,
      kept: ({ node, member, age, tCleanup }) =>
        `${node} 仍保留 ${member} 的时间戳，但它距今已有 ${age}，而 T_cleanup 为 ${tCleanup}。`,
      dropped: ({ node, member, age, tCleanup }) =>
        `${node} 移除了 ${member} 的时间戳，但它距今只有 ${age}，而 T_cleanup 为 ${tCleanup}。`,
      gossiped: ({ node, member, belief, age }) =>
        `${node} 已把 ${member} 列为“${belief}”，却仍发送其时间戳（距今 ${age}）。`,
      unmerged: (node, member, actual, expected) =>
        `${node} 处理了一份列表。它记录的 ${member} 时间戳应为见过的最新值 ${expected}，实际为 ${actual}。`,
      fanout: (node, actual, expected) =>
        `${node} 联系了 ${number(actual)} 个成员，但扇出为 ${number(expected)}。`,
      'few-peers': (node, actual, expected) =>
        `${node} 只联系过其他 ${number(expected)} 个成员中的 ${number(actual)} 个。`,
      storm: (limit) =>
        `消息风暴使测试中止（每轮最多 ${number(limit)} 条消息）。请检查代码在收到消息时发送了什么。`,
      traffic: (node, limit) =>
        `${node} 已发送超过 ${number(limit)} 条消息，即 6 个节点时最忙节点全程发送量的两倍。`,
      memory: (limit) => `节点占用内存过多，保存了超过 ${number(limit)} 个字符。请检查是否有只增不减的变量。`,
      error: (node, diagnostic) => `代码在 ${node} 上崩溃。${diagnostic}`,
    },
  },
  differsIn: (differing, runs) =>
    `${number(runs)} 次运行中有 ${number(differing)} 次与内置协议不同。这不一定是错误。`,
  trying: (runs) => `正在小集群中注入随机故障：已测试 ${number(runs)} 次…`,
  over: (invariants, runs) =>
    invariants === 0
      ? `未发现问题：在 ${number(runs)} 次带随机故障的运行中，所有不变量都成立，集群的行为与内置协议一致。`
      : `在 ${number(runs)} 次带随机故障的运行中，有 ${number(invariants)} 项检查未通过。`,
  brokenIn: (breaking, runs) => `${number(runs)} 次运行中有 ${number(breaking)} 次不成立：`,
  smallest: {
    run: (nodes, faults, when) =>
      `最小的失败用例有 ${number(nodes)} 个节点，${faults.length === 0 ? '没有故障' : `${number(faults.length)} 个故障（${list(faults)}）`}。出错的时刻：${when}。`,
    settings: (settings) => `它的设置：${settings.join('，')}。`,
    expected: '预期',
    actual: '你的代码',
    stamp: (node, kind, member) => `${node} 记录的 ${member} ${kind}`,
    belief: (node, member) => `${node} 对 ${member} 的判断`,
    sent: (node) => `${node} 发送给`,
    message: (to, bytes) => `${to}（${number(bytes)}\u00a0字节）`,
    none: '无',
    up: '运行中',
    down: '已宕机',
  },
  nextTask: (title) => `下一题：${title}`,
  allFixed: '全部错误均已修复。',
  parts: (when, here, there) => {
    const first = `第一处不同在 ${when}。`
    if (here === there) return `${first}你的代码与内置协议中都是 ${here}，但具体情况不同。`
    if (here === null) return `${first}内置协议中，此时 ${there}。你的代码中，这没有发生。`
    if (there === null) return `${first}你的代码中，此时 ${here}。内置协议中，这不会发生。`
    return `${first}内置协议中，接下来：${there}。你的代码中，接下来：${here}。`
  },
  falls: (when) => `首次违反不变量：${when}`,
  back: '回到我的运行',
  show: '查看',
  lost: '运行测试的 Worker 已停止。',
  invariants: {
    storm: '消息不会无休止地成倍增加。',
    alive: '没有节点崩溃。',
    accounted: '每条消息要么到达，要么丢失，要么仍在途中。',
    obeyed: '只有故障才会阻止消息到达。',
    timely: '消息发往其他节点，并需要一定时间。',
    numbered: '节点为发出的消息连续编号。',
    silent: '已宕机或暂停的节点不做任何事。',
    selfish: '没有节点认为自己过期或已移除。',
    forward: '列表中的时间戳从不倒退。',
    invented: '时间戳不会凭空出现：每个时间戳都由对应的成员产生。',
    newest: '条目只会被更新的版本取代，只有过期的墓碑才会被清除。',
    written: '每个条目要么由客户端写入，要么来自持有它的节点。',
    conserved: '发送不改变和与权重的总量：消息携带的与发送方保留的一样多。',
    bounded: '每个估计值都介于最小与最大的初始值之间。',
    continuous: '判断的每次变化都以上一个判断为起点。',
    aged: '节点对成员的判断取决于其时间戳距今多久。',
    judged: '节点改变判断时，依据的是时间戳距当时多久。',
    mortal: '没有节点把已宕机的节点当作存活超过 T_fail。',
    roused: '暂停后恢复的节点先检查自己的列表，再处理积压的消息。',
    relayed: '使用转发时，节点当且仅当从消息中得知新内容，才把列表推送给所有成员。',
    called: '节点每轮联系的成员数与扇出相同。',
    linked: '每条消息都沿拓扑中的连接发送。',
    partial: '局部视图不会超过规定的大小，也不会包含节点自己。',
    watched: '不修复环时，只有节点的 k 个后继接收它的心跳并判定它超时。',
    carried: '完整的成员列表通过流传输。',
    aloof: '没有节点联系自己已移除的成员。',
    readmitted: '已被判定失效的成员只能凭更高的 incarnation 编号重新加入。',
    patient: '成员无消息的时间未满 T_fail 时，不会被判定失效。',
    ascending: '成员的计数从不倒退。',
    echoed: '成员应答之前，没有节点认为它存活。',
    quarantined: '隔离期结束之前，节点不接受关于已移除成员的更新。',
    voted: '至少有两个成员认为其可疑之后，才会判定一个成员失效。',
    unique: '没有节点同时列出两个同名的进程。',
  },
})

export const zhTasks: ByName<TaskText> = {
  mute: {
    title: '没有消息',
    seen: '运行多轮后，仍没有节点收到任何消息。',
    hint: '节点在每轮中做什么？有一个函数是空的。',
  },
  unstamped: {
    title: '运行中却过期',
    seen: '所有节点都在运行，过了一段时间却互相标记为过期。',
    hint: '时间戳说明节点最近一次 Gossip 的时间。节点自己的时间戳由谁写入？',
  },
  backward: {
    title: '只接受旧的更新',
    seen: '列表在传播，却没有任何条目被更新。',
    hint: '逐行查看节点处理消息的过程，留意每个成员的 isNewer。',
  },
  thrifty: {
    title: '扇出不起作用',
    seen: '把扇出设为 3，更新的传播并未加快。',
    hint: '联系几个节点由 Gossip 决定。它传给 selectRandomNode 的是什么？',
  },
  loyal: {
    title: '目标一成不变',
    seen: '所有节点都联系同一个节点；它被终止后，更新几乎不再传播。',
    hint: 'Gossip 应当随机选择目标。代码在哪里用到了随机数？',
  },
  hoarder: {
    title: '从不清理',
    seen: '终止一个节点，等到它被移除：它的时间戳仍在列表中。',
    hint: '比 T_cleanup 更旧的条目会怎样？',
  },
  undead: {
    title: '传播过期的成员',
    seen: '消息中含有发送方早已标记为过期的成员。',
    hint: '节点发送列表时，会略去哪些成员？它从不略去自己。',
  },
  credulous: {
    title: '死而复生',
    seen: '有节点带着旧列表恢复后，已终止的节点又被标记为存活。',
    hint: '让一个节点暂停超过 T_fail。第一个收到它消息的节点会怎样判断？',
  },
  oversleeper: {
    title: '检测过晚',
    seen: '某个节点在列表中保持存活的时间比 T_fail 稍长。',
    hint: 'alarm 到期时节点被唤醒。收到新时间戳后，alarm 在哪里设置？',
  },
  punctual: {
    title: '分毫不差',
    seen: '时间戳距今恰好等于 T_fail 时，节点就被标记为过期。',
    hint: '少了一个符号。请检查所有与 T_fail 比较的地方。',
  },
}
