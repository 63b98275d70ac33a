/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        '这些节点运行 SWIM：每个节点每秒向另一个节点发送一次 ping。未按时返回 ack 的成员会被怀疑，随后可能被判定失效。现在 n0、n1 和 n2 成为慢节点：它们反复暂停，每次数秒。其余 9 个节点运行正常。',
      question: '会有正常节点被判定失效吗？',
      choices: [
        {
          answer: '不会：它们总是及时应答 ping',
          reply: '它们确实及时应答了。但发出 ping 的节点暂停了，很晚才读到 ack。',
        },
        { answer: '会：慢节点会误判它们', reply: '正确。' },
      ],
      happened: '9 个正常节点中，有 {buried} 个曾被判定失效。后来，它们都证明了自己仍然存活。',
      why: '慢节点发出 ping 后便暂停，读到 ack 时已经超时，于是怀疑正常的成员。它还没读到对方的反驳，怀疑计时器就已到期，对方随即被判定失效。问题出在慢节点，被误判的却是正常节点。',
      source: 'Lifeguard：Dadgar 等，2018',
    },
    {
      scene:
        '现在节点启用了 SWIM 的扩展 Lifeguard。节点若多次收不到 ack，就假定是自己变慢，并延长超时时间。这称为本地健康度感知。此外，被怀疑的成员会立即得到通知。',
      question: '现在还会有正常节点被判定失效吗？',
      choices: [
        { answer: '不会：慢节点会等待足够久', reply: '正确。' },
        {
          answer: '会：慢节点照样暂停',
          reply: '它们确实会暂停。但 Lifeguard 让它们等待得更久，会先读到反驳再作判断。',
        },
      ],
      happened: '9 个正常节点中，有 {buried} 个被判定失效。',
      why: '如果一个节点收不到任何成员的 ack，问题多半出在它自身。借助本地健康度感知，它会留给其他节点更长的应答时间。被怀疑的成员也能尽早得知，及时反驳。这两项措施都提高了准确性。',
      source: 'Lifeguard：Dadgar 等，2018',
    },
  ],
  practice: '这里只启用了本地健康度感知，Lifeguard 的其余机制均已关闭。这样够吗？请点击“播放”。',
  notes: {
    aim: '误报也可能是观察者自己的问题。Consul 使用的 Lifeguard 让节点在频繁超时的时候先怀疑自己。',
    mistakes: [
      {
        answer: '只有慢节点才会被判定失效',
        reply: '慢节点也在探测别人。可以追问：它恢复运行时发现计时器已到期，会得出什么结论？',
      },
      {
        answer: 'Lifeguard 没有用，节点还是一样慢',
        reply: '它不会让节点变快，而是让节点多等一会儿。代价是这些节点更晚检测到故障。',
      },
    ],
    pointAt: [
      '第一个被怀疑的正常节点。怀疑始于一个慢节点，其他节点信以为真。',
      '暂停完全相同。正常节点仍会被怀疑，但现在都能及时反驳。',
    ],
  },
}
