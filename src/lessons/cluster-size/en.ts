/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Four times a second, each node sends its member list to one other node. The timeout is 2.5 seconds. In a cluster of 8, every node detects a failure within that time. This cluster has 32 nodes, and n5 has just been killed.',
      question: 'How long until all the others have detected the failure?',
      happened: 'All the others had marked n5 stale after {after}.',
      why: 'Each node checks the same timeout against its own clock, however many nodes there are. So a larger cluster detects a failure just as quickly. And no failure is missed, because the timestamp of a dead node expires in every list. This property is called completeness.',
      source: 'van Renesse et al. 1998',
    },
    {
      scene:
        'This time no node is killed: all 32 are healthy. Still, a node sometimes marks another node stale, which is a false positive. With 8 nodes, that happens about once in 25 rounds.',
      question: 'How many false positives do 32 nodes produce in 40 rounds?',
      happened: 'There were {alarms}.',
      why: 'In a larger cluster, a timestamp takes longer to spread. The old timestamp often expires before a newer one arrives. Completeness and detection time are unchanged, but accuracy has dropped. To restore it, the nodes must send more messages or use a longer timeout.',
      source: 'van Renesse et al. 1998',
    },
  ],
  turn: 'This cluster has only 8 nodes, with the same timeout. Press Play and count the false positives.',
}
