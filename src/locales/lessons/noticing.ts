import type { LessonWords } from '../lesson-words.ts'
import type { InAll } from '../table.ts'

export const noticingWords: InAll<LessonWords> = {
  en: {
    questions: [
      {
        scene:
          'Each table is one node’s member list, with the newest timestamp it has for every member. Every round, each node sends its list to one other. When a timestamp is 5 seconds old, the timeout expires and the member is marked stale. n5 has just been killed: watch its row.',
        question: 'How will the others detect the failure?',
        choices: [
          {
            answer: 'One node detects it and tells the others',
            reply:
              'No node told another. A list only holds the newest timestamp of n5. It never says that n5 is dead.',
          },
          {
            answer: 'Each detects it by itself, all at about the same time',
            reply: 'Correct.',
          },
          {
            answer: 'Only the nodes that talk to n5 detect it',
            reply: 'Lists are passed on, so the last timestamp of n5 reaches every table.',
          },
        ],
        happened: 'All five marked n5 stale at the same moment, after {all}.',
        why: 'Gossip carried the last timestamp of n5 into every table. No newer one followed, so the time left ran down everywhere. The timeout counts from that timestamp, which n5 wrote shortly before it was killed. So it expires in all tables at once. No message ever said that n5 was dead.',
        source: 'van Renesse et al. 1998',
      },
      {
        scene:
          'These nodes run SWIM, and their tables show a state instead of a timestamp. Every 2 seconds, each node pings one other and waits for an ack. A node that gets no ack suspects the member and tells the others. n5 has just been killed.',
        question: 'In whose table will n5 first become suspect?',
        happened: '{who} suspected n5 first, after {first}. After {all}, every table showed n5 as suspect.',
        why: 'The first is the node that happens to ping n5 next. Targets are picked at random, so with other seeds it was often another node. The suspicion is then piggybacked on pings and acks, and spreads from table to table. Each node starts its own suspicion timer when it hears.',
        source: 'SWIM: Das et al. 2002',
      },
    ],
    turn: 'These six nodes run SWIM. Press play, select a node and kill it. Whose table shows it as suspect first?',
  },
  zh: {
    questions: [
      {
        scene:
          '每张表是一个节点的成员列表，记录各成员的最新时间戳。每一轮，节点把列表发给另一个节点。时间戳 5 秒未更新即超时，该成员被标记为过期。n5 刚刚被终止，请留意它所在的行。',
        question: '其他节点会怎样检测到这一故障？',
        choices: [
          {
            answer: '一个节点先检测到，再通知其他节点',
            reply: '没有节点发出通知。列表只记录 n5 的最新时间戳，从不说明它已失效。',
          },
          {
            answer: '各自独立检测到，而且几乎同时',
            reply: '正确。',
          },
          {
            answer: '只有与 n5 通信的节点能检测到',
            reply: '列表会被继续转发，所以 n5 的最后一个时间戳会传到每张表中。',
          },
        ],
        happened: '{all}后，五个节点同时将 n5 标记为过期。',
        why: 'n5 的最后一个时间戳经 Gossip 传到了每张表中。此后没有更新的时间戳，各表的剩余时间不断减少。超时从这个时间戳算起，它略早于 n5 被终止的时刻。因此所有表同时超时。没有任何消息宣告过 n5 失效。',
        source: 'van Renesse 等，1998',
      },
      {
        scene:
          '这些节点运行 SWIM，表中记录的是状态而不是时间戳。每 2 秒，每个节点向另一个节点发送 ping 并等待 ack。收不到 ack 就怀疑对方，并通知其他节点。n5 刚刚被终止。',
        question: 'n5 会最先在哪个节点的表中变为可疑？',
        happened: '{first}后，{who} 最先怀疑 n5。{all}后，所有表都显示 n5 可疑。',
        why: '最先怀疑的，是下一个恰好向 n5 发送 ping 的节点。探测目标是随机选择的，换一个种子往往就是别的节点。随后，怀疑由 ping 和 ack 捎带，传到每张表中。每个节点得知后，各自启动怀疑计时器。',
        source: 'SWIM：Das 等，2002',
      },
    ],
    turn: '这六个节点运行 SWIM。请按播放，选择一个节点并终止它。它最先在哪张表中变为可疑？',
  },
}
