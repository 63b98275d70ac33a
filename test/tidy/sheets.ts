import { at, type Rule, type Source, within } from './source.ts'

const HOME = 'src/ui/scale.css'

const isSheet = ({ path }: Source) => path.endsWith('.css')

/** The families of the scale, each with the properties that take from it. */
const families: readonly (readonly [RegExp, RegExp])[] = [
  [/^(margin|padding)(-.+)?$|^((row|column)-)?gap$/, /^--(space|inset)\b/],
  [/^font-size$|^font$/, /^--text\b/],
  [/^border(-.+)?-radius$/, /^--radius\b/],
  [/^z-index$/, /^--layer\b/],
]

/** A measure of the scale that a part gives another value, for itself and what is in it. */
const MEASURE = /^--(space|inset|text|radius|layer|control)\b/

/** A length in absolute or root units, and a plain number where that is a place in the pile. */
const RAW_LENGTH = /-?\b(?:\d+\.)?\d+(?:rem|px|pt|cm|mm|in|pc|q)\b/gi
const RAW_PLACE = /-?\b\d+\b/g

/**
 * What may stand there all the same: hairlines, which are as thin at any size of type; the units of a picture of its own,
 * which are no pixels of the page; and what touches a hairline and so must be as thin.
 */
const HAIRLINE = /^-?[12]px$|^0(rem|px)?$/
const INSIDE_A_PICTURE = /\btext\b/

/** Where the page may turn over: beyond these widths and heights nothing changes, so that few pictures show everything. */
const TURNS = new Set([
  '22rem',
  '27rem',
  '30rem',
  '34rem',
  '36rem',
  '44rem',
  '56rem',
  '61rem',
  '100rem',
  '38rem',
  '40rem',
  '46rem',
  // The width of the time line from which on its script reckons with two rows.
  '520px',
])

interface Piece {
  readonly text: string
  readonly start: number
}

interface Declaration extends Piece {
  readonly name: string
  readonly selector: string
}

/** Comments and quoted texts as blanks, so that what is left is where it was. */
const bare = (text: string) =>
  text.replace(/\/\*[\s\S]*?\*\/|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, (one) => one.replace(/[^\n]/g, ' '))

/** What a sheet declares, each with what it is declared for, and the conditions that it asks about. */
const read = (source: Source) => {
  const text = bare(source.text)
  const declarations: Declaration[] = []
  const conditions: Piece[] = []
  const open: string[] = []
  for (const { 0: all, 1: piece = '', 2: end, index } of text.matchAll(/([^{};]*)([{};])/g)) {
    const start = index + all.search(/\S/)
    const said = piece.trim()
    const [, name, value] = /^([\w-]+)\s*:\s*([\s\S]*)$/.exec(said) ?? []
    if (end === '{') {
      if (/^@(media|container)\b/.test(said)) conditions.push({ text: said, start })
      open.push(said)
      continue
    }
    if (name && value) declarations.push({ name, text: value, start, selector: open.at(-1) ?? '' })
    if (end === '}') open.pop()
  }
  return { declarations, conditions }
}

