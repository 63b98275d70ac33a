/** A validated call from the host page. */
export interface Request {
  readonly id: number | string
  readonly command: string
  readonly args: readonly unknown[]
}

const MOST_CHARACTERS = 100
const MOST_ARGUMENTS = 4

/** Parses an untrusted message; null if it is not a call. It does not check that the command exists. */
export function readRequest(raw: unknown): Request | null {
  if (typeof raw !== 'object' || raw === null) return null
  const { id, command, args = [] } = raw as Partial<Record<keyof Request, unknown>>
  if (!isName(command) || !(isName(id) || Number.isSafeInteger(id))) return null
  if (!Array.isArray(args) || args.length > MOST_ARGUMENTS) return null
  return { id: id as Request['id'], command, args }
}

function isName(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MOST_CHARACTERS
}
