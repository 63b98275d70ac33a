/** What the side panel suggests trying with each protocol and in a large cluster, in English. */
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

/** `holds` explains a node's table and its headings. Both texts must be true under any settings. */
const protocols: ByName<{ readonly holds: string; readonly question: string }> = {
  timestamps: {
    holds: 'Each node lists when every member was last known alive.',
    question: 'What becomes of a dead node’s timestamp?',
  },
  rumour: {
    holds: 'A node has heard the rumour or not. It passes it on until it loses interest.',
    question: 'Does everyone hear it?',
  },
  heartbeats: {
    holds: 'Each node lists every member’s heartbeat counter, and the local time at which it last grew.',
    question: 'What if a counter stops?',
  },
  phi: {
    holds:
      'Each node lists every member’s heartbeat, a counter. φ says how overdue the next one is. The bar runs out as φ nears the threshold.',
    question: 'How fast does φ rise?',
  },
  redis: {
    holds:
      'Each node lists who is alive, and how many others report a member as failing. A ping asks “are you there?” and shares part of the list.',
    question: 'How many reports does it take?',
  },
  'all-to-all': {
    holds: 'Each node lists every member’s latest heartbeat, a numbered “I am alive”, and when it arrived.',
    question: 'Who detects a failure first?',
  },
  ring: {
    holds:
      'Each node lists all members, but sends its heartbeat, a numbered “I am alive”, only to the next in the ring.',
    question: 'How do the rest hear of a failure?',
  },
  central: {
    holds:
      'n0 lists everyone’s latest heartbeat, a numbered “I am alive”. The others hold copies of its list.',
    question: 'Who notices if n0 dies?',
  },
  swim: {
    holds:
      'Each node lists who is alive, and checks with a ping: “are you there?” An incarnation is a version number that a member raises to deny that it has failed.',
    question: 'What if a ping gets no answer?',
  },
  'anti-entropy': {
    holds:
      'Each node holds a copy of the keys a, b and c. A value’s version is the time at which it was written.',
    question: 'Which of two values wins?',
  },
  'push-sum': {
    holds:
      'The nodes want the mean of their own values. Each holds a sum and a weight, and estimates sum ÷ weight.',
    question: 'How soon do they agree?',
  },
  'peer-sampling': {
    holds:
      'Each node knows only the members in its table, its view. An entry’s age counts the exchanges it has survived.',
    question: 'Is a dead node ever forgotten?',
  },
}

export const enSuggestions = ({ number, plural }: Format) => ({
  protocols,
  question: 'What happens when a node dies?',
  buttons: {
    kill: 'Kill a node',
    killMonitor: 'Kill the monitor',
    write: 'Change a value',
    replay: 'Watch from the start',
  },
  original:
    'This is the original’s rule: a node that receives a list sends its own to every member, and each of them does the same. Playback pauses before the rounds become slow.',
  namedLesson: (title: string): string => `Take the lesson “${title}”`,
  lesson: 'Take the lesson',
  size: {
    timeout: (timeout: string, stamp: string): string =>
      `The timeout is ${timeout} at this size, because a ${stamp} needs longer to reach everyone. With a short one, running nodes would be presumed dead.`,
    question: (nodes: number, stamp: string): string =>
      `How many rounds does a ${stamp} need to reach ${number(nodes)} nodes?`,
    answer: (nodes: number, rounds: number): string =>
      `${number(nodes)} nodes took ${number(rounds)} ${plural(rounds, 'round', 'rounds')}. All who have it pass it on, so twice the nodes need only a round or so more.`,
    follow: 'Follow one',
  },
})
