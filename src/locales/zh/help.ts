/** The help dialog and the first-visit guide, in Chinese. */

import type { enGuide, enHelp } from '../en/help.ts'
import { nodeName } from '../node-name.ts'

export const zhHelp: typeof enHelp = {
  text: [
    '在时间戳协议中，每个节点维护一份成员列表，记录每个成员的最新时间戳。每轮，节点把自己的时钟时间写入列表并发给另一个节点，接收方保留较新的时间戳。设置中还有其他协议及其说明。',
    '在时间戳协议中，节点失效时没有通知。时间戳过旧的成员先标记为过期，之后移除。这需要时间，也可能误报。',
    '图中，每条连线是成员列表中的一个条目，起初则是种子节点的地址。它把两个节点拉在一起，直到条目过期。圆心表示节点的实际状态，圆环表示其他节点的判断。选中节点可看到它的完整列表。点击消息可查看其内容。',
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
    clicker: '下一个或上一个轮次或事件（翻页笔），在 ⋯ 中选择',
    addMoment: '把此刻加入播放列表',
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
  spread: ({ offersFive }) => `节点正在互相发现。请继续${offersFive ? '，或在顶部选 5 个节点' : ''}。`,
  choose: () => '所有节点都已互相认识。现在选一个节点。',
  kill: ({ node }) => `终止 ${nodeName(node)}。其他节点不会收到通知。`,
  rewound: ({ node }) => `此时 ${nodeName(node)} 尚未被终止。请继续。`,
  wait: ({ node, timeout }) => `${nodeName(node)} 的时间戳不再更新。请继续，直到它距今超过 ${timeout}。`,
  noticed: ({ node, timeout, offersFive }) =>
    `${timeout}没有新的时间戳，所有节点都将 ${nodeName(node)} 标记为过期。${offersFive ? '再到顶部试试 5 个节点。' : ''}`,
}
