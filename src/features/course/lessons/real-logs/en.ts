/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'These are the logs of five real Serf agents, which run SWIM. They gossip suspicions and verdicts, but log a suspicion only when their own probe fails. Four have logged “Suspect web-2”, one second after another. The suspicion timeout is at least 4 seconds.',
      question: 'When will the four declare web-2 dead?',
      choices: [
        {
          answer: 'One second after another, as they suspected it',
          reply: 'They do not each wait for their own probe. Suspicion and failure both spread by gossip.',
        },
        { answer: 'All at about the same time', reply: 'Correct.' },
        {
          answer: 'Only the first one will',
          reply: 'The first one gossips the failure. Serf logs it on every agent that hears of it.',
        },
      ],
      happened: '{observers} declared it dead in the same second, {after} after the first suspicion.',
      picture: 'Each line is one agent’s log about web-2.',
      why: 'The others had heard of the first suspicion by gossip, long before their own probes failed. That is not logged, so their suspicions look shorter than they were. When the first timeout expires, the verdict spreads by gossip too. Logs show only part of what a cluster does.',
      source: 'Das et al. 2002',
    },
    {
      scene:
        'All four agents have declared web-2 dead. We also have the log of web-2 itself. It has written nothing since the cluster started.',
      question: 'Which cause does its silent log rule out?',
      choices: [
        {
          answer: 'web-2 cannot have crashed',
          reply: 'A crashed process writes nothing, so a silent log fits a crash.',
        },
        {
          answer: 'web-2 cannot be paused',
          reply: 'A paused process writes nothing, so a silent log fits a pause.',
        },
        { answer: 'web-2 cannot be running with its network cut', reply: 'Correct.' },
      ],
      happened: 'web-2 suspected nobody. Later, {observers} saw it alive again.',
      picture: 'The shaded line is the log of web-2 itself.',
      why: 'An agent that is cut off keeps probing, and logs that it suspects the others. The log of web-2 was silent, so it was not running. In fact, we had paused it. When it resumed, it learned that it was accused, and refuted that. Always read the log of the accused, too.',
      source: 'Dadgar et al. 2018',
    },
    {
      scene: 'Now web-4 is suspected. This time we killed the process, and it will not come back.',
      question: 'Will its suspicion last as long as that of the paused web-2?',
      choices: [
        {
          answer: 'Much shorter: it is really dead',
          reply: 'The others do not know that. They only see that no ack arrives.',
        },
        { answer: 'About as long', reply: 'Correct.' },
        {
          answer: 'Much longer: they wait for a refutation',
          reply: 'They waited for one from web-2 too. The timeout is the same for both.',
        },
      ],
      happened:
        'The suspicion lasted {killed} for web-4 and {paused} for web-2. Serf logs only whole seconds.',
      picture: 'Each line is what the logs say about one agent.',
      why: 'A failure detector sees only missing replies, so it treats a pause and a crash alike. “Dead”, which Serf logs as “failed”, is a belief and not a fact. web-2 was declared dead too, and came back without a restart.',
      source: 'Chandra and Toueg 1996',
    },
  ],
  practice:
    'Here are the same faults in the simulator: n1 is paused, then n3 is killed. Press Play. What can you see here that the logs did not show?',
  modelAnswer:
    'You see what really happened, and when: n1 was paused, and n3 was killed. You also see every ping and ack. The logs mostly show what the nodes believed, and both faults ended in the same verdict.',
  notes: {
    aim: 'A log records its writer’s beliefs, not facts. A missing line is evidence too, and a failure detector treats a pause and a crash alike.',
    mistakes: [
      {
        answer: 'Each agent declares the failure on its own schedule.',
        reply:
          'Serf logs an agent’s own failed probes, but not the suspicions it hears of. The gossip between the lines is invisible.',
      },
      {
        answer: '“Failed” means that the process crashed.',
        reply:
          'It means that no ack arrived in time. web-2 was declared failed and came back without a restart.',
      },
    ],
    pointAt: [
      'The four suspicions, one second apart, and then the four failures in one column.',
      'The gap in the log of web-2, and the line “Refuting a suspect message” that ends it.',
      'The two suspicions, of 4 and 5 seconds. Only the paused agent caused TCP timeouts: its kernel still accepted connections.',
    ],
  },
}
