/** What the editor knows about the teaching language: its syntax, its names with their help, its errors. */
import type { Completion, CompletionResult, CompletionSource } from '@codemirror/autocomplete'
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript'
import { syntaxTree } from '@codemirror/language'
import type { Diagnostic as EditorDiagnostic } from '@codemirror/lint'
import type { Extension, Text } from '@codemirror/state'
import { hoverTooltip } from '@codemirror/view'
import type { Messages } from '../../../locales/index.ts'
import type { ReferenceEntry } from '../../../locales/types.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { METHOD_NAMES } from '../../../sim/script/methods.ts'
import { FUNCTIONS } from '../../../sim/script/names.ts'
import { HOOKS, predefinedNames } from '../../../sim/script/script-api.ts'
import { helpFor } from '../token-help.tsx'
import { SCRIPT_KEYWORDS, tokenizeLine } from '../tokens.ts'
import type { Problem } from './problems.tsx'

/** What decides which names a script can use, and how they are explained. */
interface ScriptContext {
  readonly protocol: Declaration
  readonly params: Params
  readonly messages: Messages
}

/** The language is a subset of JavaScript, so that grammar serves for highlighting and indentation. */
export function languageSupport(context: ScriptContext): Extension {
  return [
    javascriptLanguage,
    javascriptLanguage.data.of({ autocomplete: completeNames(context) }),
    helpOnHover(context),
  ]
}

const NAME = /^[\w$]*$/

/** Completes methods after a dot, handlers after `function`, and all names in scope elsewhere. */
export function completeNames({ protocol, params, messages }: ScriptContext): CompletionSource {
  const toOption = (label: string): Completion => {
    const help = helpFor(label, params, messages)
    return help ? { label, info: () => renderHelp(help) } : { label }
  }
  const methods = ['length', ...METHOD_NAMES].map(toOption)
  const handlers = Object.keys(HOOKS).map(toOption)
  const functions = [...FUNCTIONS.keys()].map((name) => name.split('.'))
  const builtIn = [
    ...functions.flatMap(([name]) => name ?? []),
    ...predefinedNames(protocol).keys(),
    ...SCRIPT_KEYWORDS,
  ]
  return (context): CompletionResult | null => {
    const from = context.matchBefore(/[\w$]+/)?.from ?? context.pos
    const result = (options: readonly Completion[]): CompletionResult => ({ from, options, validFor: NAME })
    const { name: syntax } = syntaxTree(context.state).resolveInner(context.pos, -1)
    if (/Comment|String|Number/.test(syntax)) return null
    if (syntax === '.' || syntax === 'PropertyName') {
      const owner = context.matchBefore(/\w+\.\w*/)?.text.split('.')[0]
      if (owner === 'this')
        return result(ownMembers(context.state.doc.toString(), from).map((label) => ({ label })))
      const members = functions.flatMap(([name, member, more]) =>
        name === owner && member && !more ? [{ label: member }] : [],
      )
      return result(members.length > 0 ? members : methods)
    }
    if (context.matchBefore(/\bfunction\s+[\w$]*/)) return result(handlers)
    // Null where a new name is being declared, and between messages unless the user asked.
    const declared = localCompletionSource(context)?.options.map(({ label }) => label)
    return declared ? result([...new Set([...declared, ...builtIn])].map(toOption)) : null
  }
}

/** Lists the names that follow `this.` in a script, other than the one being typed. */
function ownMembers(text: string, typedFrom: number): string[] {
  const uses = [...text.matchAll(/\bthis\.([\w$]+)/g)].filter(
    ({ index }) => index + 'this.'.length !== typedFrom,
  )
  return [...new Set(uses.flatMap(([, name]) => name ?? []))]
}

function helpOnHover({ params, messages }: ScriptContext): Extension {
  return hoverTooltip(({ state }, position, side) => {
    const line = state.doc.lineAt(position)
    const hovered = side < 0 ? position - 1 : position
    let end = line.from
    for (const text of tokenizeLine(line.text)) {
      end += text.length
      if (end <= hovered) continue
      const help = helpFor(text, params, messages)
      return help && { pos: end - text.length, end, create: () => ({ dom: renderHelp(help) }) }
    }
    return null
  })
}

function renderHelp({ written, means }: ReferenceEntry): HTMLElement {
  const help = Object.assign(document.createElement('div'), { className: 'cm-help', role: 'tooltip' })
  help.append(renderCode(written), document.createElement('br'), means)
  return help
}

function renderCode(code: string): HTMLElement {
  return Object.assign(document.createElement('code'), { textContent: code })
}

export type SourcePosition = Pick<Diagnostic, 'line' | 'column'>

/** Converts a 1-based line and column to an offset, or to the nearest one that exists. */
export function offsetOf(doc: Text, { line, column }: SourcePosition): number {
  const { from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)))
  return Math.min(from + column - 1, to)
}

/** Converts a problem to an underlined range with a message. */
export function toEditorDiagnostic(doc: Text, problem: Problem): EditorDiagnostic {
  const from = offsetOf(doc, problem)
  const { kind, length, message } = problem
  return {
    from,
    // An error can span a whole function. Its first line is enough to find it.
    to: Math.min(from + length, doc.lineAt(from).to),
    severity: kind === 'warning' ? 'warning' : 'error',
    markClass: kind === 'crash' ? 'cm-crash' : '',
    message,
    renderMessage() {
      const sentence = document.createElement('span')
      sentence.append(...message.split('`').map((part, i) => (i % 2 === 1 ? renderCode(part) : part)))
      return sentence
    },
  }
}
