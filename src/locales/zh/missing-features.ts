/** What to write instead of each part of JavaScript that the teaching language leaves out, in Chinese. */
import type { MissingFeature } from '../../sim/core/user-code/diagnostic.ts'

/** The Language reference lists those that have a name. */
export const zhMissingFeatures: Readonly<Record<MissingFeature, { name?: string; remedy: string }>> = {
  inheritance: {
    name: '继承 `Map`、`Set` 或 `Array`',
    remedy: '请改为把它存入字段。类可以继承你自己的类和 `Error`。',
  },
  prototype: { name: '原型（prototype）', remedy: '请写一个 `class`，把方法放在其中。' },
  overload: { name: '第二个构造函数', remedy: '请只写一个，并使用默认值：`constructor(id, time = 0)`。' },
  'computed-member': { name: '类中的计算属性名', remedy: '请给方法或字段取普通的名称，例如 `values()`。' },
  'object-accessor': {
    name: '类之外的 `get` 和 `set`',
    remedy: '请写成方法，例如 `size() { … }`，或使用 `class`。',
  },
  'global-this': { name: '方法之外的 `this`', remedy: '请用 `self` 表示节点编号，用顶层变量保存状态。' },
  async: { name: '`async`、`await`、`Promise`', remedy: '请调用 `send(…)`，并在 `onMessage` 中处理应答。' },
  timeout: {
    name: '`setTimeout`',
    remedy: '请在开头声明 `let timer`，设置 `timer = elapsed() + 500`，并把代码放进 `function onTimer()`。',
  },
  interval: { name: '`setInterval`', remedy: '请把代码放进 `function onRound()`，它每轮运行一次。' },
  generator: { name: '生成器', remedy: '请把各个值放进列表并返回。' },
  module: { name: '`import`、`require`', remedy: '请删除它：代码只有一个文件，无需导入或导出。' },
  regex: {
    name: '正则表达式',
    remedy: '请使用 `includes`、`startsWith`、`split` 或 `replaceAll`，参数为字符串。',
  },
  locale: {
    name: '`localeCompare`、`toLocaleString`',
    remedy: '比较请用 `a < b ? -1 : 1`，转成字符串请用 `String(value)`。',
  },
  date: { name: '`Date` 对象', remedy: '请使用 `Date.now()`，它是毫秒数。' },
  nan: { name: '`NaN`', remedy: '请用 `null` 表示缺失的数字。' },
  bigint: { name: '`BigInt`', remedy: '请使用普通数字，不带 `n`。' },
  symbol: { name: '`Symbol`', remedy: "请使用字符串，例如 `'alive'`。" },
  arguments: { name: '`arguments`', remedy: '请使用剩余参数：`function f(...args)`。' },
  host: {
    name: '`window`、`process`、`fetch`、`eval`',
    remedy: '请用顶层变量保存状态，用 `send(…)` 发送消息，用 `console.log(…)` 输出。',
  },
  namespace: { remedy: '请在点号后写出它的一个函数，例如 `Math.floor(x)`。' },
  'reserved-key': { remedy: '请给这个键换一个名称。' },
  'key-list': { remedy: '请去掉这个列表，改为构造一个只含这些键的对象。' },
  hole: { remedy: '请删除多余的逗号，或在那里写 `undefined`。' },
  tag: { remedy: '请用圆括号调用函数，例如 `f(text)`。' },
  delete: { remedy: '请写 `if (object) delete object[key]`。' },
  other: { remedy: '请删除它，或用函数、循环和对象来写。' },
}
