/** The course's pages and the plans for a class, in English. */
import type { Format } from '../../../../locales/format.ts'
import type { ByName, PlanText } from '../../../../locales/types.ts'

const chapters: ByName<string> = {
  spreading: 'Spreading information',
  heartbeats: 'Heartbeats and timeouts',
  swim: 'SWIM',
  systems: 'Real systems',
  beyond: 'Gossip beyond membership',
}

const lecture: PlanText = {
  title: 'Lecture plan',
  about: 'From a rumour to SWIM, in questions for the whole room.',
  lead: 'Gossip and failure detection in 50 minutes, with no prior knowledge. For each question, take a show of hands, run it, and let a student explain before you show why. Open the playlist and press P to present; a clicker then steps through all the questions.',
  steps: {
    problem: {
      title: 'The problem',
      does: 'A thousand servers, and any of them may crash. How does each know which are alive? Collect ideas, and keep “one monitor” and “everyone tells everyone” on the board.',
    },
    spread: {
      title: 'Gossip is fast',
      does: 'Have students sketch the curve for 64 nodes on paper first. Write down log₂ n + ln n + 1, and evaluate it for a million nodes: about 35 rounds.',
    },
    pull: {
      title: 'Push and pull',
      does: 'Derive p → p² for pull: a node stays uninformed only if the node that it asks is uninformed too.',
    },
    detect: {
      title: 'Detecting a failure',
      does: 'Now the rumour is “I am still here”. Read one member list aloud, and define heartbeat and T_fail.',
    },
    accuracy: {
      title: 'Accuracy',
      does: 'Nothing fails, yet members are marked stale. With the first explanation, drag the Timeout slider up until the false positives are gone, and ask what that costs. If you are short of time, skip the second question.',
    },
    completeness: {
      title: 'Completeness',
      does: 'Return to “one monitor”. Define completeness beside accuracy. With unbounded delays no detector has both, so real ones keep completeness and make mistakes rare.',
    },
    swim: {
      title: 'SWIM',
      does: 'Let neighbours agree on the order of the five events. Then ask why only n5 may raise its own incarnation number.',
    },
    cost: {
      title: 'The price',
      does: 'Return to “everyone tells everyone”. For a thousand servers, compare 999,000 messages a round with SWIM’s 2,000.',
    },
    summary: {
      title: 'Summary',
      does: 'Each student writes down one way to get fewer false positives, and its price. Set the rest of chapters 2 and 3 as homework.',
    },
  },
}

const lab: PlanText = {
  title: 'Lab plan',
  about: 'Students predict, calculate, break and repair a failure detector. Prints as a handout.',
  lead: 'Heartbeats and timeouts in 90 minutes, after the lecture or chapter 1. Work in pairs at one browser, and swap at each step. Everything below is in chapter 2 of the Lessons page or its “Terms and practice”, which mark what you have done.',
  steps: {
    predict: {
      title: 'Predict',
      does: 'Agree on each prediction before you run it, and leave the challenges for later. Hand in: the text from “Copy my answers” at the end of each lesson, and one sentence on a prediction that was wrong.',
    },
    calculate: {
      title: 'Calculate',
      does: 'Solve both exercises on paper, then enter your answers. Hand in: the merged table, with a reason for each row.',
    },
    break: {
      title: 'Break the detector',
      does: 'Each cluster opens ready, and one action is enough. Hand in: what you did, what the final picture shows, and which assumption of the protocol it violates.',
    },
    tune: {
      title: 'Tune it',
      does: 'Add the loss, and watch it cause a false positive. Then change one setting at a time until the goal is reached. Hand in: your settings, and what they cost in messages.',
    },
    debug: {
      title: 'Repair the code',
      does: 'Each script has one bug, and your fix must not cause another. Watch the cluster before you read the code. Hand in: each corrected line, and the symptom that led you to it.',
    },
    discuss: {
      title: 'Discuss',
      does: 'Compare with another pair. Which of today’s faults cost completeness, and which cost accuracy?',
    },
  },
}

export const enCourse = ({ number, plural }: Format) => ({
  answeredVersion: {
    earlier: 'You gave this answer to an earlier version of the question.',
    unknown: 'The question may have changed since you gave this answer.',
  },
  lead: 'A short course on gossip. In each lesson you make a prediction, then see what happens.',
  start: 'Start here',
  resume: (done: number, lessons: number): string => `Continue · ${number(done)} of ${number(lessons)} done`,
  resumeLesson: (count: number, questions: number): string =>
    `Continue · ${number(count)} of ${number(questions)} answered`,
  allDone: 'You have finished every lesson.',
  contents: 'Chapters',
  chapters,
  chapter: (place: number, title: string): string => `${number(place)}. ${title}`,
  answered: (count: number, questions: number): string => `${number(count)} of ${number(questions)} answered`,
  count: (done: number, lessons: number): string => `${number(done)} of ${number(lessons)}`,
  unsolved: 'not solved yet',
  terms: 'Terms',
  practiceHeading: 'Terms and practice',
  practiceLink: (done: number, all: number): string =>
    done === 0 ? 'Terms and practice' : `Terms and practice · ${number(done)} of ${number(all)} done`,
  labAsks: 'Can your own protocol survive crashes, partitions and wrong clocks?',
  /** On a learning platform, when a lesson was finished inside another lesson's entry. */
  openEntry: (title: string): string =>
    `To have “${title}” marked as completed, open its own entry in the course menu, in this browser. In another browser, first open the entry that you are in now. You need not repeat the lesson.`,
  /** On a learning platform. The lessons' titles follow. */
  onlyInBrowser:
    'The platform could not store all your answers, so some stay only in this browser. Use “Copy my answers” at the end of these lessons: ',
  practice: {
    exercise: (count: number): string => plural(count, 'Exercise', 'Exercises'),
    challenge: (count: number): string => plural(count, 'Challenge', 'Challenges'),
    task: (count: number): string => plural(count, 'Coding task', 'Coding tasks'),
  },
  teach: {
    heading: 'For lecturers',
    lead: 'Plans and tools for your class. The notes below give away the answers.',
    notes: 'Teacher’s notes',
    printNotes: 'Print the notes',
    aim: 'Aim',
    mistakes: 'Wrong answers',
    pointAt: 'Point at',
    challenge: (title: string): string => `Challenge: ${title}`,
  },
  plans: { lecture, lab },
  startLecture: 'Open all questions as a playlist',
  printPlan: 'Print the plan',
  period: (from: number, to: number): string => `${number(from)}–${number(to)} min`,
  question: (lesson: string, place: number): string => `${lesson}, question ${number(place)}`,
})
