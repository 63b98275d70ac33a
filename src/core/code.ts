/** The script that a scenario can carry to replace its protocol's built-in behaviour. */
import { MAXIMUM_MEMBERS } from './event.ts'
import { inMemberSet } from './members.ts'
import { type CustomDeclaration, readCustomDeclaration } from './own-protocol.ts'
import { memberSet, readParams } from './parameter.ts'
import { err, ok, type Result } from './problem.ts'

export interface Code {
  readonly text: string
  /** The nodes that run the script, including later joiners, as a member set ("0-5,8"). Empty means all. */
  readonly members: string
  /** The protocol's declaration, if the script defines a custom protocol. */
  readonly declares?: CustomDeclaration
}

/** The maximum length of a script, in characters. */
export const MAX_SCRIPT_LENGTH = 20_000

/** Validates a scenario's untrusted `code` field. The script itself is only checked when it is compiled. */
export function readCode(raw: unknown): Result<Code> {
  const { text, declares, ...rest } = Object(raw) as Partial<Code>
  if (typeof text !== 'string' || text.length > MAX_SCRIPT_LENGTH) return err('not-a-scenario')
  const read = readParams([{ ...memberSet('members'), nodes: MAXIMUM_MEMBERS }], rest)
  if (!read.ok || declares === undefined) return read.ok ? ok({ text, ...read.value }) : read
  const declared = readCustomDeclaration(declares)
  // A custom protocol has no built-in behaviour, so every node runs the script.
  return declared.ok ? ok({ text, members: '', declares: declared.value }) : declared
}

/** Returns the script that the node runs, or undefined if it runs the built-in protocol. */
export function scriptForNode({ code }: { readonly code?: Code }, node: number): string | undefined {
  return code && inMemberSet(code.members, node) ? code.text : undefined
}
