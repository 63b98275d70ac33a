/** The entry point for running a script as a protocol. */

import { packDiagnostic } from '../core/user-code/diagnostic.ts'
import type { LineListener } from './compile-context.ts'
import { compile } from './program.ts'
import { type BaseProtocol, scriptProtocol } from './script-protocol.ts'

/**
 * Compiles a script into a protocol that replaces the behaviour of `base`. If it does not compile, throws an
 * error that `unpackDiagnostic` can decode.
 */
export function compileProtocol(
  text: string,
  base: BaseProtocol,
  listener?: LineListener,
): ReturnType<typeof scriptProtocol> {
  const compiled = compile(text, base, listener)
  if (compiled.ok) return scriptProtocol(compiled.program, base)
  const [diagnostic] = compiled.diagnostics
  throw new Error(diagnostic && packDiagnostic(diagnostic))
}
