/** Warnings about likely mistakes in a script, in Chinese. Backticks enclose code. */
import type { MissingFeature } from '../../sim/core/user-code/diagnostic.ts'
import type { Warning, WarningCode } from '../../sim/core/user-code/warning.ts'
import type { Format } from '../format.ts'
import { zhMissingFeatures } from './missing-features.ts'

const SENTENCES: Record<WarningCode, (piece: string, hint: string) => string> = {
  'never-called': (name, hint) => `\`${name}\` 从未被调用。${hint && `是否想写 \`${hint}\`？`}`,
  'nested-handler': (name) => `\`${name}\` 从未被调用。请把它移到顶层，即所有花括号之外。`,
  'no-timer': (name, hint) => `\`${name}\` 从未被调用。需要用顶层变量 \`${hint}\` 指定调用时间。`,
  'no-handler': (name, hint) =>
    `\`${name}\` 指定何时调用 \`${hint}\`，到时会被重置为 Infinity。请添加该函数，或给变量改名。`,
  'changes-seeds': () => '对 `seeds` 的修改不会保留。请使用自己的列表，例如 `const peers = [...seeds]`。',
  'never-sent': (kind, hint) => `代码不会发送 \`${kind}\` 类型的消息。${hint && `是否想写 \`'${hint}'\`？`}`,
  'no-effect': () => '这里算出了一个值，但既没有保存也没有使用。',
  'only-compares': () => '这里只是比较两个值，不会修改它们。赋值请用 `=`。',
  'assigns-in-condition': () => '这个条件是赋值。比较请用 `===`。',
  'early-send': () => '节点启动时不能发送消息。请在 `onRound` 中发送。',
  'in-list': (_, list) => `\`in\` 查找的是下标。查找值请用 \`${list}.includes(…)\`。`,
  'unset-variable': (name, isLegacy) =>
    `请给 \`${name}\` 赋初值，例如 \`let ${name} = null\`。${isLegacy ? '在这段旧代码中它起初是 `null`，但代码一经修改就是 `undefined`。' : '否则它是 `undefined`，而不是 `null`。'}`,
  'list-of-ids': () =>
    '`memberList` 不是编号列表，而是以成员编号为键、各存一个数，例如 `{ 0: 1250, 3: 1000 }`。请写 `memberList[id] = Date.now()` 和 `delete memberList[id]`。',
  'own-beliefs': (_, names) =>
    `\`beliefs\` 中自定义的数值可能被理解为别的状态。请直接使用内置常量，无需声明：\`${names}\`。`,
  'record-as-stamp': () =>
    '`memberList` 中每个成员只对应一个整数，这样写会让节点崩溃。请把对象放在另一个变量中，并写 `memberList[id] = entry.time`。',
  'handler-as-method': (name) =>
    `这个 \`${name}\` 从未被调用。请添加顶层的 \`function ${name}(…)\`，在其中通过你的对象调用它。`,
  'handler-as-variable': (name, call) =>
    `\`${name}\` 是变量，模拟器不会调用它。请改写成函数，例如 \`function ${call} { node.${call} }\`。`,
  'will-crash': (_, feature) => `这会让节点崩溃。${zhMissingFeatures[feature as MissingFeature].remedy}`,
  shadowed: (name) => `这里又声明了一个 \`${name}\`，遮蔽了节点自己的同名变量。`,
}

export const zhCodeWarning =
  ({ number }: Format) =>
  ({ code, line, piece, hint }: Warning): string =>
    `警告，第 ${number(line)} 行：${SENTENCES[code](piece, hint)}`
