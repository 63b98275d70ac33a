/** The entry point for running a script as a protocol. */

import { packComplaint } from '../core/complaint.ts'
import { compile } from './program.ts'
import { type BaseProtocol, codeProtocol } from './protocol.ts'

/**
 * Compiles a script into a protocol that replaces the behaviour of `base`. If it does not compile, throws an
 * error that `unpackDiagnostic` can decode.
 */
export function tell(text: string, base: BaseProtocol): ReturnType<typeof codeProtocol> {
  const compiled = compile(text, base)
  if (compiled.ok) return codeProtocol(compiled.program, base)
  const [diagnostic] = compiled.complaints
  throw new Error(diagnostic && packComplaint(diagnostic))
}
