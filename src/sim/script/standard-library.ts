/** The functions and constants of JavaScript that scripts can use, by the name under which they are written. */
import { cbrt, cos, exp, ln, log2, log10, pow, sin } from '../core/math/math.ts'
import { type Builtin, COPY, ELAPSED, NOW } from './builtins.ts'
import { fieldsOf } from './class-members.ts'
import { ERROR_CLASSES, initialiseError } from './errors.ts'
import { parseJson, stringify } from './json.ts'
import { allocate, type Machine, randomFraction, spend } from './machine.ts'
import { acos, acosh, asin, asinh, atan, atan2, atanh, cosh, expm1, log1p, sinh, tanh } from './math.ts'
import { assignFields, fieldName, hasEntry, keysOf, readEntry, toList } from './member-access.ts'
import { refuse, type SourceRange } from './script-error.ts'
import { formatLogLine, toText } from './text.ts'
import {
  expectFunction,
  expectInteger,
  expectKey,
  expectList,
  expectPrimitive,
  expectString,
  type Fields,
  failWrongType,
  isList,
  isNullish,
  isRecordValue,
  rejectNaN,
  toNumber,
  type Value,
} from './value.ts'

const MANY = Number.POSITIVE_INFINITY

export const CONSTANTS: ReadonlyMap<string, Value> = new Map([
  ['undefined', undefined],
  // biome-ignore-start lint/nursery/noJsRestrictedProperties: constants are the same in every engine.
  ['Math.PI', Math.PI],
  ['Math.E', Math.E],
  ['Math.LN2', Math.LN2],
  ['Math.LN10', Math.LN10],
  ['Math.LOG2E', Math.LOG2E],
  ['Math.LOG10E', Math.LOG10E],
  ['Math.SQRT1_2', Math.SQRT1_2],
  ['Math.SQRT2', Math.SQRT2],
  // biome-ignore-end lint/nursery/noJsRestrictedProperties: see above.
  ['Number.EPSILON', Number.EPSILON],
  ['Number.MAX_VALUE', Number.MAX_VALUE],
  ['Number.MAX_SAFE_INTEGER', Number.MAX_SAFE_INTEGER],
  ['Number.MIN_SAFE_INTEGER', Number.MIN_SAFE_INTEGER],
  ['Number.POSITIVE_INFINITY', Number.POSITIVE_INFINITY],
  ['Number.NEGATIVE_INFINITY', Number.NEGATIVE_INFINITY],
])

/** It takes the same steps whether or not anyone reads the output. */
const LOG: Builtin = {
  arity: [0, MANY],
  run(args, machine, at) {
    const text = formatLogLine(args, (steps) => spend(machine, steps, at))
    machine.log?.(text, at, machine.env)
    return undefined
  },
}

const ASSERT: Builtin = {
  arity: [0, MANY],
  run: ([holds, ...details], machine, at) =>
    holds
      ? undefined
      : LOG.run([`Assertion failed${details.length > 0 ? ':' : ''}`, ...details], machine, at),
}

export const HAS_OWN: Builtin = { arity: [2, 2], run: ([owner, key], _, at) => hasEntry(owner, key, at) }

const ARRAY: Builtin = {
  arity: [0, MANY],
  run: (args, machine, at) =>
    args.length === 1 && typeof args[0] === 'number' ? emptyList(args[0], machine, at) : [...args],
}

const PARSE_INT: Builtin = {
  arity: [1, 2],
  run: ([text, radix = 0], machine, at) =>
    rejectNaN(Number.parseInt(expectString(toText(text, machine, at), at), toNumber(radix, at)), at),
}

const PARSE_FLOAT = unary((text, machine, at) =>
  rejectNaN(Number.parseFloat(expectString(toText(text, machine, at), at)), at),
)

