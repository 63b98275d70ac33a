/** A validated call from the host page. */
export interface HostRequest {
  readonly id: number | string
  readonly command: string
  readonly args: readonly unknown[]
}

const MAX_CHARACTERS = 100
const MAX_ARGUMENTS = 4

/** Parses an untrusted message; null if it is not a call. It does not check that the command exists. */
export function readHostRequest(raw: unknown): HostRequest | null {
  if (typeof raw !== 'object' || raw === null) return null
  const { id, command, args = [] } = raw as Partial<Record<keyof HostRequest, unknown>>
  if (!isName(command) || !(isName(id) || Number.isSafeInteger(id))) return null
  if (!Array.isArray(args) || args.length > MAX_ARGUMENTS) return null
  return { id: id as HostRequest['id'], command, args }
}

function isName(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MAX_CHARACTERS
}
