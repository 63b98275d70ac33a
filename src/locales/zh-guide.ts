/** What the page says to a newcomer, step by step, in Chinese. */
import type { enGuide } from './en-guide.ts'
import { nodeName } from './node-name.ts'

export const zhGuide: typeof enGuide = {
  step: () => '点击“下一轮”。',
  spread: () => '节点交换消息后，列表逐渐填满。请继续。',
  choose: () => '现在选一个节点。',
  kill: (node) => `终止 ${nodeName(node)}。`,
  wait: (node) => `请继续，观察各列表中 ${nodeName(node)} 的剩余时间如何耗尽。`,
  noticed: () => '所有节点都已检测到。真实集群会等待更久，以避免误报。',
}
