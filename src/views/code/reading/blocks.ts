/** Splits a script into top-level blocks, so that the Go listing can be aligned with each function. */
export interface TextBlock {
  /** The function's name, or empty for top-level code. */
  readonly name: string
  readonly lines: readonly TextLine[]
}

export interface TextLine {
  /** 1-based. */
  readonly number: number
  /** The line's character offset in the source. */
  readonly start: number
  readonly text: string
}

/** A block starts at an unindented line after a blank line. */
export function splitIntoBlocks(text: string): readonly TextBlock[] {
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

/** Whether a block is a multi-line helper function, as opposed to one of the protocol's main functions. */
export function isHelperBlock({ name, lines }: TextBlock, rule: readonly string[]): boolean {
  return name !== '' && lines.length > 1 && !rule.includes(name)
}
