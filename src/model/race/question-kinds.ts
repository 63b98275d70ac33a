/**
 * Defines Compare's question for each setting: the suggested value, what to time, the cost to compare and the title.
 */

import type { Messages } from '../../locales/index.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { TIMEOUTS } from '../../sim/core/parameters/main-parameter.ts'
import type { Parameter, ParameterValue } from '../../sim/core/parameters/parameter.ts'
import { type Declaration, detectsFailures } from '../../sim/core/protocol.ts'
import { presenterFor } from '../presenters/registry.ts'
import { PROTOCOL } from './describe-change.ts'
import type { Subject } from './progress.ts'

type Title = Exclude<keyof Messages['race']['questions'], 'without'>

/** A setting of the main run. `parameter` is undefined for the protocol, the seed and the loss. */
interface Setting {
  readonly value: ParameterValue | undefined
  readonly parameter: Parameter | undefined
  readonly protocol: Declaration
}

export interface QuestionKind {
  /** Identifies the question among those that one protocol offers. */
  readonly kind: string
  /** The question applies when the runs differ in one of these settings. */
  readonly settings: readonly string[]
  /** Returns the other run's value, if the question is to be offered as a button. */
  suggest?(setting: Setting): ParameterValue | undefined
  /** What the runs race for, if their protocol allows it. */
  readonly goal: 'crash' | 'spread'
  /** The cost to compare in a race to detect a crash. Other races always compare traffic. */
  readonly price: 'traffic' | 'falsePositives'
  /** Set if the change makes false positives likelier. When neither run has had one, the answer still warns of them. */
  readonly isRisky?: true
  /** The key of the question's title, by goal. The default is the goal's generic title. */
  readonly titles?: Partial<Record<Subject['goal'] | 'any', Title>>
  /** Set if the title asks about a lower or a higher value. A change the other way gets the generic title. */
  readonly titleAsks?: 'lower' | 'higher'
}

const LOSS_PERCENT = 20

const halve = ({ value }: Setting): number => Math.ceil(Number(value) / 2)

/** In the order of the buttons. */
export const QUESTION_KINDS: readonly QuestionKind[] = [
  {
    kind: 'timeout',
    settings: TIMEOUTS.filter((name) => name !== 'threshold'),
    suggest: halve,
    goal: 'crash',
    price: 'falsePositives',
    isRisky: true,
    titles: { detect: 'timeout' },
    titleAsks: 'lower',
  },
  {
    kind: 'timeout',
    settings: ['threshold'],
    suggest: halve,
    goal: 'crash',
    price: 'falsePositives',
    isRisky: true,
    titles: { detect: 'threshold' },
    titleAsks: 'lower',
  },
  {
    kind: 'protocol',
    settings: [PROTOCOL],
    suggest: ({ protocol }) => (detectsFailures(protocol) ? presenterFor(protocol).rival : undefined),
    goal: 'crash',
    price: 'traffic',
  },
  {
    kind: 'policy',
    settings: ['policy'],
    suggest: ({ value }) => (value === 'healer' ? 'swapper' : 'healer'),
    goal: 'crash',
    price: 'falsePositives',
  },
  {
    kind: 'exchange',
    settings: ['exchange'],
    suggest: ({ value, parameter }) =>
      value === 'push' && parameter?.kind === 'choice' ? parameter.choices.at(-1) : 'push',
    goal: 'spread',
    price: 'traffic',
  },
  {
    kind: 'fanout',
    settings: ['fanout'],
    suggest: ({ value }) => 2 * Number(value),
    goal: 'spread',
    price: 'traffic',
    titles: { spread: 'fanout' },
    titleAsks: 'higher',
  },
  {
    kind: 'relay',
    settings: ['spread'],
    suggest: ({ value }) => (value === 'relay' ? 'gossip' : 'relay'),
    goal: 'spread',
    price: 'traffic',
    titles: { spread: 'relay' },
  },
  {
    kind: 'loss',
    settings: [LOSS.name],
    suggest: () => LOSS_PERCENT,
    goal: 'crash',
    price: 'falsePositives',
    isRisky: true,
    titles: { any: 'loss' },
  },
  {
    kind: 'seed',
    settings: ['seed'],
    suggest: ({ value }) => Number(value) + 1,
    goal: 'spread',
    price: 'falsePositives',
    titles: { any: 'seed' },
  },
  { kind: 'scale', settings: ['nodes', 'roundMs'], goal: 'crash', price: 'traffic' },
]

/** The fallback for any other difference: compare the detection time and the false positives. */
const OTHER: QuestionKind = { kind: 'other', settings: [], goal: 'crash', price: 'falsePositives' }

/** Returns the question for a setting. Pass undefined unless the runs differ in exactly one setting. */
export function questionKindOf(setting: string | undefined): QuestionKind {
  return QUESTION_KINDS.find(({ settings }) => settings.some((name) => name === setting)) ?? OTHER
}
