import { packComplaint } from '../core/complaint.ts'
import { compile } from './program.ts'
import { type BaseProtocol, codeProtocol } from './protocol.ts'

/**
 * The protocol that a text makes of another, which it tells or changes.
 * @throws when the text is no program; `unpackComplaint` reads of the message why.
 */
export function tell(text: string, base: BaseProtocol): ReturnType<typeof codeProtocol> {
  const compiled = compile(text, base)
  if (compiled.ok) return codeProtocol(compiled.program, base)
  const [complaint] = compiled.complaints
  throw new Error(complaint && packComplaint(complaint))
}
