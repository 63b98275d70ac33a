/** Lesson titles and the controls around a lesson, in English. */

import type { Format } from '../../../../locales/format.ts'
import { nodeName } from '../../../../locales/node-name.ts'
import type { ByName, CourseHeading } from '../../../../locales/types.ts'

export const enLessonTitles: ByName<CourseHeading> = {
  lecture: {
    title: 'Gossip and failure detection',
    asks: 'How does each of a thousand servers know which are alive?',
    goal: 'Explain how gossip detects failures, and at what price.',
  },
  rumour: {
    title: 'How fast gossip spreads',
    asks: 'How many rounds does it take, and what if the cluster is much larger?',
    goal: 'Estimate how many rounds a rumour needs to reach every node.',
  },
  asking: {
    title: 'Push and pull',
    asks: 'Which reaches the last few nodes sooner?',
    goal: 'Explain why pull reaches the last few nodes sooner than push.',
  },
  noticing: {
    title: 'Detecting a failure',
    asks: 'A node dies. How do the others find out?',
    goal: 'Work out when a node marks a silent member stale.',
  },
  suspicion: {
    title: 'SWIM: suspicion and refutation',
    asks: 'A ping gets no ack. What happens before the node is declared dead?',
    goal: 'Follow a failed ping through indirect probes, suspicion and refutation.',
  },
  patience: {
    title: 'Timeouts and false positives',
    asks: 'How often is a healthy node marked as failed?',
    goal: 'Weigh fast detection against false positives.',
  },
  growing: {
    title: 'Timeouts and cluster size',
    asks: 'What gets worse as a cluster grows?',
    goal: 'Explain why a larger cluster needs a longer timeout.',
  },
  pause: {
    title: 'Process pauses',
    asks: 'A node is paused for a while. What does it believe when it resumes?',
    goal: 'Predict what a node believes when it resumes after a pause.',
  },
  clock: {
    title: 'Clock skew',
    asks: 'Can timestamps from two clocks be compared?',
    goal: 'Explain why counters tolerate a wrong clock and timestamps do not.',
  },
  zombies: {
    title: 'Zombies and cleanup',
    asks: 'How can a cluster forget a dead node for good?',
    goal: 'Explain why a failed member must be remembered before it is removed.',
  },
  healing: {
    title: 'Partitions and healing',
    asks: 'The network has healed. Has the cluster?',
    goal: 'Say when a split cluster reunites, and when it stays split.',
  },
  accused: {
    title: 'Lifeguard: slow nodes and false positives',
    asks: 'A few nodes are slow. Who is declared dead, and what helps?',
    goal: 'Explain how Lifeguard keeps a slow node from evicting healthy ones.',
  },
  learning: {
    title: 'Phi accrual: an adaptive timeout',
    asks: 'The network slows down. Which detector adapts?',
    goal: 'Compare a fixed timeout with one that adapts to the network.',
  },
  topology: {
    title: 'Topologies',
    asks: 'What if a node can only talk to its neighbours?',
    goal: 'Estimate the spread time on a line and on a grid from the diameter.',
  },
  completeness: {
    title: 'Completeness and accuracy',
    asks: 'Is every crash detected, and is every report true?',
    goal: 'Decide whether a failure detector is complete and whether it is accurate.',
  },
  incident: {
    title: 'Reading a real cluster’s logs',
    asks: 'Five Serf agents logged two failures. What happened here?',
    goal: 'Tell from logs what a cluster believed, and what really happened.',
  },
  watchman: {
    title: 'Centralised monitoring',
    asks: 'One node monitors all the others. What if it fails?',
    goal: 'Name what a single monitor saves, and what it risks.',
  },
  replicas: {
    title: 'Keeping replicas in sync',
    asks: 'Which write wins, and can a deleted key come back?',
    goal: 'Explain how replicas converge, and how long a tombstone must be kept.',
  },
  averaging: {
    title: 'Computing a mean by gossip',
    asks: 'How can every node learn the mean, and what does one lost message do?',
    goal: 'Carry out a push-sum step, and use its invariant to predict the result.',
  },
  sampling: {
    title: 'Peer sampling',
    asks: 'Can a cluster hold together if each node knows only a few others?',
    goal: 'Explain why partial views survive mass failure, and what forgetting the dead quickly costs.',
  },
  cost: {
    title: 'The message cost of failure detection',
    asks: 'How many messages does it take to know who is alive?',
    goal: 'Compare how the traffic of failure detectors grows with the cluster.',
  },
}

