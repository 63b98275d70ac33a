/** Warnings about likely mistakes in a script, in English. Backticks enclose code. */
import type { MissingFeature } from '../../sim/core/user-code/diagnostic.ts'
import type { Warning, WarningCode } from '../../sim/core/user-code/warning.ts'
import type { Format } from '../format.ts'
import { enMissingFeatures } from './missing-features.ts'

const SENTENCES: Record<WarningCode, (piece: string, hint: string) => string> = {
  'never-called': (name, hint) => `\`${name}\` is never called.${hint && ` Did you mean \`${hint}\`?`}`,
  'nested-handler': (name) => `\`${name}\` is never called. Move it to the top level, outside all braces.`,
  'no-timer': (name, hint) =>
    `\`${name}\` is never called. It needs a top-level variable \`${hint}\` that says when.`,
  'no-handler': (name, hint) =>
    `\`${name}\` says when to call \`${hint}\`, and is then reset to Infinity. Add that function, or rename the variable.`,
  'changes-seeds': () =>
    'Changes to `seeds` are lost. Keep your own list, such as `const peers = [...seeds]`.',
  'never-sent': (kind, hint) =>
    `No message of the kind \`${kind}\` is sent.${hint && ` Did you mean \`'${hint}'\`?`}`,
  'no-effect': () => 'This computes a value, but does not store or use it.',
  'only-compares': () => 'This compares two values and changes neither. To assign, write `=`.',
  'assigns-in-condition': () => 'This condition assigns a value. To compare, write `===`.',
  'early-send': () => 'A node cannot send while it starts. Send this in `onRound`.',
  'in-list': (_, list) => `\`in\` looks for an index. To look for a value, write \`${list}.includes(…)\`.`,
  'unset-variable': (name, isLegacy) =>
    `Give \`${name}\` a value, as in \`let ${name} = null\`. ${isLegacy ? 'In this older script it starts as `null`, but after any edit as `undefined`.' : 'Without one it is `undefined`, not `null`.'}`,
  'list-of-ids': () =>
    '`memberList` is not a list of ids. It has a number under each member’s id, such as `{ 0: 1250, 3: 1000 }`. Write `memberList[id] = Date.now()` and `delete memberList[id]`.',
  'own-beliefs': (_, names) =>
    `Your own numbers in \`beliefs\` may be read as other beliefs. Use the built-in constants, without declaring them: \`${names}\`.`,
  'record-as-stamp': () =>
    '`memberList` holds one whole number per member, so this will crash the node. Keep the objects in another variable, and write `memberList[id] = entry.time`.',
  'handler-as-method': (name) =>
    `This \`${name}\` is never called. Add a top-level \`function ${name}(…)\` that calls it on your object.`,
  'handler-as-variable': (name, call) =>
    `The simulator never calls \`${name}\`, because it is a variable. Write a function instead, such as \`function ${call} { node.${call} }\`.`,
  'will-crash': (_, feature) =>
    `This will crash the node. ${enMissingFeatures[feature as MissingFeature].remedy}`,
  shadowed: (name) => `This declares a second \`${name}\`, which hides the node’s own.`,
}

export const enCodeWarning =
  ({ number }: Format) =>
  ({ code, line, piece, hint }: Warning): string =>
    `Warning, line ${number(line)}: ${SENTENCES[code](piece, hint)}`
