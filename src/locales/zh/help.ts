/** The help dialog and the first-visit guide, in Chinese. */

import type { enGuide, enHelp } from '../en/help.ts'
import { nodeName } from '../node-name.ts'

export const zhHelp: typeof enHelp = {
  text: [
    '在时间戳协议中，每个节点维护一份成员列表，记录每个成员的最新时间戳。每轮，节点把自己的时钟时间写入列表并发给另一个节点，接收方保留较新的时间戳。设置中还有其他协议及其说明。',
    '在时间戳协议中，节点宕机时没有通知。时间戳过旧的成员先标记为过期，之后移除。这需要时间，也可能误报。',
    '图中，每条连线是成员列表中的一个条目，起初则是种子节点的地址。它把两个节点拉在一起，直到条目过期。节点本身显示实际状态，旁边的列表或气泡显示它对其他节点的判断。点击节点可查看它的列表。故障期间再点击一次，可查看其他节点对它的判断。点击消息可查看其内容。',
  ],
  glossary: '术语',
  keys: '快捷键',
  version: (version) => `版本 ${version}`,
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
    clicker:
      '前进或后退一步、一轮或一个事件（翻页笔），在 ⋯ 中选择。焦点在滑块上时大幅调整滑块，演示模式除外',
    addMoment: '把此刻加入播放列表',
    present: '演示模式：放大文字，精简控件',
    message: '后退或前进一步（一条消息或一次超时）',
    recording: '倒放、暂停、播放；再按一次加速',
    news: '运行到下一个事件',
    ends: '跳到起点、当前运行的末尾',
    reset: '回到第 0 轮，保留故障和设置',
    views: '下一个视图；并排第二个视图',
    observe: '切换到所选节点的视角，或重新显示所有节点',
    zoom: '放大、缩小拓扑图；焦点在节点上时，方向键移到下一个或上一个节点，Enter 选中',
    speed: '加速、减速',
    prompt: '跳到引导、课程或对比所提示的控件，或实验的答案',
    choose: '显示焦点节点的成员列表',
    follow: '跟踪所选节点的下一个时间戳，或停止跟踪',
    strike: '终止所选节点，或重启它',
    clear: '取消选择；或退出演示',
    breaking: '制造故障；焦点在节点上时，列出它的全部故障',
    restore: '撤销上一步',
    redo: '重做',
    help: '打开本帮助',
  },
}

export const zhGuide: typeof enGuide = {
  back: '回到引导',
  press: (button) => `点击“${button}”。`,
  key: '按 F2 可跳到该处。',
  keyToButtons: '按 F2 可跳到对比的按钮。',
  measure: '测一测',
  killAndMeasure: (node) => `终止 ${nodeName(node)} 测一测`,
  healthy: '在正常集群中自由尝试',
  explains: {
    start: () => '这些节点是服务器，没有谁负责指挥。其中一个宕机了，其他节点怎样发现？',
    merge: () => '列表记录最后一次确知各节点存活的时间。收到列表副本的节点保留较新的时间戳。',
    join: () => '节点还在加入集群。随着列表的传递，各份列表逐渐填满。',
    choose: () => '每一轮，各节点把当前时间写入自己那一行，再与一个随机节点交换列表。这就是 Gossip。',
    kill: () => '如果有节点宕机呢？其他节点不会收到通知。',
    rewound: ({ node }) => `此时 ${nodeName(node)} 尚未被终止。`,
    wait: ({ node, timeout }) =>
      `${nodeName(node)} 不再写入时间戳。其他节点会等待，直到它最后的时间戳距今 ${timeout}。注意它们的列表。`,
    due: ({ node, timeout }) => `${nodeName(node)} 的时间戳距今已有 ${timeout}，即将超时。`,
    noticed: ({ node, timeout }) =>
      `${timeout}内没有新时间戳，各节点便自行判定 ${nodeName(node)} 失效，列表中显示为“过期”。`,
    pick: ({ timeout }) => `${timeout}内没有新时间戳，节点就被判定失效。一个时间戳多久才能传遍所有节点？`,
    follow: ({ node }) => `${nodeName(node)} 每轮都会写入一个时间戳。`,
    spread: ({ node }) =>
      `两个节点一联系，知道的一方就告诉另一方。数一数 ${nodeName(node)} 的时间戳几轮能传遍。`,
    shorten: () => '一个时间戳要好几轮才能传遍所有节点，而 4 轮就是 1 秒。如果节点不等这么久呢？',
    mistaken: ({ node, accused }) =>
      accused === node
        ? `已从头重新运行。${nodeName(node)} 运行正常，却曾被判定失效，这叫作误报。`
        : `${nodeName(node)} 的图中没有误报。但 ${nodeName(accused)} 运行正常，却曾被判定失效，这叫作误报。`,
    accused: ({ node, observer, timeout, hasGoneBack }) =>
      `${hasGoneBack ? '已回到过去。' : ''}${nodeName(node)} 仍在运行，但 ${nodeName(observer)} 记录的 ${nodeName(node)} 时间戳距今已超过 ${timeout}，于是判定它失效。`,
    recovered: ({ node, observer }) =>
      `${nodeName(node)} 的时间戳只是迟到了，${nodeName(observer)} 重新认为它存活。如果 ${nodeName(observer)} 多等一会儿呢？`,
    lengthen: ({ timeout, hasRisen }) =>
      hasRisen
        ? '次数反而增加了：一次误报不论持续多久都只计一次，结束得越早，就能越早再次发生。'
        : `即使等 ${timeout}，仍有时间戳来得太晚，所以还有误报。`,
    price: ({ node, timeout, detectionTime }) =>
      detectionTime
        ? `超时足够长，误报就很少，但检测会变慢。检测到 ${nodeName(node)} 的故障用了 ${detectionTime}。`
        : `超时足够长，误报就很少。代价是：真正的故障要过约 ${timeout}才会被检测到。`,
  },
  asks: {
    message: () => '点击“下一步”。',
    round: () => '点击“下一轮”。',
    node: ({ node }) => `选中 ${nodeName(node)}。`,
    kill: ({ node }) => `终止 ${nodeName(node)}。`,
    play: () => '点击“播放”。',
    larger: () => '再试试 12 个节点。',
    follow: () => '点击“跟踪它的下一个时间戳”。',
    timeout: () => '把超时缩短到 1 秒或更短。',
    example: () => '查看一例',
    recovery: () => '查看恢复过程',
    longer: () => '延长超时。',
  },
}
