/** Turns instances, classes and functions into plain data without cycles, for the stepper to show. */
import { privateNameOf } from './class-members.ts'
import { NO_RANGE } from './script-error.ts'
import { CLASS, Closure, classOf, copyValue, type Fields, isHidden, MEMBERS, type Value } from './value.ts'

/** Stands for a function. */
export const SHOWN_FUNCTION = '\0#function'

/** The key that marks an instance whose fields are left out, because it has been shown already or lies too deep. */
export const SHOWN_BEFORE = '\0#repeated'

const MAX_NESTED_INSTANCES = 5

/** Returns a deep copy in which an instance has its class's name under `CLASS`, and a class the word `class`. */
export function toShown(value: Value, seen = new Set<Value>(), depth = 0): Value {
  const replace = (one: Closure | Fields): Value => {
    const fields = one instanceof Closure ? one[MEMBERS]?.staticFields : one
    if (!fields) return SHOWN_FUNCTION
    const label = classOf(fields)?.code.name ?? 'class'
    if (seen.has(one) || depth >= MAX_NESTED_INSTANCES) return { [CLASS]: label, [SHOWN_BEFORE]: true }
    seen.add(one)
    const entries = Object.entries(fields)
      .filter(([key]) => key !== CLASS)
      .map(([key, field]) => [isHidden(key) ? privateNameOf(key) : key, toShown(field, seen, depth + 1)])
    return { [CLASS]: label, ...Object.fromEntries(entries) }
  }
  return copyValue(value, NO_RANGE, () => undefined, { replace })
}

/** Whether a shown value is a class without static fields, which is no more state than a function is. */
export function isStatelessClass(shown: Value): boolean {
  return (shown as Fields | null)?.[CLASS] === 'class' && Object.keys(shown as Fields).length === 1
}
