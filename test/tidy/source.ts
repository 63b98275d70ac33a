import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from 'vite'

/** A project file. Its path is relative to the root and uses forward slashes. */
export type Source = { readonly path: string; readonly text: string }

/** A small project for a rule to check: path → text. */
export type Project = Readonly<Record<string, string>>

/**
 * An architecture rule. It returns one message for each violation, and comes with examples
 * that it must reject (`invalid`) and accept (`valid`), which proves that it can fail.
 */
export type Rule = {
  readonly sentence: string
  readonly violations: (sources: readonly Source[]) => readonly string[]
  readonly invalid: readonly Project[]
  readonly valid: readonly Project[]
}

/** A generic ESTree node. */
export type Node = { readonly type: string; readonly start: number; readonly end: number } & {
  readonly [key: string]: unknown
}

export const sourcesOf = (project: Project): readonly Source[] =>
  Object.entries(project).map(([path, text]) => ({ path, text }))

export const root = fileURLToPath(new URL('../..', import.meta.url))

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => statSync(join(root, path)).isFile())

export const readHouse = (): readonly Source[] =>
  ['src', 'test', 'scripts']
    .flatMap(filesIn)
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))

export const isScript = ({ path }: Source) => /\.(ts|tsx|mjs)$/.test(path)

export const within =
  (...folders: readonly string[]) =>
  ({ path }: Source) =>
    folders.some((folder) => path.startsWith(`${folder}/`))

const lineAt = (text: string, offset: number) => text.slice(0, offset).split('\n').length

type Parsed = ReturnType<typeof parseSync>

const parsed = new WeakMap<Source, Parsed>()

/** Parses a script and caches the result. A real parser distinguishes comments and strings from code. */
const parse = (source: Source): Parsed => {
  const known = parsed.get(source)
  if (known) return known
  const fresh = parseSync(source.path, source.text)
  const [error] = fresh.errors
  if (error) throw new Error(`${source.path} cannot be parsed: ${error.message}`)
  parsed.set(source, fresh)
  return fresh
}

/** Returns a script's imports and exports, without building its syntax tree. */
export const moduleOf = (source: Source): Parsed['module'] => parse(source).module

const commentsOf = (source: Source): Parsed['comments'] => parse(source).comments

const codes = new WeakMap<Source, string>()

/** The text of a script without its comments. */
const codeOf = (source: Source): string => {
  const known = codes.get(source)
  if (known !== undefined) return known
  let code = ''
  let from = 0
  for (const { start, end } of commentsOf(source)) {
    code += source.text.slice(from, start)
    from = end
  }
  code += source.text.slice(from)
  codes.set(source, code)
  return code
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value

export const childrenOf = (node: Node): readonly Node[] => Object.values(node).flat().filter(isNode)

type Held = readonly [Node, Node | undefined]

/** Returns a node and all its descendants, each with its parent. */
const walk = (node: Node, parent?: Node, found: Held[] = []): readonly Held[] => {
  found.push([node, parent])
  for (const value of Object.values(node))
    if (Array.isArray(value)) {
      for (const child of value) if (isNode(child)) walk(child, node, found)
    } else if (isNode(value)) walk(value, node, found)
  return found
}

const walked = new WeakMap<Source, readonly Held[]>()

/**
 * Returns all nodes of a script, walked once for all rules. Building the tree is ten times slower than
 * reading the text, so a rule names text that must occur, and a script without it yields no nodes.
 */
export const nodesOf = (source: Source, prefilter?: RegExp): readonly Held[] => {
  if (prefilter && !(prefilter.test(source.text) && prefilter.test(codeOf(source)))) return []
  const known = walked.get(source) ?? walk(parse(source).program as unknown as Node)
  walked.set(source, known)
  return known
}

/** Formats a violation with its location, so that an editor can jump to it. */
export const at = (source: Source, offset: number, what: string) =>
  `${source.path}:${lineAt(source.text, offset)} ${what}`
