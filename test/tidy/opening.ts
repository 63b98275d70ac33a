/** The opening page has only some of the messages, although their type promises all. This rule closes that gap. */
import { en } from '../../src/locales/en.ts'
import { enLazy } from '../../src/locales/en-lazy.ts'
import { useMessages } from '../../src/ui/messages.ts'
import { isRelative, staticImportsOf, target } from './imports.ts'
import { at, isScript, type Node, nodesOf, type Rule, type Source, within } from './source.ts'

const HOOK = useMessages.name
const LAZY_KEYS = new Set(Object.keys(enLazy).filter((key) => !Object.hasOwn(en, key)))

/** Returns the paths that a file needs at run time: no type imports and no dynamic imports. */
const dependenciesOf = (source: Source) =>
  staticImportsOf(source)
    .filter(({ specifier, isOfTypes }) => isRelative(specifier) && !isOfTypes)
    .map(({ specifier }) => target(source, specifier))

/** Returns the files that are loaded with the opening page. */
const openingFiles = (sources: readonly Source[]): readonly Source[] => {
  const byPath = new Map(sources.map((source) => [source.path, source]))
  const found = new Set<Source>()
  const queue = ['src/main.tsx']
  for (let path = queue.pop(); path !== undefined; path = queue.pop()) {
    const source = byPath.get(path)
    if (!source || found.has(source) || !isScript(source)) continue
    found.add(source)
    queue.push(...dependenciesOf(source))
  }
  return [...found]
}

const child = (node: Node | undefined, key: string) => (node?.[key] ?? undefined) as Node | undefined

/** Returns the text of an identifier or a literal. */
const nameOf = (node: Node | undefined) => String(node?.name ?? node?.value ?? '')

const isTypedAsMessages = (source: Source, node: Node) => {
  const type = child(node, 'typeAnnotation')
  return (
    type?.type === 'TSTypeAnnotation' && /^: Messages( \|.*)?$/.test(source.text.slice(type.start, type.end))
  )
}

/** Returns the names of the properties that hold messages, such as a field of a component's props. */
const messagePropertiesIn = (source: Source) =>
  nodesOf(source, /\bMessages\b/)
    .filter(([node]) => node.key && isTypedAsMessages(source, node))
    .map(([node]) => nameOf(child(node, 'key')))

/**
 * Returns the keys that a file reads from the messages. Without a type checker, the messages are recognised by name:
 * the hook's result, anything declared as `Messages`, and variables initialised from those.
 */
function keysRead(source: Source, properties: readonly string[]): readonly Node[] {
  const nodes = nodesOf(source, new RegExp(`\\b(${[HOOK, 'Messages', ...properties].join('|')})\\b`))
  const names = new Set(properties)
  const hooks = new Set([HOOK])
  const isMessages = (node: Node | undefined): boolean => {
    if (node?.type === 'CallExpression') return hooks.has(nameOf(child(node, 'callee')))
    if (node?.type === 'MemberExpression') return properties.includes(nameOf(child(node, 'property')))
    return node?.type === 'Identifier' && names.has(nameOf(node))
  }
  const isBinding = (node: Node, parent: Node | undefined) =>
    isTypedAsMessages(source, node) ||
    (parent?.id === node && isMessages(child(parent, 'init'))) ||
    (parent?.type === 'Property' &&
      parent.value === node &&
      properties.includes(nameOf(child(parent, 'key'))))
  for (const [node, parent] of nodes) {
    if (node.type === 'ImportSpecifier' && nameOf(child(node, 'imported')) === HOOK)
      hooks.add(nameOf(child(node, 'local')))
    if (node.type === 'Identifier' && isBinding(node, parent)) names.add(nameOf(node))
  }
  return nodes.flatMap(([node, parent]) => {
    if (node.type === 'MemberExpression' && isMessages(child(node, 'object')))
      return child(node, 'property') ?? []
    if (node.type !== 'ObjectPattern' || !isBinding(node, parent)) return []
    return (node.properties as readonly Node[]).flatMap((property) => child(property, 'key') ?? [])
  })
}

const opening = (text: string) => ({ 'src/main.tsx': "import './app/a.tsx'", 'src/app/a.tsx': text })

export const openingReadsLoadedMessages: Rule = {
  sentence: 'the opening page reads no message that is loaded lazily',
  violations: (sources) => {
    const scripts = sources.filter(within('src')).filter(isScript)
    const properties = [...new Set(scripts.flatMap(messagePropertiesIn))]
    return openingFiles(scripts).flatMap((source) =>
      keysRead(source, properties)
        .filter((key) => LAZY_KEYS.has(nameOf(key)))
        .map((key) => at(source, key.start, `reads the lazy message "${nameOf(key)}" on the opening page`)),
    )
  },
  invalid: [
    opening(`const { title, help } = ${HOOK}()`),
    opening(`const a = ${HOOK}().help`),
    opening(`const t = ${HOOK}(); const u = t; const a = u['help']`),
    opening(`import { ${HOOK} as use } from '../ui/a.ts'; const { help: a } = use()`),
    opening('const a = (t: Messages) => t.help.keys'),
    opening('const a = ({ help }: Messages) => help.keys'),
    { ...opening('const a = (props) => props.all.help'), 'src/app/b.ts': 'interface B { all: Messages }' },
    opening('interface B { all: Messages }; const a = ({ all: { help } }: B) => help'),
    { 'src/main.tsx': "export { a } from './views/a.tsx'", 'src/views/a.tsx': `const a = ${HOOK}().help` },
  ],
  valid: [
    opening(`const { title, header } = ${HOOK}(); const a = header.help`),
    { 'src/main.tsx': "const a = await import('./app/a.tsx')", 'src/app/a.tsx': `const a = ${HOOK}().help` },
    { 'src/main.tsx': "import type { A } from './app/a.tsx'", 'src/app/a.tsx': `const a = ${HOOK}().help` },
  ],
}
