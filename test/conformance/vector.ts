/** The format of conformance vectors: known behaviour by dialect, as plain data from several sources. */
export interface Vector {
  readonly name: string
  readonly source: string
  readonly protocol: string
  readonly dialect: string
  readonly component: string
  readonly initial: Fields
  readonly event: Fields
  readonly expected: Fields
  readonly basis: string
  readonly note?: string
}

export type Fields = Readonly<Record<string, unknown>>

/**
 * Consumes the fields of a vector. Unread fields are errors, since a partly understood case proves nothing.
 */
export interface Reader {
  take(key: string): unknown
  /** Returns a field without consuming it. */
  peek(key: string): unknown
  number(key: string, fallback?: number): number
  string(key: string, fallback?: string): string
  names(key: string): readonly string[]
  object(key: string): Fields
  has(key: string): boolean
  keys(): readonly string[]
  /** Returns what has not been consumed yet. */
  left(): readonly string[]
  /** Throws if any field is unconsumed. */
  end(): void
}

/** Creates a reader for one object. `what` names it in errors. */
export function readFields(value: unknown, what: string): Reader {
  const fields = asObject(value, what)
  const left = new Set(Object.keys(fields))
  // These fields are only documentation.
  for (const key of ['note', 'comment']) left.delete(key)
  const take = (key: string): unknown => {
    left.delete(key)
    return fields[key]
  }
  const typed = <T>(key: string, type: string, fallback: T | undefined): T => {
    const found = take(key) ?? fallback
    if (typeof found !== type) throw new Error(`${what}.${key} is no ${type}: ${JSON.stringify(found)}`)
    return found as T
  }
  return {
    take,
    peek: (key) => fields[key],
    number: (key, fallback) => typed(key, 'number', fallback),
    string: (key, fallback) => typed(key, 'string', fallback),
    names(key) {
      const names = take(key)
      if (!Array.isArray(names) || !names.every((name) => typeof name === 'string'))
        throw new Error(`${what}.${key} is no list of names`)
      return names
    },
    object: (key) => asObject(take(key) ?? {}, `${what}.${key}`),
    has: (key) => Object.hasOwn(fields, key),
    keys: () => Object.keys(fields),
    left: () => [...left],
    end() {
      if (left.size > 0) throw new Error(`${what} has unknown fields: ${[...left].join(', ')}`)
    },
  }
}

/** Returns a case's initial state. The configuration may be separate or inline. */
export function readInitial({ config = {}, ...rest }: Fields): Reader {
  return readFields({ ...asObject(config, 'initial.config'), ...rest }, 'initial')
}

/** Returns the first of a field's aliases that is present. The vectors come from several sources. */
export function takeAny(fields: Reader, keys: readonly string[]): unknown {
  const key = keys.find((candidate) => fields.has(candidate))
  return key === undefined ? undefined : fields.take(key)
}

function asObject(value: unknown, what: string): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new Error(`${what} is no object: ${JSON.stringify(value)}`)
  return value as Fields
}
