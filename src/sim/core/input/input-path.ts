/** Splits the path of an input error into the steps that a message shows. */

/** A run of keys such as `form.right`, or a numbered item such as question 3. Items count from 1. */
export type PathStep = string | { readonly noun: Noun; readonly number: number }
export type Noun = 'question' | 'action' | 'branch' | 'value' | 'item'

const NOUNS: ReadonlyMap<string, Noun> = new Map([
  ['questions', 'question'],
  ['actions', 'action'],
  ['takes', 'branch'],
  ['values', 'value'],
])

/** Turns `questions[2].form.right` into question 3 and `form.right`. */
export function stepsOf(path: string): readonly PathStep[] {
  return path.split(/(?<=\[\d+\])\./).flatMap((part): PathStep[] => {
    const [, keys = '', last = '', index] = /^(?:(.*)\.)?([^.]*)\[(\d+)\]$/s.exec(part) ?? []
    if (index === undefined) return [part]
    const noun = NOUNS.get(last)
    const before = noun ? keys : part.slice(0, part.lastIndexOf('['))
    return [...(before ? [before] : []), { noun: noun ?? 'item', number: Number(index) + 1 }]
  })
}
