/** Turns instances, classes and functions into plain data without cycles, for the stepper to show. */
import { privateNameOf } from './class-members.ts'
import { NO_RANGE } from './script-error.ts'
import {
  CLASS,
  Closure,
  classOf,
  copyValue,
  ERROR,
  type Fields,
  isHidden,
  isList,
  isPrimitive,
  MEMBERS,
  type Value,
} from './value.ts'

/** Stands for a function. */
export const SHOWN_FUNCTION = '\0#function'

/** The key that marks a value whose contents are left out, because it has been shown already or lies too deep. */
export const SHOWN_BEFORE = '\0#repeated'

const MAX_NESTED_INSTANCES = 5

/**
 * Returns a deep copy in which an instance has its class's name under `CLASS`, and a class the word `class`. Each
 * instance is expanded once, where it is nearest to the top, and so is a list or object that instances share.
 */
export function toShown(value: Value): Value {
  const seen = new Set<Value>()
  const queue: { readonly fields: Fields; readonly shown: Fields; readonly depth: number }[] = []
  const show = (part: Value, depth: number): Value => {
    if (isPrimitive(part)) return part
    if (!(part instanceof Closure) && !classOf(part as Fields)) {
      if (seen.has(part)) return { [CLASS]: containerNameOf(part), [SHOWN_BEFORE]: true }
      seen.add(part)
    }
    const replace = (one: Closure | Fields): Value => {
      const fields = one instanceof Closure ? one[MEMBERS]?.staticFields : one
      if (!fields) return SHOWN_FUNCTION
      const shown = { [CLASS]: classOf(fields)?.code.name ?? 'class' }
      if (seen.has(one) || depth >= MAX_NESTED_INSTANCES) return { ...shown, [SHOWN_BEFORE]: true }
      seen.add(one)
      queue.push({ fields, shown, depth: depth + 1 })
      return shown
    }
    return copyValue(part, NO_RANGE, () => undefined, { replace })
  }
  const top = show(value, 0)
  for (const { fields, shown, depth } of queue)
    for (const [key, field] of Object.entries(fields))
      if (key !== CLASS && key !== ERROR) shown[isHidden(key) ? privateNameOf(key) : key] = show(field, depth)
  return top
}

function containerNameOf(container: Value): string {
  if (container instanceof Map) return 'Map'
  if (container instanceof Set) return 'Set'
  return isList(container) ? 'Array' : ''
}

/** Whether a shown value is a class without static fields, which is no more state than a function is. */
export function isStatelessClass(shown: Value): boolean {
  return (shown as Fields | null)?.[CLASS] === 'class' && Object.keys(shown as Fields).length === 1
}
