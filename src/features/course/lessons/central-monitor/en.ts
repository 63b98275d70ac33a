/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Here n0 is the monitor: it detects failures for the whole cluster. Four times a second, each of the others sends it a heartbeat. If a member is silent for 1 second, the monitor declares it dead. It says so in its replies to the next heartbeats. n5 has just been killed.',
      question: 'How long until all nodes know that n5 is dead?',
      hint: 'Add two waits: the monitor’s timeout, and the time until each node’s next heartbeat.',
      mistakes: [
        'That is when the monitor knows. The others learn it from the reply to their next heartbeat.',
      ],
      happened: 'All had detected it after {after}.',
      picture: 'Each line is one node’s belief about n5. The arrows from n0 are its replies.',
      why: 'The monitor waits for the 1-second timeout to expire. Then it informs each node in its reply to that node’s next heartbeat. Centralised monitoring is simple and fast, and needs few messages. But the monitor receives every heartbeat, and becomes a hot spot in a large cluster.',
      source: 'Das et al. 2002',
    },
    {
      scene: 'This time the monitor itself, n0, was killed. Shortly afterwards, n5 was killed too.',
      question: 'Which failures will the others detect in the next 10 seconds?',
      choices: [
        {
          answer: 'Both',
          reply: 'The others only know what the monitor reports, and it no longer reports anything.',
        },
        {
          answer: 'Only one of them',
          reply: 'No node checks the monitor, and only the monitor checks n5.',
        },
        {
          answer: 'Neither',
          reply: 'Correct.',
        },
      ],
      happened: 'After {after}, no node had detected either failure.',
      picture: 'The graph tells of n0. Select any other node: its list has n5 as alive too.',
      why: 'No node checks the monitor, so it is a single point of failure. Once it is down, the others keep trusting its last member list. Failures go undetected: completeness is lost. With gossip, every node shares the work of detection, so no single failure can stop it.',
      source: 'Das et al. 2002',
    },
  ],
  practice:
    'In round 20, the monitor is killed again. Press Play, and restart n0 once it is down. Watch whether the others detect its failure.',
  modelAnswer:
    'No node detects it. The others only copy the monitor’s list, and nobody monitors the monitor. After the restart, n0’s heartbeat counter jumps into the thousands. It starts from the clock, in milliseconds, so that it exceeds every heartbeat from before the crash.',
  notes: {
    aim: 'A central monitor is fast and cheap, but nobody watches it. Its failure costs completeness, which is the reason to distribute detection.',
    mistakes: [
      {
        answer: 'Exactly 1 second',
        reply: 'That is when the monitor knows. The others learn it from the reply to their next heartbeat.',
      },
      {
        answer: 'The others detect at least the monitor’s failure',
        reply:
          'They could, if they timed out its replies. Ask who would then take over, and who would watch that node.',
      },
    ],
    pointAt: [
      'n0’s timeout, and then the replies that carry its verdict to the others.',
      'n0 and n5 are down, but no node has a timer. Select any node: it lists both as alive.',
    ],
  },
}
