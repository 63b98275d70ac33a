import { at, commentsOf, isScript, lineOf, nodesOf, type Rule, type Source, within } from './source.ts'

const scriptsOfSrc = (sources: readonly Source[]) => sources.filter(within('src')).filter(isScript)

const mostLines = 300

export const shortFiles: Rule = {
  sentence: `no file of src is over ${mostLines} lines`,
  complaints: (sources) =>
    sources
      .filter(within('src'))
      .map(({ path, text }) => ({ path, lines: text.replace(/\n$/, '').split('\n').length }))
      .filter(({ lines }) => lines > mostLines)
      .map(({ path, lines }) => `${path} has ${lines} lines`),
  guilty: [
    { 'src/core/a.ts': 'x\n'.repeat(mostLines + 1) },
    { 'src/app/page.css': 'x\n'.repeat(mostLines).concat('x') },
  ],
  innocent: [{ 'src/core/a.ts': 'x\n'.repeat(mostLines) }, { 'test/a.test.ts': 'x\n'.repeat(1000) }],
}

export const noEnums: Rule = {
  sentence: 'there is no enum, which is neither a type nor plain data',
  complaints: (sources) =>
    scriptsOfSrc(sources).flatMap((source) =>
      nodesOf(source, /\benum\b/)
        .filter(([{ type }]) => type === 'TSEnumDeclaration')
        .map(([{ start }]) => at(source, start, 'declares an enum')),
    ),
  guilty: [{ 'src/core/a.ts': 'enum Kind { A }' }, { 'src/core/a.ts': 'export const enum Kind { A }' }],
  innocent: [{ 'src/core/a.ts': "// Not an enum Kind { A }.\nexport type Kind = 'a'" }],
}

export const noDefaults: Rule = {
  sentence: 'everything is exported by its name',
  complaints: (sources) =>
    scriptsOfSrc(sources).flatMap((source) =>
      nodesOf(source, /\bexport\s*(default\b|\{[^}]*\bdefault\b)/)
        .filter(
          ([{ type, exported }]) =>
            type === 'ExportDefaultDeclaration' ||
            (type === 'ExportSpecifier' && (exported as { name?: string }).name === 'default'),
        )
        .map(([{ start }]) => at(source, start, 'exports a default')),
    ),
  guilty: [
    { 'src/core/a.ts': 'export default 3' },
    { 'src/views/a.tsx': 'export default function View() {}' },
    { 'src/core/a.ts': 'const a = 3\nexport { a as default }' },
  ],
  innocent: [
    { 'src/core/a.ts': 'export const standard = 3 // not export default 3' },
    { 'vite.config.ts': 'export default {}' },
  ],
}

/** Where a type may stand. */
const ANY_TYPE = /([:<|&,=?([]|\b(as|extends|is))\s*any\b/

export const anySaysWhy: Rule = {
  sentence: 'an `any` says why, on its line or on the line above',
  complaints: (sources) =>
    scriptsOfSrc(sources).flatMap((source) => {
      const found = nodesOf(source, ANY_TYPE).filter(([{ type }]) => type === 'TSAnyKeyword')
      if (found.length === 0) return []
      const said = new Set(
        commentsOf(source)
          .filter(({ value }) => /\p{L}{2,}.*\p{L}{2,}/u.test(value))
          .flatMap(({ start, end }) => [lineOf(source.text, start), lineOf(source.text, end)]),
      )
      return found
        .filter(([{ start }]) => {
          const line = lineOf(source.text, start)
          return !said.has(line) && !said.has(line - 1)
        })
        .map(([{ start }]) => at(source, start, 'has an `any` without a reason'))
    }),
  guilty: [
    { 'src/core/a.ts': 'const a: any = 3' },
    { 'src/core/a.ts': 'const a = b as any //' },
    { 'src/core/a.ts': '// The reason is too far away.\n\nconst a: any[] = []' },
  ],
  innocent: [
    { 'src/core/a.ts': '// Whatever structured clone gives back.\nconst a: any = 3' },
    { 'src/core/a.ts': 'const a: any = 3 // whatever structured clone gives back' },
    { 'src/core/a.ts': '/**\n * Whatever it is.\n */\nconst a: any = 3' },
    { 'src/core/a.ts': 'const any = "any"' },
  ],
}

const PUTTING_OFF = /\b(TODO|FIXME|XXX|HACK)\b/i

export const nothingPutOff: Rule = {
  sentence: 'no comment puts work off',
  complaints: (sources) =>
    sources
      .filter(isScript)
      // Hardly a file has such a word anywhere, and the others need not be parsed.
      .filter(({ text }) => PUTTING_OFF.test(text))
      .flatMap((source) =>
        commentsOf(source)
          .filter(({ value }) => PUTTING_OFF.test(value))
          .map(({ start }) => at(source, start, 'puts work off')),
      ),
  guilty: [
    { 'src/core/a.ts': '// TODO: the rest' },
    { 'test/a.test.ts': '/* fixme */' },
    { 'scripts/a.mjs': '/** XXX */' },
  ],
  innocent: [{ 'src/core/a.ts': "const word = 'TODO' // all done" }],
}

const LITERALS = new Set(['ObjectExpression', 'ArrayExpression'])

export const nothingSpreadForLooks: Rule = {
  sentence: 'no object or list is written only to be spread into the one around it',
  complaints: (sources) =>
    sources.filter(isScript).flatMap((source) =>
      nodesOf(source, /\.\.\.[{[]/)
        .filter(([{ type, argument }]) => /^(JSX)?Spread/.test(type) && LITERALS.has(typeOf(argument)))
        .map(([{ start }]) => at(source, start, 'spreads what it could write at once')),
    ),
  guilty: [
    { 'src/core/a.ts': 'const a = { ...{ b, c }, d }' },
    { 'test/a.test.ts': 'const a = [...[b, c], d]' },
    { 'src/views/a.tsx': 'const a = <b {...{ c, d }} />' },
  ],
  innocent: [{ 'src/core/a.ts': 'const a = { ...b, ...(c ? { d } : {}), e: [...[1, 2].map(f)] }' }],
}

const typeOf = (node: unknown): string => (node as { type?: string } | null)?.type ?? ''
