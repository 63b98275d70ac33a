// Renders docs/figures.md and checks whether it is up to date.
/** @typedef {import('./tables.mjs').Table} Table */
/** @typedef {import('./tables.mjs').Row} Row */

/** The placeholder for a figure that was not measured. */
const UNMEASURED = '?'

/** @param {readonly Table[]} tables @returns {readonly string[]} The distinct command lines that the tables need. */
export const linesOf = (tables) => [
  ...new Set(tables.flatMap(({ rows }) => rows).flatMap(({ asks }) => asks)),
]

/** @param {readonly string[]} cells */
const line = (cells) => `| ${cells.join(' | ')} |`

/**
 * Renders a table row. `answer` returns the output of a command line, or undefined if it was not run.
 * @param {Table} table
 * @param {Row} row
 * @param {(line: string) => unknown} answer
 */
const rowOf = ({ columns, asksBeside = false }, { says, asks, finds }, answer) => {
  const answers = asks.map(answer)
  const found = answers.includes(undefined)
    ? Array(columns.length - says.length).fill(UNMEASURED)
    : finds(...answers)
  return line([...says, ...found, ...(asksBeside ? asks.map((asked) => `\`lab ${asked}\``) : [])])
}

/**
 * @param {Table} table
 * @param {(line: string) => unknown} answer
 */
const section = (table, answer) => {
  const { title, about, columns, rows, asksBeside = false, after } = table
  const heads = [...columns, ...(asksBeside ? ['command'] : [])]
  const body = [line(heads), line(heads.map(() => '---')), ...rows.map((row) => rowOf(table, row, answer))]
  return [`## ${title}`, about, body.join('\n'), ...(after ? [after] : [])].join('\n\n')
}

const head = `# Figures

Use this page to judge how far you can trust the simulator. It compares simulated results with published figures and real clusters.

To reproduce a figure, run its command in a clone of the repository. You get the same result on every machine. In the first table, \`lab\` is
short for \`npm run -s lab --\`. To measure many figures at once:

    npm run figures              # measures them all in a few minutes, and rewrites this page
    npm run figures -- --check   # checks only the figures that are quick to measure`

/**
 * @param {readonly Table[]} tables
 * @param {(line: string) => unknown} answer
 */
export const pageOf = (tables, answer) =>
  `${[head, ...tables.map((table) => section(table, answer))].join('\n\n')}\n`

/**
 * Returns the lines in which the page differs from the expected text. Unmeasured figures match anything.
 * @param {string} page
 * @param {string} expected
 * @returns {readonly string[]}
 */
export const outOfDate = (page, expected) => {
  const [is, should] = [page, expected].map((text) => text.split('\n'))
  const places = Math.max(is?.length ?? 0, should?.length ?? 0)
  return Array.from({ length: places }, (_, i) => i).flatMap((i) =>
    fits(is?.[i], should?.[i])
      ? []
      : [`line ${i + 1} is ${is?.[i] ?? 'nothing'}, expected ${should?.[i] ?? 'nothing'}`],
  )
}

/** @param {string | undefined} is @param {string | undefined} should */
const fits = (is, should) => {
  if (is === undefined || should === undefined) return false
  const [found, wanted] = [is, should].map((text) => text.split(' | '))
  return (
    found?.length === wanted?.length &&
    wanted?.every((cell, i) =>
      cell.replace(/ \|$/, '') === UNMEASURED ? found?.[i] !== '' : found?.[i] === cell,
    )
  )
}
