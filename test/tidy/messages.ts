/** A message table: strings, functions that return a string, and nested tables. */
export type Messages = { readonly [key: string]: unknown }

const isTable = (value: unknown): value is Messages =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Lists every message as "group.key kind", so that a string and a function also differ. */
const listed = (messages: Messages, prefix = ''): readonly string[] =>
  Object.entries(messages).flatMap(([key, value]) =>
    isTable(value) ? listed(value, `${prefix}${key}.`) : [`${prefix}${key} (${typeof value})`],
  )

const lacking = (name: string, messages: Messages, other: Messages) => {
  const present = new Set(listed(messages))
  return listed(other)
    .filter((message) => !present.has(message))
    .map((message) => `${name} lacks ${message}`)
}

/** Returns the messages that only one language has. A missing language counts as empty. */
export const differences = (en: Messages | undefined, zh: Messages | undefined): readonly string[] => [
  ...lacking('en', en ?? {}, zh ?? {}),
  ...lacking('zh', zh ?? {}, en ?? {}),
]
