/** The help dialog, the first-visit guide and the glossary, in Chinese. */

import type { enGuide, enHelp } from '../en/help.ts'
import { nodeName } from '../node-name.ts'
import type { ByName, GlossaryEntry } from '../types.ts'

export const zhHelp: typeof enHelp = {
  text: [
    '每个节点维护一份成员列表，记录每个成员的最新时间戳。每轮，节点把自己的时钟时间写入列表并发给另一个节点，接收方保留较新的时间戳。设置中还有其他协议及其说明。',
    '节点失效时没有通知。时间戳过旧的成员先标记为过期，之后移除。这需要时间，也可能误报。',
    '图中，圆心表示节点的实际状态，圆环表示其他节点的判断。每个节点按可用空间显示自己的成员列表；放大或指向节点可看到更多。点击消息可查看其内容。',
  ],
  glossary: '术语',
  keys: '快捷键',
  keyNames: {
    space: '空格',
    enter: 'Enter',
    home: 'Home',
    end: 'End',
    delete: 'Delete',
    escape: 'Esc',
    undo: 'Ctrl Z',
    redo: 'Ctrl Shift Z',
    page: 'Page ↑ ↓',
    menu: 'Shift F10',
  },
  does: {
    play: '播放或暂停',
    step: '前进或后退一轮',
    clicker: '下一个或上一个轮次或事件（翻页笔），在 ⋯ 中选择',
    present: '演示模式：放大文字，只显示视图',
    message: '后退或前进一条消息',
    recording: '倒放、暂停、播放；再按一次加速',
    news: '运行到下一个事件',
    ends: '到起点、到当前运行的末尾',
    reset: '回到起点，计划的故障保留',
    views: '下一个视图；并排第二个视图',
    observe: '切换到所选节点的视角',
    zoom: '放大、缩小拓扑图；焦点在节点上时，方向键可平移',
    speed: '加速、减速',
    choose: '在节点上：显示它的成员列表',
    follow: '跟踪所选节点的下一个时间戳，或停止跟踪',
    strike: '终止所选节点，或重启它',
    clear: '取消选择；或退出演示',
    breaking: '制造故障；在节点上：它的全部故障',
    restore: '撤销上一步',
    redo: '重做',
    help: '打开本帮助',
  },
}

export const zhGuide: typeof enGuide = {
  step: () => '点击“下一轮”。',
  spread: () => '节点交换消息后，列表逐渐填满。请继续。',
  choose: () => '现在选一个节点。',
  kill: (node) => `终止 ${nodeName(node)}。`,
  wait: (node) => `请继续，观察各列表中 ${nodeName(node)} 的剩余时间如何耗尽。`,
  noticed: () => '所有节点都已检测到。真实集群会等待更久，以避免误报。',
}

export const zhGlossary: ByName<GlossaryEntry> = {
  round: { word: '轮', finds: '轮(?![流长])', means: '每个节点相邻两次 Gossip 之间的时间，也叫协议周期。' },
  tick: { word: 'tick', finds: 'tick', means: '集群时间的最小单位。一条消息至少用一个 tick。' },
  stale: { word: '过期', finds: '过期', means: '超过 T_fail 没有新消息，被认为已失效，但仍在列表中。' },
  tFail: {
    word: 'T_fail',
    finds: 'T_fail',
    means: '故障检测的超时：超过这段时间未收到某成员的更新，就将其标记为过期。',
  },
  fanout: { word: 'fanout', finds: 'fanout|扇出', means: '每个节点每轮向多少个其他节点传播。' },
  seed: {
    word: '种子',
    finds: '种子(?!节点)',
    means: '运行中一切随机选择都由这个数决定：种子相同，运行就相同。',
  },
  branch: {
    word: '分支',
    finds: '分支',
    means: '同一次运行的多个版本之一。修改过去会产生新的分支，旧的仍保留。',
  },
  incarnation: {
    word: 'incarnation',
    finds: 'incarnation',
    means: '成员被怀疑时，通过增大这个编号来反驳。',
  },
  suspicion: {
    word: '怀疑',
    finds: '怀疑',
    means: '没有应答的成员先被怀疑；若未能及时反驳，就被判定为失效。',
  },
  pushPull: {
    word: 'push-pull',
    finds: 'push-pull|推拉',
    means: '双方互相发送各自的信息；push 则只有发起方发送。',
  },
  heartbeat: { word: '心跳', finds: '心跳', means: '节点每轮加一的计数。只要它还在增长，就认为节点存活。' },
  falsePositive: { word: '误报', finds: '误报', means: '运行中的成员被怀疑、标记为过期或判定为失效。' },
  completeness: {
    word: '完备性',
    finds: '完备性',
    means: '每个失效的成员最终都会被所有运行中的成员检测到。',
  },
  accuracy: {
    word: '准确性',
    finds: '准确性',
    means: '运行中的成员不会被判为失效。消息延迟没有上界时，准确性与完备性无法同时保证。',
  },
  antiEntropy: { word: '反熵', finds: '反熵', means: '两个节点定期比对完整状态，并消除差异。' },
  tombstone: { word: '墓碑', finds: '墓碑', means: '为失效成员保留一段时间的条目，防止旧消息使它重新出现。' },
  piggyback: { word: '捎带', finds: '捎带', means: '把更新附在本来就要发送的消息（如 ping 和 ack）上。' },
  invariant: { word: '不变量', finds: '不变量', means: '在任何运行的任何时刻都必须成立的性质。' },
  phi: {
    word: 'φ',
    finds: 'φ',
    means: '对成员的怀疑程度。在 φ 为 1 时判定失效，误报概率为 10%；为 2 时为 1%。',
  },
}
