/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each table is one node’s member list, with the newest timestamp it has for every member. Every round, each node sends its list to one other node. When a timestamp is 5 seconds old, the timeout expires and the member is marked stale. n5 has just been killed: watch its row.',
      question: 'How will the others detect the failure?',
      choices: [
        {
          answer: 'One node detects it and tells the others',
          reply:
            'No node told another. A list holds only n5’s newest timestamp. It never says that n5 is dead.',
        },
        {
          answer: 'All detect it independently, at about the same time',
          reply: 'Correct.',
        },
        {
          answer: 'Only the nodes that talk to n5 detect it',
          reply: 'Lists are passed on, so n5’s last timestamp reaches every table.',
        },
      ],
      happened: 'All five marked n5 stale at the same moment, after {all}.',
      why: 'Gossip carried n5’s last timestamp into every table. No newer one followed, so the “time left” column counted down everywhere. The timeout counts from that timestamp, which n5 wrote shortly before it was killed. So it expires in all tables at once. No message ever said that n5 was dead.',
      source: 'van Renesse et al. 1998',
    },
    {
      scene:
        'These nodes run SWIM, and their tables show a state instead of a timestamp. Every 2 seconds, each node pings one other node and waits for an ack. A node that gets no ack suspects the member and tells the others. n5 has just been killed.',
      question: 'In whose table will n5 first become suspect?',
      happened: '{who} suspected n5 first, after {first}. After {all}, every table showed n5 as suspect.',
      why: 'The first to suspect n5 is the node that happens to ping it next. Targets are picked at random, so a different random seed often gives a different answer. The suspicion then spreads inside ordinary pings and acks, which is called piggybacking. Each node that receives it starts its own suspicion timer.',
      source: 'SWIM: Das et al. 2002',
    },
  ],
  turn: 'These six nodes run SWIM. Press Play, select a node and kill it. Whose table shows it as suspect first?',
}
