import type { LessonWords } from '../lesson-words.ts'
import type { InAll } from '../table.ts'

export const zombiesWords: InAll<LessonWords> = {
  en: {
    questions: [
      {
        scene:
          'Each node increases its own heartbeat counter every round, and the tables hold the highest counter seen. A counter that has not grown for 8 seconds times out. Here the row is then removed at once. n5 has just been killed: watch its counter and its time left.',
        question: 'A minute later, does any table still show n5 as alive?',
        choices: [
          {
            answer: 'No, it was removed long ago',
            reply: 'It was removed, again and again. But some other table always still had the row.',
          },
          {
            answer: 'Yes, some do',
            reply: 'Correct.',
          },
        ],
        happened: 'In the last 10 rounds, {believers} still listed n5 as alive.',
        why: 'A node that has removed n5 receives a list from one that has not. It takes the old heartbeat counter for a new member, and adds the row with a full timeout. Then it passes the row on. The counter never grows, yet n5 keeps returning: a zombie.',
        source: 'van Renesse et al. 1998',
      },
      {
        scene:
          'Two things are different now. After the timeout, the row stays in the table for another 8 seconds, marked stale. And stale rows are no longer sent to others.',
        question: 'A minute later, does any table still show n5 as alive?',
        choices: [
          {
            answer: 'No, now it is gone for good',
            reply: 'Correct.',
          },
          {
            answer: 'Yes, that changes little',
            reply:
              'It changes the outcome. By the time a node removes n5, no other is still sending its old counter.',
          },
        ],
        happened: 'In the last 10 rounds, {believers} listed n5 as alive.',
        why: 'The stale row acts as a tombstone: a record that the member is gone. A node that still has it knows that the old heartbeat counter is nothing new. By the time a tombstone is removed, every node has stopped sending the row. So nothing can bring n5 back.',
        source: 'van Renesse et al. 1998',
      },
    ],
    turn: 'Here stale rows stay in the tables, but they are still sent to others. Is that enough? Press play and watch the row of n5.',
  },
  zh: {
    questions: [
      {
        scene:
          '每个节点每轮把自己的心跳计数器加一，表中记录见过的最大值。计数器 8 秒未增长即超时，这里会立即删除该行。n5 刚刚被终止，请留意它的计数器和剩余时间。',
        question: '一分钟后，还有表显示 n5 存活吗？',
        choices: [
          {
            answer: '没有，早已被删除',
            reply: '它确实被一次次删除，但总有别的表还留着这一行。',
          },
          {
            answer: '有，还有一些',
            reply: '正确。',
          },
        ],
        happened: '最近 10 轮中，仍有 {believers}把 n5 列为存活。',
        why: '已删除 n5 的节点，会收到尚未删除它的节点发来的列表。它把旧的心跳计数器当作新成员，重新加入该行，超时也从头算起。随后它又把这一行转发出去。计数器不再增长，n5 却反复出现，这就是僵尸节点。',
        source: 'van Renesse 等，1998',
      },
      {
        scene:
          '现在有两点不同。超时后，该行被标记为过期，并在表中再保留 8 秒。而且过期的行不再发给其他节点。',
        question: '一分钟后，还有表显示 n5 存活吗？',
        choices: [
          {
            answer: '没有，这次被彻底删除了',
            reply: '正确。',
          },
          {
            answer: '有，变化不大',
            reply: '结果完全不同。有节点删除 n5 时，已经没有节点在发送它的旧计数器。',
          },
        ],
        happened: '最近 10 轮中，有 {believers}把 n5 列为存活。',
        why: '过期的行起到墓碑的作用，记录该成员已失效。保留着墓碑的节点，不会把旧的心跳计数器当作更新。等到墓碑被删除时，所有节点都已停止发送这一行。因此 n5 不会再出现。',
        source: 'van Renesse 等，1998',
      },
    ],
    turn: '这里过期的行会留在表中，但仍会发给其他节点。这样够吗？请按播放，留意 n5 所在的行。',
  },
}