export const enLessons = ({ number, percent, plural, roughly }: Format) => ({
  units: {
    rounds: (value: number): string => `${number(value)} ${plural(value, 'round', 'rounds')}`,
    ms: (value: number): string => roughly(value),
    nodes: (value: number): string =>
      `${value === 0 ? 'no' : number(value)} ${plural(value, 'node', 'nodes')}`,
    node: (value: number): string => nodeName(value),
    percent: (value: number): string => percent(value / 100),
    messages: (value: number): string => `${number(value)} ${plural(value, 'message', 'messages')}`,
    bytes: (value: number): string => `${number(value)} ${plural(value, 'byte', 'bytes')}`,
    alarms: (value: number): string =>
      `${value === 0 ? 'no' : number(value)} ${plural(value, 'false positive', 'false positives')}`,
    count: (value: number): string => number(value),
  },
  minutes: (count: number): string => `${number(count)} min`,
  done: 'done',
  leave: 'Leave the lesson',
  progress: (step: number, steps: number): string => `Question ${number(step)} of ${number(steps)}`,
  yourTurn: 'Your turn',
  practice: {
    answer: 'Your answer',
    answered: (answer: string): string => `Your answer: ${answer}`,
    answeredFirst: (answer: string): string => `Your first answer: ${answer}`,
    choices: { yes: 'Yes', no: 'No' },
    check: 'Check',
    checking: 'Checking…',
    unchecked: 'Your answer could not be checked. Compare it with this one.',
    needsNumber: 'Write one number, in digits.',
    needsRun: 'Press Play. Your answer is checked when the run shows the result.',
    otherRun: 'You have changed the run. The question is about the original one.',
    overshot: 'That is enough, but so is a shorter time. Move the slider back to find the shortest.',
    onlySlider: 'You have changed something else in the run. Move the task’s slider to return to it.',
    earlier: (task: string): string => `The task used to be: “${task}”`,
    doneEarlier: 'You did that task.',
    oneMore: 'One more question',
    modelAnswer: 'Model answer',
    notYet: 'Not done yet. The page checks your run.',
    done: 'You have done the task.',
    skip: 'Skip the task',
    skipped: 'You skipped the task in “Your turn”.',
  },
  run: 'Run it',
  runClass: 'Run it',
  skip: 'Run without a prediction',
  running: 'Watch the cluster.',
  paused: 'Paused.',
  moreBelow: 'More below',
  skipRun: 'Skip to the end',
  stopped: 'It has happened. What did you see?',
  didNotHappen: (rounds: number): string =>
    `It did not happen in the first ${number(rounds)} ${plural(rounds, 'round', 'rounds')}.`,
  showAnswer: 'Show the answer',
  askWhy: 'Why?',
  because: 'Why',
  next: 'Continue',
  back: 'Back',
  print: 'Print a worksheet',
  printTitle: 'Opens this question and prints it with its graph, without the solution',
  share: {
    label: 'What to share',
    choices: { lesson: 'This lesson', run: 'Only this run' },
    help: 'The link opens the lesson at its start, without your answers.',
  },
  copyAnswers: 'Copy my answers',
  finish: 'Finish',
  finished: 'You have finished this lesson.',
  learnt: 'What you have learnt',
  nextLesson: 'Next lesson',
  toYourRun: 'Go to the playground',
  hands: 'Raise your hands: who expects what?',
  voteNotHandedIn: 'A vote is not handed in.',
  answerMyself: 'Answer for myself',
  away: 'This is not the lesson’s run. Look around as long as you like.',
  comeBack: 'Back to the lesson',
  home: 'Your run',
  branch: (title: string, question: number): string => `${title} (${number(question)})`,
  source: (source: string): string => `Source: ${source}`,
  you: 'you',
  thisRun: 'this run',
  others: 'Grey: the same question, run with other random seeds.',
  youSaid: (answer: string): string => `You said ${answer}.`,
  firstGuess: (answer: string): string => `Your first prediction: ${answer}.`,
  noFirstGuess: 'You first ran this question without a prediction.',
  marks: { right: 'Correct.', close: 'Close enough.', wrong: 'That is not right.' },
  marking: {
    estimate: 'An estimate counts if it is within 20% of the answer, or one slider step.',
    exact: 'In this question, only the nearest value counts.',
  },
  tooHigh: 'It is too high.',
  tooLow: 'It is too low.',
  answerIs: (answer: string): string => `The answer is ${answer}.`,
  noRecord: 'No answer is recorded.',
  noGuess: 'You made no prediction.',
  healthy: {
    falsePositives: 'False positives about healthy nodes',
    ofAll: (count: number): string => `false positives in all: ${number(count)}`,
  },
  tryAnything: 'Change anything you like, and see what happens.',
  goal: (round: number): string => `Goal: ${number(round)}`,
  challenges: {
    one: 'A challenge',
    next: 'Your turn: a challenge',
    leave: 'Leave the challenge',
    failed: 'This attempt failed.',
    unmet: 'Not reached yet.',
    goTo: 'Go to that moment',
    why: 'Why it works',
    comparing: 'Now the same fault is tested against the other configuration.',
    won: (round: number, actions: number): string =>
      actions === 0
        ? `Reached in round ${number(round)}.`
        : `Reached in round ${number(round)}, with ${number(actions)} ${plural(actions, 'action', 'actions')}.`,
    hint: 'A hint',
    solution: 'A solution',
    again: 'Start again',
  },
  slider: 'Your prediction',
  unset: 'Move the slider',
  noPrediction: 'none yet',
  order: {
    help: 'Press them in order. Press again to undo.',
    before: (earlier: string, later: string): string => `In fact, “${earlier}” comes before “${later}”.`,
    you: (place: number): string => `you: ${number(place)}`,
  },
  curve: {
    label: 'Your curve',
    help: 'Draw with a finger or the mouse. Or use the arrow keys: left and right choose the round, up and down the height.',
    at: (round: number, nodes: number): string =>
      `after round ${number(round)}: ${number(nodes)} ${plural(nodes, 'node', 'nodes')}`,
    rounds: 'rounds',
    hint: 'Draw here',
    close: 'Your curve is close enough.',
    differs: (nodes: number, guessed: number | null, actual: number): string =>
      guessed === null
        ? `Your curve never reaches ${number(nodes)} nodes. The run did in round ${number(actual)}.`
        : `Your curve reaches ${number(nodes)} nodes in round ${number(guessed)}. The run did in round ${number(actual)}.`,
    happened: (points: readonly string[]): string => `What happened: ${points.join('; ')}.`,
  },
})
