/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        'n5 已暂停 10 秒。计算机过载时，任何进程都可能出现这种情况。其他节点都已将 n5 标记为过期，现在 n5 即将恢复运行。',
      question: 'n5 恢复后，会将哪些节点标记为过期？',
      choices: [
        {
          answer: '一个也没有：它知道自己暂停过',
          reply: '进程无从得知自己曾被暂停，它只能看到所有时间戳都很旧。',
        },
        {
          answer: '少数几个，具体是哪些由随机因素决定',
          reply: '这与随机性无关：其他节点的时间戳全部超时了。',
        },
        {
          answer: '其他所有节点',
          reply: '正确。',
        },
      ],
      happened: '此前有 {doubters}将 n5 标记为过期。n5 恢复后，将 {doubted}标记为过期。',
      why: '暂停期间，n5 的时钟照常前进，成员列表却没有更新。恢复时，其他成员的时间戳都已落后至少 10 秒，远大于超时时间。在 n5 看来，其他节点同时失效了，而这些全是误报。',
      source: 'Dadgar 等，2018',
    },
  ],
  practice: '这次 n5 只暂停 3 秒。会有节点被标记为过期吗？请点击“播放”。',
  notes: {
    aim: '从外面看，暂停的节点像是失效了；从它自己看，其他节点都像是失效了。垃圾回收和虚拟机挂起都会造成这种情况。',
    mistakes: [
      {
        answer: '都不会：n5 知道自己暂停过',
        reply: '暂停期间没有任何代码运行。可以追问：n5 测量什么才能察觉？Lifeguard 正是由此出发。',
      },
      {
        answer: '都不会：积压的消息会先更新它的列表',
        reply: '这里到期的定时器先于读取消息触发。真实程序也常常如此。',
      },
    ],
    pointAt: ['n5 恢复那一刻的成员列表。再继续单步，观察误报如何消除。'],
  },
}
