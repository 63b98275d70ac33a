/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node keeps a table, its member list, with the newest timestamp it has for every member. Every round, each node sends its list to one other node. When a timestamp is 5 seconds old, the timeout expires. The node marks that row stale, and presumes the member dead. n5 has just been killed: watch its timestamp.',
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
      why: 'Gossip carried n5’s last timestamp into every table. No newer one followed, so its time left counted down everywhere. The timeout counts from that timestamp, which n5 wrote shortly before it was killed. So it expires in all tables at once. No message ever said that n5 was dead.',
      source: 'adapted from van Renesse et al. 1998',
    },
    {
      scene:
        'This time two clocks are wrong. n1’s clock is 1 second behind, and n3’s is 1 second ahead. A timestamp’s age is the time on the node’s own clock minus the timestamp. n5 has just been killed.',
      question: 'Which node will mark n5 stale first?',
      happened: '{who} marked n5 stale first, after {first}.',
      picture: 'The blue links are the nodes whose time for n5 is nearly up.',
      why: 'All tables have the same last timestamp of n5, but each node compares it with its own clock. By n3’s clock it is 1 second older, so n3’s timeout expires 1 second early. The others still have time left, and n1 the most. n3 tells nobody: each node decides alone.',
      source: 'adapted from van Renesse et al. 1998',
    },
    {
      scene:
        'This time n5 keeps running, and all clocks are right. But the link between n0 and n5 has just been cut in both directions. All other links work, and the timeout is still 5 seconds.',
      question: 'Who will mark n5 stale?',
      choices: [
        { answer: 'All the others', reply: 'Four nodes still hear from n5 directly.' },
        {
          answer: 'Only n0',
          reply: 'n0 gets nothing from n5 itself. But n5’s timestamp is in every other node’s list too.',
        },
        { answer: 'Nobody', reply: 'Correct.' },
      ],
      happened: 'No node marked n5 stale.',
      picture: 'The shaded arrows take one timestamp of n5 around the cut, through n2.',
      why: 'A new timestamp is a heartbeat: it shows that its node was running at that time. Nodes send their whole lists, so n5’s heartbeats reach n0 through the others. Gossip uses every path that works, and one broken link does not look like a failure.',
      source: 'adapted from van Renesse et al. 1998',
    },
  ],
  practice:
    'Press Play, select a node and kill it. Read its time left in one table, and predict when it goes stale. Then restart it.',
  modelAnswer:
    'A row goes stale 5 seconds after its timestamp was written. After the restart, the node sends newer timestamps. Each node that gets one lists it as alive again.',
  notes: {
    aim: 'A failure is never announced. Each node infers it from silence, by its own clock, and gossip carries heartbeats around a broken link. The paper uses counters, timed from their arrival, so there the timeouts do not expire together, and clock skew does not matter.',
    mistakes: [
      {
        answer: 'One node detects it and tells the others',
        reply:
          'Open a message: it holds timestamps and no verdict. Keep this answer for SWIM, where it is right.',
      },
      {
        answer: 'n1 is first, because its clock is behind',
        reply: 'Write down age = own clock − timestamp, and let the class put in the numbers.',
      },
      {
        answer: 'n0 marks n5 stale when their link is cut',
        reply: 'That holds for direct heartbeats. Ask whose timestamps n0 gets in a list from n2.',
      },
    ],
    pointAt: [
      'n5’s row: the timestamp stops, becomes the same in every table, and its time left runs out.',
      'Every table has the same timestamp, 4.75, but only n3’s is stale. Play on: most follow 1 second later, and n1 after 2.',
      'n5’s row in n0’s table, which keeps being refreshed. At the end, the arrows lead from n5 around the cut, through n2.',
    ],
  },
}
