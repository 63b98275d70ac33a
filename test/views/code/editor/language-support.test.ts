import { CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import { javascriptLanguage } from '@codemirror/lang-javascript'
import { ensureSyntaxTree } from '@codemirror/language'
import { EditorState, Text } from '@codemirror/state'
import { describe, expect, test } from 'vitest'
import { en } from '../../../../src/locales/en.ts'
import { findProtocol } from '../../../../src/sim/core/protocol.ts'
import { MAX_SCRIPT_LENGTH } from '../../../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { BUILTINS } from '../../../../src/sim/script/builtins.ts'
import { compile } from '../../../../src/sim/script/program.ts'
import { HOOKS } from '../../../../src/sim/script/script-api.ts'
import { completeNames, toEditorDiagnostic } from '../../../../src/views/code/editor/language-support.ts'

const protocol = findProtocol({ protocol: 'timestamps' }, LOCAL_REGISTRY)

/** Returns the names offered at the end of a script. */
function namesAfter(doc: string): readonly string[] {
  const unparsed = EditorState.create({ doc, extensions: javascriptLanguage })
  ensureSyntaxTree(unparsed, doc.length, Number.POSITIVE_INFINITY)
  const complete = completeNames({ protocol, params: {}, messages: en })
  const result = complete(new CompletionContext(unparsed.update().state, doc.length, false))
  return (result as CompletionResult | null)?.options.map(({ label }) => label) ?? []
}

describe('completion', () => {
  test("offers the built-ins, the protocol's names and the script's own, and nothing else of JavaScript", () => {
    const names = namesAfter('let mine = 1\nfunction onMessage(from) { m')
    const expected = [...Object.keys(BUILTINS), 'tFailMs', 'STALE', 'self', 'else', 'mine', 'from']
    expect(names).toEqual(expect.arrayContaining(expected))
    for (const name of ['SUSPECT', 'async', 'push']) expect(names).not.toContain(name)
  })

  test('offers handlers after `function`, and list methods after a dot', () => {
    expect(namesAfter('function on')).toEqual(Object.keys(HOOKS))
    for (const script of ['seeds.', 'seeds.in']) {
      expect(namesAfter(script)).toEqual(expect.arrayContaining(['length', 'includes']))
      expect(namesAfter(script)).not.toContain('send')
    }
  })

  test('offers the functions of `Math` and `console` after their dot', () => {
    expect(namesAfter('Math.fl')).toContain('floor')
    expect(namesAfter('Math.')).not.toContain('includes')
    expect(namesAfter('con')).toContain('console')
  })

  test.each(['// function se', "send(1, 'pu", 'let se', 'let a = 1.', 'let a = '])(
    'offers nothing after %j',
    (script) => expect(namesAfter(script)).toEqual([]),
  )
})

describe('a diagnostic', () => {
  const START = 'let memberList = perMember(0)\nlet beliefs = perMember(0)\n'
  const underlined = (script: string): readonly string[] => {
    const compiled = compile(script, protocol)
    const doc = Text.of(script.split('\n'))
    return (compiled.ok ? [] : compiled.diagnostics).map((diagnostic) => {
      const { from, to } = toEditorDiagnostic(doc, { ...diagnostic, kind: 'error', message: '' })
      expect(0 <= from && from <= to && to <= doc.length).toBe(true)
      return doc.sliceString(from, to)
    })
  }

  test('underlines the offending code, up to the end of its first line', () => {
    expect(underlined(`${START}let a = nowhere + 1`)).toEqual(['nowhere'])
    expect(underlined(`${START}function* a() {\n}`)).toEqual(['function* a() {'])
  })

  test('stays inside a script that is empty, unfinished or too long', () => {
    expect(underlined('')).toEqual([''])
    expect(underlined(`${START}function start() {`)).toHaveLength(1)
    expect(underlined(' '.repeat(MAX_SCRIPT_LENGTH + 1))).toHaveLength(1)
  })
})
