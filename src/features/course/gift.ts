/** Writes questions in GIFT, a text format that Moodle imports. */
import { showControls } from '../../sim/core/input/control-characters.ts'

export interface GiftQuestion {
  readonly title: string
  readonly text: string
  readonly answers: GiftAnswers
  /** Shown after any answer. */
  readonly why: string
}

interface Range {
  readonly value: number
  readonly tolerance: number
}

export type GiftAnswers =
  | {
      readonly kind: 'choice'
      readonly options: readonly { readonly text: string; readonly reply: string }[]
      readonly right: number
    }
  | {
      readonly kind: 'number'
      /** Moodle shows its value as the correct answer. */
      readonly right: Range
      /** Other answers that get full marks. */
      readonly accepted?: Range
      /** Wrong answers that get their own feedback. */
      readonly wrong?: readonly (Range & { readonly reply: string })[]
    }
  | { readonly kind: 'word'; readonly right: string }
  /** The events in their right order. */
  | { readonly kind: 'order'; readonly events: readonly string[] }

export function writeGift(questions: readonly GiftQuestion[]): string {
  return questions
    .map(
      ({ title, text, answers, why }) =>
        `::${escaped(title)}:: ${escaped(text)} {${writeAnswers(answers)}\n  ####${escaped(why)}\n}\n`,
    )
    .join('\n')
}

function writeAnswers(answers: GiftAnswers): string {
  switch (answers.kind) {
    case 'choice':
      return answers.options
        .map(
          ({ text, reply }, at) =>
            `\n  ${at === answers.right ? '=' : '~'}${escaped(text)}#${escaped(reply)}`,
        )
        .join('')
    case 'number': {
      const wrong = (answers.wrong ?? []).map((one) => `\n  =%0%${writeRange(one)}#${escaped(one.reply)}`)
      const right = writeRange(answers.right)
      const others = answers.accepted ? [`\n  =${writeRange(answers.accepted)}`, ...wrong] : wrong
      return others.length === 0 ? `#${right}` : `#\n  =${right}${others.join('')}`
    }
    case 'word':
      return `=${escaped(answers.right)}`
    case 'order':
      // Moodle shuffles the left side, and offers the right side in a menu.
      return answers.events.map((event, at) => `\n  =${escaped(event)} -> ${at + 1}`).join('')
  }
}

function writeRange({ value, tolerance }: Range): string {
  return [value, tolerance].map((number) => Number(number.toFixed(8))).join(':')
}

function escaped(text: string): string {
  return showControls(text, '\n')
    .replace(/[~=#{}:\\]/g, '\\$&')
    .replaceAll('\n', '\\n')
}
