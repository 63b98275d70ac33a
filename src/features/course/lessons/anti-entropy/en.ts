/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node holds a copy of the data, a replica. Every round it compares that with a random node’s, and both keep the newer version. This is anti-entropy. A value’s version is the time of its write. During a partition, n0 wrote a = 9, and two seconds later n5 wrote a = 4. The partition is about to heal.',
      question: 'Which value will the nodes hold in a few rounds?',
      choices: [
        {
          answer: '9 everywhere: more nodes have it',
          reply: 'No node counts votes. Two replicas meet, and compare only their two versions.',
        },
        { answer: '4 everywhere: it was written later', reply: 'Correct.' },
        {
          answer: 'Each side keeps its own value',
          reply: 'The comparisons never stop, so the sides meet as soon as messages get through.',
        },
      ],
      happened: '{holders} now hold a = {value}.',
      picture: 'Each line counts the nodes that hold one value.',
      why: 'Two replicas compare only their versions, and the later write has the newer one. So once the writes stop, all replicas agree: eventual consistency. This rule, last writer wins, has a price: the 9 is gone, and its writer was never told.',
      source: 'Demers et al. 1987',
    },
    {
      scene:
        'Sending all the data every round is wasteful. Now each node sends only its versions, a digest. The receiver answers only if it has newer entries, or wants some. At the moment all six replicas agree.',
      question: 'How many messages will be sent in the next round?',
      hint: 'Each node sends one digest. A digest that shows no difference gets no reply.',
      mistakes: ['The replicas agree, but they cannot know that. A node has to ask to find out.'],
      happened: 'The nodes sent {messages}.',
      picture: 'One arrow leaves each node, and none comes back.',
      why: 'No node knows that all agree, so each still sends its digest. None shows a difference, so none is answered. After a write, an exchange takes up to three messages: digest, reply and the wanted entries. Real values are far larger than versions, so this saves most of the traffic.',
      source: 'van Renesse et al. 2008',
    },
    {
      scene:
        'At second 10, n0 deleted a. A delete is stored as a tombstone (†), which spreads like a value. A tombstone is dropped once it is over 10 seconds old. n5 is cut off until second 25, and still has a = 1.',
      question: 'What becomes of the key a once n5 is back?',
      choices: [
        {
          answer: 'It is deleted at n5 too',
          reply: 'That takes a tombstone, and by second 25 no node has one.',
        },
        {
          answer: 'Only n5 keeps it',
          reply: 'The others have no entry for a, and any version is newer than none.',
        },
        { answer: 'It comes back everywhere', reply: 'Correct.' },
      ],
      happened: '{holders} hold a = {value} again.',
      picture: 'Each line counts the nodes that hold the value, its tombstone or no entry.',
      why: 'Without its tombstone, a node cannot tell a deleted key from one it has never seen. So it takes n5’s old value for a new write. A tombstone must be kept until it has reached every replica. In Cassandra, gc_grace_seconds sets how long it is kept.',
      source: 'Demers et al. 1987',
    },
  ],
  practice:
    'Again, a is deleted at second 10, and n5 is cut off until second 25. Drag the Tombstone slider up until a stays deleted.',
  modelAnswer:
    'This run needs 15 seconds: n5 gets a tombstone just before they are dropped. A tombstone must outlast the longest outage, and the time that it then takes to reach that replica.',
  earlierPractice: [
    'Now tombstones are kept for 30 seconds. Press Play and see whether a stays deleted. Then select a node, and write a key under “Break something”.',
  ],
  notes: {
    aim: 'Replicas converge because versions are totally ordered. A delete must be a version too, and forgetting it is safe only once every replica has it.',
    mistakes: [
      {
        answer: 'The value of the majority wins',
        reply: 'That is quorum replication. Anti-entropy compares two replicas at a time and counts nothing.',
      },
      {
        answer: 'Replicas that agree send nothing',
        reply: 'Agreement is visible only from outside. A node has to ask to find out.',
      },
      {
        answer: 'A deleted key cannot return, because its version is old',
        reply: 'It is old only beside the tombstone. With that gone, there is nothing to compare it with.',
      },
    ],
    pointAt: [
      'The versions, 10.00 against 12.00, and how the majority’s line falls when the partition ends. Ask what would happen if n0’s clock were 5 seconds ahead.',
      'A digest’s card: a version, but no value.',
      'Second 21, when the tombstones vanish everywhere at once. Then the old version, 0.00, spreading from n5.',
    ],
  },
}
