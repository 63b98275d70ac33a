import { importsOf, isRelative, target } from './imports.ts'
import { isScript, type Rule, type Source, within } from './source.ts'

/** Returns the import graph of src, including type imports. */
const graphOf = (sources: readonly Source[]): ReadonlyMap<string, readonly string[]> => {
  const scripts = sources.filter(within('src')).filter(isScript)
  const paths = new Set(scripts.map(({ path }) => path))
  return new Map(
    scripts.map((source) => [
      source.path,
      importsOf(source)
        .flatMap(({ specifier }) => (specifier && isRelative(specifier) ? [target(source, specifier)] : []))
        .filter((path) => paths.has(path)),
    ]),
  )
}

/** Returns a shortest import cycle through a file, or null if there is none. */
const circleThrough = (
  start: string,
  graph: ReadonlyMap<string, readonly string[]>,
): readonly string[] | null => {
  const ways: (readonly [string, ...string[]])[] = [[start]]
  const seen = new Set<string>()
  for (const way of ways)
    for (const next of graph.get(way[0]) ?? []) {
      if (next === start) return [start, ...way].reverse()
      if (seen.has(next)) continue
      seen.add(next)
      ways.push([next, ...way])
    }
  return null
}

export const noCircles: Rule = {
  sentence: 'there are no import cycles, not even of types',
  violations: (sources) => {
    const graph = graphOf(sources)
    const reported = new Set<string>()
    return [...graph.keys()].sort().flatMap((path) => {
      const circle = reported.has(path) ? null : circleThrough(path, graph)
      for (const member of circle ?? []) reported.add(member)
      return circle ? [circle.join(' → ')] : []
    })
  },
  invalid: [
    { 'src/sim/core/a.ts': "import { b } from './b.ts'", 'src/sim/core/b.ts': "import { a } from './a.ts'" },
    {
      'src/sim/core/a.ts': "import type { B } from './b.ts'",
      'src/sim/core/b.ts': "export type { C } from './c.ts'",
      'src/sim/core/c.ts': "type A = import('./a.ts').A",
    },
    {
      'src/sim/core/z.ts': "import './a.ts'",
      'src/sim/core/a.ts': "import './b.ts'",
      'src/sim/core/b.ts': "export const c = () => import('./a.ts')",
    },
    { 'src/sim/core/a.ts': "import { a } from './a.ts'" },
  ],
  valid: [
    {
      'src/sim/core/a.ts': "import './b.ts'; import './c.ts' // import './a.ts'",
      'src/sim/core/b.ts': "import './c.ts'",
      'src/sim/core/c.ts': '',
    },
    {
      'src/sim/core/a.ts': "import './gone.ts'",
      'test/a.ts': "import './b.ts'",
      'test/b.ts': "import './a.ts'",
    },
  ],
}
