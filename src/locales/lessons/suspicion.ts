import type { LessonWords } from '../lesson-words.ts'
import type { InAll } from '../table.ts'

export const suspicionWords: InAll<LessonWords> = {
  en: {
    questions: [
      {
        scene:
          'Once a second, each node pings one other and waits for an ack. Messages can get lost, so one missing ack proves little. Each table shows a state and an incarnation number for every member. n5 is about to be killed: watch its row.',
        question: 'In which order will these five things happen?',
        events: [
          'A suspicion timer runs out: n5 is declared dead',
          'Three others are asked to ping n5 (indirect probe)',
          'Every table shows n5 as suspect',
          'A node pings n5 and gets no ack',
          'One table shows n5 as suspect',
        ],
        happened: 'n5 was suspected after {suspected}, and declared dead after {declared}.',
        why: 'The ack may have been lost, so three other nodes try as well: an indirect probe. That can fail too, so n5 is only suspected at first. Each table that hears of it starts a suspicion timer. Until the timer runs out, n5 can still show that it is alive.',
        source: 'SWIM: Das et al. 2002',
      },
      {
        scene:
          'This time n5 was not killed, but paused for 5 seconds. The other tables show it as suspect, and their suspicion timers are running. Now it resumes. Watch its incarnation number.',
        question: 'What makes the others list n5 as alive again?',
        choices: [
          {
            answer: 'The suspicion ends by itself',
            reply: 'When a suspicion timer runs out, the member is declared dead.',
          },
          {
            answer: 'n5 hears of the suspicion and refutes it',
            reply: 'Correct.',
          },
          {
            answer: 'Any message from n5 will do',
            reply:
              'A message with the old incarnation number may predate the suspicion. So it proves nothing.',
          },
        ],
        happened: '{after} later, every table showed n5 as alive again.',
        why: 'n5 learns that it is suspected. It increases its incarnation number, which no other node may change, and announces that it is alive. An update with a higher incarnation number overrides the suspicion. It spreads from table to table and stops each suspicion timer.',
        source: 'SWIM: Das et al. 2002',
      },
    ],
    turn: 'In round 10 (10 s), n5 is paused for 15 seconds. Does it resume before the suspicion timers run out? Press play.',
  },
  zh: {
    questions: [
      {
        scene:
          '每秒一次，每个节点向另一个节点发送 ping 并等待 ack。消息可能丢失，所以少一个 ack 说明不了什么。每张表记录各成员的状态和 incarnation 编号。n5 即将被终止，请留意它所在的行。',
        question: '下面五件事会按什么顺序发生？',
        events: [
          '怀疑计时器到期，n5 被判定失效',
          '另外三个节点受托探测 n5（间接探测）',
          '所有表都显示 n5 可疑',
          '一个节点向 n5 发送 ping，没有收到 ack',
          '一张表显示 n5 可疑',
        ],
        happened: '{suspected}后 n5 被怀疑，{declared}后被判定失效。',
        why: 'ack 可能丢失，所以再请三个节点代为探测，这称为间接探测。间接探测也可能失败，所以 n5 起初只是被怀疑。得知此事的节点各自启动怀疑计时器。在计时器到期之前，n5 仍可证明自己存活。',
        source: 'SWIM：Das 等，2002',
      },
      {
        scene:
          '这次 n5 没有被终止，只是暂停了 5 秒。其他表显示它可疑，怀疑计时器正在倒计时。现在它恢复运行，请留意它的 incarnation 编号。',
        question: '怎样才能让其他节点重新把 n5 列为存活？',
        choices: [
          {
            answer: '怀疑会自行解除',
            reply: '怀疑计时器到期时，该成员会被判定失效。',
          },
          {
            answer: 'n5 得知自己被怀疑，并加以反驳',
            reply: '正确。',
          },
          {
            answer: '任何一条来自 n5 的消息都可以',
            reply: '带有旧 incarnation 编号的消息可能早于这次怀疑，不能作为证明。',
          },
        ],
        happened: '{after}后，所有表重新显示 n5 存活。',
        why: 'n5 得知自己被怀疑，便增大 incarnation 编号，并宣告自己存活。这个编号只有它自己能修改。编号更大的更新会覆盖怀疑。它传到每张表中，各个怀疑计时器随之停止。',
        source: 'SWIM：Das 等，2002',
      },
    ],
    turn: '第 10 轮（10 秒），n5 会暂停 15 秒。它能在怀疑计时器到期前恢复吗？请按播放。',
  },
}
