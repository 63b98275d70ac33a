/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        '每个节点都是一个进程，运行在各自的计算机上。n0 得到了一条新信息，称为谣言。每一轮，知道谣言的节点（知情节点）都随机选择一个节点，把谣言发给它。这种传播方式称为 Gossip。',
      question: '经过几轮，8 个节点才能都知道这条谣言？',
      happened: '{rounds}后，{nodes}全都知道了。',
      why: '收到谣言的节点都会参与传播，因此起初知情节点数每轮大约翻一番：1、2、4。到了后期，多数消息发给了已经知情的节点，所以还要多用几轮。',
      source: 'Demers 等，1987',
    },
    {
      scene: '现在有 64 个节点，规模是原来的八倍。',
      question: '每轮结束时有多少个节点知道谣言？请画出曲线。',
      happened: '{rounds}后，{nodes}全都知道了。',
      why: '规模增至八倍，知情节点数只需多翻三番，所以轮数仅为原来的两倍左右。最后几个节点很难被随机选中，耗时稍长。n 个节点平均约需 log₂ n + ln n 轮，64 个节点约为 10 轮。可见传播时间随集群规模呈对数增长。',
      source: 'Pittel，1987',
    },
  ],
  turn: '这个集群有 32 个节点，谣言传遍集群需要几轮？请先预测，再点击“播放”验证。',
}
