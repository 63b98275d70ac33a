/** A text cut where its functions begin, so that something can stand beside each. */
export interface TextBlock {
  /** The function that it is; empty for what stands outside of functions. */
  readonly name: string
  readonly lines: readonly TextLine[]
}

export interface TextLine {
  /** From 1. */
  readonly number: number
  /** Where it begins in the text, in characters. */
  readonly start: number
  readonly text: string
}

/** The blocks of a text: one begins behind a blank line, with a line that stands at the rim. */
export function blocksOf(text: string): readonly TextBlock[] {
  const blocks: { name: string; lines: TextLine[] }[] = []
  let start = 0
  let isAfterBlank = true
  text.split('\n').forEach((line, i) => {
    const isBlank = line.trim() === ''
    if (isAfterBlank && /^[^\s})\]]/.test(line)) blocks.push({ name: '', lines: [] })
    const block = blocks.at(-1)
    if (block && !(isBlank && isAfterBlank)) block.lines.push({ number: i + 1, start, text: line })
    if (block?.name === '') block.name = /^function\s+([\w$]+)/.exec(line)?.[1] ?? ''
    isAfterBlank = isBlank
    start += line.length + 1
  })
  return blocks.map(({ name, lines }) => ({
    name,
    lines: lines.at(-1)?.text.trim() === '' ? lines.slice(0, -1) : lines,
  }))
}

/** Whether a block is a function of several lines that is not of the rule itself. */
export function isBeside({ name, lines }: TextBlock, rule: readonly string[]): boolean {
  return name !== '' && lines.length > 1 && !rule.includes(name)
}
