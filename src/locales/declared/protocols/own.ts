/** What is said of a protocol of somebody's own, whose declaration nobody here has seen. */
import type { ProtocolWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'

export const NAMES: WordTable<string> = { own: { en: 'My own protocol', zh: '我的协议' } }

export const PROTOCOLS: WordTable<ProtocolWords> = {
  own: {
    en: {
      sentence: 'Its messages, its settings and its lines are yours. You write them in the view “Code”.',
      watch: 'Do all nodes hear of each other? And what becomes of a node that was killed?',
      source: 'You. This browser keeps it, and so does a file of the run.',
    },
    zh: {
      sentence: '它的消息、参数和代码都由你决定。请在“代码”视图中编写。',
      watch: '所有节点都能互相得知吗？一个节点被终止后会怎样？',
      source: '你自己。这个浏览器会保存它，运行文件也会。',
    },
  },
}
