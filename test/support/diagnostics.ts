/** Formats the diagnostics of a script. */

import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { type Diagnostic, unpackDiagnostic } from '../../src/sim/core/user-code/diagnostic.ts'
import { timestamps } from '../../src/sim/protocols/timestamps.ts'
import { compile } from '../../src/sim/script/program.ts'
import { scriptProtocol } from '../../src/sim/script/script-protocol.ts'
import { isolatedNode } from './isolated-node.ts'

/** The declarations that every script needs. */
export const HEAD = 'let memberList = perMember(ABSENT)\nlet beliefs = perMember(UNKNOWN)\n'

/**
 * Returns the diagnostics of a timestamps script: from compiling, or else from a start, a round or a message.
 */
export function diagnosticsOf(text: string): readonly Diagnostic[] {
  const compiled = compile(text, timestamps)
  if (!compiled.ok) return compiled.diagnostics
  try {
    const node = isolatedNode(scriptProtocol(compiled.program, timestamps), { nodes: 4, seeds: [1, 2] })
    node.at(20)
    node.tick()
    node.hear(1, 0, Float64Array.of(0, 10, 10, 10))
    return []
  } catch (error) {
    const diagnostic = unpackDiagnostic(String(error))
    if (diagnostic === null) throw error
    return [diagnostic]
  }
}

/** Returns the diagnostics of some lines placed in the start function. */
export function messagesOf(lines: string): readonly string[] {
  return diagnosticsOf(`${HEAD}function start() {\n${lines}\n}`).map(en.code.diagnostic)
}

export const inChinese = zh.code.diagnostic
