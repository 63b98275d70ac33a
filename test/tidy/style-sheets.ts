import { at, type Rule, type Source, within } from './source.ts'

const isSheet = ({ path }: Source) => path.endsWith('.css')

/** Blanks out comments and strings, preserving the positions of everything else. */
const bare = (text: string) =>
  text.replace(/\/\*[\s\S]*?\*\/|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, (one) => one.replace(/[^\n]/g, ' '))

export const sheetsAreLayered: Rule = {
  sentence: 'every CSS rule is in a layer, so the order of style sheets does not matter',
  violations: (sources) =>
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
          return isOutside ? [at(source, start, `${piece.trim()} is in no layer`)] : []
        })
      }),
  invalid: [
    { 'src/app/a.css': 'a { top: 0 }' },
    { 'src/app/a.css': '@layer ui { a { top: 0 } }\n@media print { a { top: 0 } }' },
  ],
  valid: [
    { 'src/app/a.css': '@layer theme, ui;\n@layer ui { @media print { a { top: 0 } } }' },
    { 'src/app/a.css': '/* a { } */\n@layer parts { a:hover { content: "{" } }' },
  ],
}

/**
 * A single such rule makes Chromium recalculate the whole page's style whenever an element is added or
 * removed.
 */
export const hasNamesItsSubject: Rule = {
  sentence: 'what is styled below a :has() is named by its class or its tag',
  violations: (sources) =>
    sources
      .filter(within('src'))
      .filter(isSheet)
      .flatMap((source) =>
        [...source.text.matchAll(/:has\(.* (?:\*|:not\(|:[a-z]+-child)/g)].map(({ index }) =>
          at(source, index, 'styles any element below a :has()'),
        ),
      ),
  invalid: [
    { 'src/app/a.css': '.a:has(.b) .c > * { top: 0 }' },
    { 'src/app/a.css': '.a:has(.b) > :not(.c) { top: 0 }' },
  ],
  valid: [{ 'src/app/a.css': '.a:has(.b) > button:not(.c) { top: 0 }' }],
}
