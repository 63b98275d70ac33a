/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'These nodes run SWIM: once a second, each pings one other node. A member whose ack is late is suspected. Unless it refutes that within about 4 seconds, it is declared dead. Now n0, n1 and n2 become slow: for 20 seconds, they get every message 6 seconds late. The others are healthy: watch n11.',
      question: 'Will any healthy node be declared dead?',
      choices: [
        {
          answer: 'No: they answer every ping in time',
          reply: 'They do answer in time. But the node that pinged them is slow, and gets the ack late.',
        },
        { answer: 'Yes: a slow node misjudges them', reply: 'Correct.' },
      ],
      happened: 'A slow node declared a healthy one dead, until the refutation arrived.',
      picture: 'The timer of the slow n2 races the refutation of the healthy n11.',
      why: 'A slow node gets an ack too late, so it suspects a healthy member. The member refutes that, but the refutation is late too. The slow node’s suspicion timer runs out first, and it declares the member dead. The fault is in the slow node, but the false positives hit the healthy ones.',
      source: 'Lifeguard: Dadgar et al. 2018',
    },
    {
      scene:
        'The same three nodes are slow, but all now use Lifeguard, the library memberlist’s extension of SWIM. A node now sets each suspicion timeout by how many other nodes confirm the suspicion. Also, a node that misses replies probes more slowly: local health awareness. Watch n11 again.',
      question: 'Will any healthy node be declared dead now?',
      choices: [
        { answer: 'No: the slow nodes wait long enough', reply: 'Correct.' },
        {
          answer: 'Yes: the slow nodes are still slow',
          reply: 'They are. But an unconfirmed suspicion now lasts long enough for the refutation to arrive.',
        },
      ],
      happened: 'No healthy node was declared dead.',
      picture: 'The same race at n2. With Lifeguard, no other node confirms its suspicion of n11.',
      why: 'An unconfirmed suspicion lasts six times as long, and that does most of the work. Healthy nodes get their acks, and do not confirm a slow node’s suspicion. So the refutation arrives in time. After a real crash, everyone’s probes fail. Their confirmations soon shrink the timeout to about 4 seconds again.',
      source: 'Lifeguard: Dadgar et al. 2018',
    },
  ],
  practice:
    'Here the nodes track their local health, but the rest of Lifeguard is off. Is that enough to keep every healthy node from being declared dead? Press Play.',
  practiceHint:
    'Local health slows a node’s probes, but not its suspicion timers. Watch what happens to a node that a slow one suspects.',
  modelAnswer:
    'No. Fewer healthy nodes are declared dead, but some still are. Local health slows down a slow node’s probes, but its suspicions run out as early as before.',
  notes: {
    aim: 'A false positive can be the fault of the observer. Lifeguard, which Consul uses, waits longer on a suspicion that no other node confirms. Its other two measures, local health awareness and telling the suspect in each ping, are not enough here.',
    mistakes: [
      {
        answer: 'Only the slow nodes can be declared dead',
        reply:
          'They are declared dead, but they also probe. Ask what one concludes when no ack arrives in time.',
      },
      {
        answer: 'Lifeguard cannot help: the nodes are as slow as before',
        reply: 'It does not make them faster. It makes them wait, unless other nodes confirm the suspicion.',
      },
    ],
    pointAt: [
      'The race at the slow node n2: its timer runs out while n11’s refutation is still on its way.',
      'The same late ack, and the same late refutation. Only the timer is longer, so the refutation wins.',
    ],
  },
}
