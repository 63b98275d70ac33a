/**
 * Debugging tasks. Each plants one bug in a protocol's script, and the student finds it from the cluster's
 * behaviour. Any script counts as fixed if it cures the symptom (experiments/grading/symptom-tests.ts) and the
 * cluster still works.
 */
export interface Task {
  readonly name: string
  /** The fragment of the original script that `wrong` replaces. */
  readonly right: string
  readonly wrong: string
}

/** The protocol whose script the tasks modify. */
export const TASK_PROTOCOL = 'timestamps'

/** Ordered from the most obvious bug to the most subtle. */
export const TASKS: readonly Task[] = [
  { name: 'mute', right: '\n  for (const id of selectRandomNode(fanout)) Call(id)', wrong: '' },
  { name: 'unstamped', right: '\n  memberList[self] = max(now(), memberList[self])', wrong: '' },
  { name: 'backward', right: 'list[id] > memberList[id]', wrong: 'list[id] < memberList[id]' },
  { name: 'thrifty', right: 'selectRandomNode(fanout)', wrong: 'selectRandomNode(1)' },
  {
    name: 'loyal',
    right: "pick(callable(), count, 'target')",
    wrong: "pick([callable()[0]], count, 'target')",
  },
  {
    name: 'hoarder',
    right: 'if (age > limit) memberList[id] = ABSENT\n    else alarm',
    wrong: 'if (age <= limit) alarm',
  },
  { name: 'undead', right: '(onlyMyself || isOld)', wrong: 'onlyMyself' },
  { name: 'credulous', right: '!isNewer || !isFresh', wrong: '!isNewer' },
  { name: 'oversleeper', right: '\n    alarm = min(alarm, list[id] + tFailMs)', wrong: '' },
  { name: 'punctual', right: 'age <= tFailMs', wrong: 'age < tFailMs' },
]

/** Returns the script with the task's bug planted in it. */
export function plantBug(text: string, { right, wrong }: Task): string {
  return text.replace(right, () => wrong)
}