const rawIn = ({ name, text, selector }: Declaration): readonly string[] => {
  const [, measures] = families.find(([properties]) => properties.test(name)) ?? []
  const isMeasure = MEASURE.test(name)
  if (!measures && !isMeasure) return []
  const foreign = [...text.matchAll(/var\(\s*(--[\w-]+)/g)]
    .map(([, variable = '']) => variable)
    .filter((variable) => !(measures ?? MEASURE).test(variable))
  const isPlace = /^(z-index|--layer.*)$/.test(name)
  // A name of the scale may end in a number.
  const plain = text.replace(/--[\w-]+/g, '')
  const raw = [...plain.matchAll(isPlace ? RAW_PLACE : RAW_LENGTH)]
    .map(([one]) => one)
    .filter((one) => isPlace || !HAIRLINE.test(one))
  if (name === 'font-size' && INSIDE_A_PICTURE.test(selector)) return foreign
  return [...foreign, ...raw]
}

export const measuresComeFromScale: Rule = {
  sentence: 'every distance, size of type, corner and place in the pile comes from the scale',
  complaints: (sources) =>
    sources
      .filter(within('src'))
      .filter(isSheet)
      .filter(({ path }) => path !== HOME)
      .flatMap((source) =>
        read(source).declarations.flatMap((one) =>
          rawIn(one).map((raw) => at(source, one.start, `${one.name} is ${raw}, which is not of the scale`)),
        ),
      ),
  guilty: [
    { 'src/app/a.css': 'a { padding: 0.5rem }' },
    { 'src/app/a.css': 'a { margin: 0 auto 13px; }' },
    { 'src/app/a.css': 'a { margin-left: calc(-1 * 3px) }' },
    { 'src/app/a.css': 'a { gap: .25rem }' },
    { 'src/app/a.css': 'a { row-gap: var(--space-1); column-gap: 1rem }' },
    { 'src/app/a.css': 'a { padding: var(--space-1) var(--room) }' },
    { 'src/app/a.css': 'a { padding: var(--text-1) }' },
    { 'src/app/a.css': '.a { --inset: 3rem; padding: var(--inset) }' },
    { 'src/ui/a.css': '@layer ui { @media (max-width: 44rem) { b { font-size: 14px } } }' },
    { 'src/ui/a.css': 'b { font: 1rem/1.4 serif }' },
    { 'src/ui/a.css': 'b { font-size: var(--space-4) }' },
    { 'src/views/a.css': 'i { border-radius: 3px }' },
    { 'src/views/a.css': 'i { border-top-left-radius: 0.75rem }' },
    { 'src/views/a.css': 'i { z-index: 3 }' },
    { 'src/views/a.css': '/* { */ i::after { content: "}"; z-index: -1 }' },
  ],
  innocent: [
    { 'src/ui/scale.css': ':root { --space-1: 0.125rem; --layer-top: 4 }' },
    { 'src/app/a.css': 'a { padding: var(--space-1) 0 1px; margin: 0 auto; gap: 2px }' },
    { 'src/app/a.css': 'a { margin-left: calc(-1 * var(--space-3)); margin-top: 1.5em }' },
    { 'src/app/a.css': 'a { padding-bottom: max(var(--space-4), env(safe-area-inset-bottom)) }' },
    { 'src/app/a.css': '.a { --inset: var(--space-2); padding: var(--inset) }' },
    { 'src/app/a.css': 'a { width: 3rem; top: 5px; --lane: 2rem; height: var(--lane) }' },
    { 'src/app/a.css': '/* padding: 3rem */ a { content: "margin: 3rem;" }' },
    { 'src/app/a.css': '.b:hover { border-radius: 50%; border-radius: var(--radius-1) 0 0 }' },
    { 'src/ui/a.css': 'b { font: inherit; font-size: var(--text-2); z-index: var(--layer-bar) }' },
    { 'src/views/a.css': '.mark text { font-size: 12px }' },
    { 'src/views/a.ts': "const css = 'padding: 3rem'" },
  ],
}

export const fewTurns: Rule = {
  sentence: 'the sheets ask about few widths and heights, all of them known',
  complaints: (sources) =>
    sources
      .filter(within('src'))
      .filter(isSheet)
      .flatMap((source) =>
        read(source).conditions.flatMap(({ text, start }) =>
          [...text.matchAll(/(?:\d+\.)?\d+(?:rem|px|em)\b/g)]
            .filter(([length]) => !TURNS.has(length))
            .map(([length]) => at(source, start, `asks about ${length}`)),
        ),
      ),
  guilty: [
    { 'src/app/a.css': '@media (max-width: 43.5rem) { a { top: 0 } }' },
    { 'src/app/a.css': '@layer parts { @container main (width < 700px) { a { top: 0 } } }' },
  ],
  innocent: [
    { 'src/app/a.css': '@media (max-width: 44rem) and (max-height: 40rem) { a { width: 43rem } }' },
    { 'src/app/a.css': '@container timeline (width < 520px) { a { top: 0 } }' },
    { 'src/app/a.css': '/* 43rem */ @media (forced-colors: active) { a { top: 0 } }' },
  ],
}

export const sheetsAreLayered: Rule = {
  sentence: 'every rule of a sheet stands in a layer, so that it does not matter which sheet comes first',
  complaints: (sources) =>
    sources
      .filter(within('src'))
      .filter(isSheet)
      .flatMap((source) => {
        let depth = 0
        const text = bare(source.text)
        return [...text.matchAll(/([^{};]*)([{};])/g)].flatMap(({ 1: piece = '', 2: end, index }) => {
          const isOutside = depth === 0 && end === '{' && !/^@layer\b/.test(piece.trim())
          depth += end === '{' ? 1 : end === '}' ? -1 : 0
          const start = index + Math.max(0, piece.search(/\S/))
          return isOutside ? [at(source, start, `${piece.trim()} stands in no layer`)] : []
        })
      }),
  guilty: [
    { 'src/app/a.css': 'a { top: 0 }' },
    { 'src/app/a.css': '@layer ui { a { top: 0 } }\n@media print { a { top: 0 } }' },
  ],
  innocent: [
    { 'src/app/a.css': '@layer theme, ui;\n@layer ui { @media print { a { top: 0 } } }' },
    { 'src/app/a.css': '/* a { } */\n@layer parts { a:hover { content: "{" } }' },
  ],
}

/** With one such rule, Chromium works out the style of the whole page again whenever an element comes or goes anywhere. */
export const hasNamesItsSubject: Rule = {
  sentence: 'what is styled below a :has() is named by its class or its tag',
  complaints: (sources) =>
    sources
      .filter(within('src'))
      .filter(isSheet)
      .flatMap((source) =>
        [...source.text.matchAll(/:has\(.* (?:\*|:not\(|:[a-z]+-child)/g)].map(({ index }) =>
          at(source, index, 'styles any element below a :has()'),
        ),
      ),
  guilty: [
    { 'src/app/a.css': '.a:has(.b) .c > * { top: 0 }' },
    { 'src/app/a.css': '.a:has(.b) > :not(.c) { top: 0 }' },
  ],
  innocent: [{ 'src/app/a.css': '.a:has(.b) > button:not(.c) { top: 0 }' }],
}