export const STANDARD_FUNCTIONS: Readonly<Record<string, Builtin>> = {
  'Math.abs': numeric(Math.abs),
  'Math.ceil': numeric(Math.ceil),
  'Math.floor': numeric(Math.floor),
  'Math.round': numeric(Math.round),
  'Math.trunc': numeric(Math.trunc),
  'Math.sign': numeric(Math.sign),
  'Math.sqrt': numeric(Math.sqrt),
  'Math.cbrt': numeric(cbrt),
  'Math.exp': numeric(exp),
  'Math.log': numeric(ln),
  'Math.log2': numeric(log2),
  'Math.log10': numeric(log10),
  'Math.sin': numeric(sin),
  'Math.cos': numeric(cos),
  'Math.tan': numeric((x) => sin(x) / cos(x)),
  'Math.asin': numeric(asin),
  'Math.acos': numeric(acos),
  'Math.atan': numeric(atan),
  'Math.sinh': numeric(sinh),
  'Math.cosh': numeric(cosh),
  'Math.tanh': numeric(tanh),
  'Math.asinh': numeric(asinh),
  'Math.acosh': numeric(acosh),
  'Math.atanh': numeric(atanh),
  'Math.expm1': numeric(expm1),
  'Math.log1p': numeric(log1p),
  'Math.fround': numeric(Math.fround),
  'Math.clz32': numeric(Math.clz32),
  'Math.atan2': numeric(atan2, [2, 2]),
  'Math.pow': numeric(pow, [2, 2]),
  'Math.imul': numeric(Math.imul, [2, 2]),
  'Math.min': numeric(Math.min, [0, MANY]),
  'Math.max': numeric(Math.max, [0, MANY]),
  'Math.hypot': numeric(
    (...sides) => Math.sqrt(sides.reduce((sum, side) => sum + side * side, 0)),
    [0, MANY],
  ),
  'Math.random': { arity: [0, 0], run: (_, machine) => randomFraction(machine) },

  'Date.now': NOW,
  'performance.now': ELAPSED,
  'console.log': LOG,
  'console.info': LOG,
  'console.debug': LOG,
  'console.table': LOG,
  'console.warn': LOG,
  'console.error': LOG,
  'console.assert': ASSERT,

  'Object.keys': listOfFields((key) => key),
  'Object.values': listOfFields((_, value) => value),
  'Object.entries': listOfFields((key, value) => [key, value]),
  'Object.fromEntries': unary((pairs, machine, at) =>
    Object.fromEntries(toPairs(pairs, machine, at).map(([key, value]) => [fieldName(key, at), value])),
  ),
  // A checkpoint would not preserve the freezing, and a correct script does not depend on it.
  'Object.freeze': unary((value) => value),
  'Object.create': unary((prototype, _, at) => (prototype === null ? {} : refuse(at, 'prototype'))),
  'Object.hasOwn': HAS_OWN,
  'Object.hasOwnProperty.call': HAS_OWN,
  'Object.prototype.hasOwnProperty.call': HAS_OWN,
  'Object.assign': {
    arity: [1, MANY],
    run([target, ...sources], machine, at) {
      for (const source of sources) assignFields(target, source, machine, at)
      return target
    },
  },

  Array: ARRAY,
  'new Array': ARRAY,
  'Array.isArray': unary(isList),
  'Array.of': { arity: [0, MANY], run: (args) => [...args] },
  'Array.from': {
    arity: [1, 2],
    run([source, convert], machine, at) {
      const list = isRecordValue(source)
        ? Array.from(emptyList(readEntry(source, 'length', machine, at), machine, at), (_, i) =>
            readEntry(source, i, machine, at),
          )
        : toList(source, machine, at)
      return convert === undefined
        ? list
        : list.map((entry, i) => expectFunction(convert, at).call([entry, i], at))
    },
  },
  'new Map': { arity: [0, 1], run: ([pairs], machine, at) => new Map(toPairs(pairs ?? [], machine, at)) },
  'new Set': {
    arity: [0, 1],
    run: ([values], machine, at) =>
      new Set(toList(values ?? [], machine, at).map((value) => expectKey(value, at))),
  },
  ...Object.fromEntries(ERROR_CLASSES.map((name) => [`new ${name}`, errorNamed(name)])),
  // Subclasses call this by habit. An error has no stack here.
  'Error.captureStackTrace': { arity: [1, 2], run: () => undefined },

  Boolean: unary(Boolean),
  String: unary(toText),
  Number: unary((value, _, at) => toNumber(value, at)),
  'Number.isInteger': unary(Number.isInteger),
  'Number.isSafeInteger': unary(Number.isSafeInteger),
  'Number.isFinite': unary(Number.isFinite),
  'Number.isNaN': unary(Number.isNaN),
  'Number.parseInt': PARSE_INT,
  'Number.parseFloat': PARSE_FLOAT,
  parseInt: PARSE_INT,
  parseFloat: PARSE_FLOAT,
  isFinite: unary((value, _, at) => Number.isFinite(Number(expectPrimitive(value, 'number', at)))),
  isNaN: unary((value, _, at) => Number.isNaN(Number(expectPrimitive(value, 'number', at)))),

  structuredClone: COPY,
  'JSON.stringify': { arity: [1, 3], run: stringify },
  'JSON.parse': unary(parseJson),
}

function unary(compute: (value: Value, machine: Machine, at: SourceRange) => Value): Builtin {
  return { arity: [1, 1], run: ([value], machine, at) => compute(value, machine, at) }
}

function numeric(compute: (...args: number[]) => number, arity: Builtin['arity'] = [1, 1]): Builtin {
  return { arity, run: (args, _, at) => rejectNaN(compute(...args.map((value) => toNumber(value, at))), at) }
}

function errorNamed(name: string): Builtin {
  return { arity: [0, 2], run: (args, machine, at) => initialiseError({}, name, args, machine, at) }
}

function listOfFields(select: (key: string, value: Value) => Value): Builtin {
  return unary((owner, machine, at) => {
    if (isNullish(owner)) failWrongType(owner, 'record', at)
    const fields = fieldsOf(owner) ?? (owner as Fields)
    return keysOf(owner, machine, at).map((key) => select(key, fields[key]))
  })
}

function emptyList(size: Value, machine: Machine, at: SourceRange): Value[] {
  const length = expectInteger(size, 0, Number.MAX_SAFE_INTEGER, at)
  allocate(machine, length, at)
  return new Array(length)
}

function toPairs(pairs: Value, machine: Machine, at: SourceRange): [Value, Value][] {
  return toList(pairs, machine, at).map((pair) => {
    const [key, value] = expectList(pair, at)
    return [expectKey(key, at), value]
  })
}
