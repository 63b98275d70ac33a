import { posix } from 'node:path'
import { isScript, moduleOf, type Rule, type Source, within } from './source.ts'

const MOST_LOOSE = 40

const scriptsOf = (sources: readonly Source[]) => sources.filter(within('src')).filter(isScript)

/** The paths that share a key. */
const pathsBy = (entries: readonly (readonly [key: string, path: string])[]) => {
  const paths = new Map<string, readonly string[]>()
  for (const [key, path] of entries) paths.set(key, [...(paths.get(key) ?? []), path])
  return [...paths]
}

/** What a file only passes on has no name there. */
const typesOf = (source: Source) =>
  moduleOf(source)
    .staticExports.flatMap(({ entries }) => entries)
    .filter(({ isType, moduleRequest }) => isType && moduleRequest === null)
    .map(({ exportName }) => [exportName.name ?? '', source.path] as const)

export const oneMeaning: Rule = {
  sentence: 'no two files export a type of the same name',
  complaints: (sources) =>
    pathsBy(scriptsOf(sources).flatMap(typesOf))
      .filter(([, paths]) => paths.length > 1)
      .map(([name, paths]) => `${name} is a type of ${paths.join(' and ')}`),
  guilty: [{ 'src/core/a.ts': 'export interface Step {}', 'src/code/b.ts': 'export type Step = number' }],
  innocent: [
    {
      'src/core/a.ts': 'export interface Step {}',
      'src/run/b.ts': "export type { Step } from '../core/a.ts'",
    },
    { 'src/app/a.tsx': 'interface Props {}', 'src/app/b.tsx': 'interface Props {}' },
  ],
}

const folderWith = (folder: string, scripts: number) =>
  Object.fromEntries(Array.from({ length: scripts }, (_, i) => [`${folder}/${i}.ts`, '']))

export const noDrawers: Rule = {
  // The words of a subject stand once for each language, side by side.
  sentence: `no folder of src but that of the words has more than ${MOST_LOOSE} loose scripts`,
  complaints: (sources) =>
    pathsBy(scriptsOf(sources).map(({ path }) => [posix.dirname(path), path]))
      .filter(([folder, paths]) => folder !== 'src/locales' && paths.length > MOST_LOOSE)
      .map(([folder, paths]) => `${folder} has ${paths.length} scripts: give some a folder of their own`),
  guilty: [folderWith('src/fleet', MOST_LOOSE + 1)],
  innocent: [{ ...folderWith('src/fleet', MOST_LOOSE), ...folderWith('src/fleet/crowd', MOST_LOOSE) }],
}
