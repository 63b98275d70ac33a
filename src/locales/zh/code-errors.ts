/** Diagnostics of the teaching language, worded for beginners, in Chinese. */
import type { Diagnostic, DiagnosticCode, MissingFeature } from '../../sim/core/user-code/diagnostic.ts'
import type { Format } from '../format.ts'
import { zhMissingFeatures } from './missing-features.ts'

type Values = Diagnostic['values']

const KINDS: Readonly<Record<string, string>> = {
  nothing: '空值（null）',
  truth: '真或假（true / false）',
  number: '数字',
  text: '字符串',
  list: '列表',
  table: '每个成员对应一个数字的列表',
  record: '对象',
  undefined: '未定义的值（`undefined`）',
  map: '映射（Map）',
  set: '集合（Set）',
  function: '函数',
}

const UNITS: Readonly<Record<string, string>> = { list: '个条目', line: '个字符', messages: '条消息' }

const CHARACTERS: Readonly<Record<string, string>> = {
  quote: '弯引号',
  'full-width': '全角标点',
  other: '排版符号',
}

const SIZES: Readonly<Record<string, readonly [string, string]>> = {
  list: ['这个列表', '请删除不再需要的条目。'],
  text: ['这个字符串', '只有要打印的内容可以更长。请直接保存和发送数据本身，不要用 `JSON.stringify`。'],
  line: ['这个字符串', '请直接打印数据本身，例如 `console.log(table)`。'],
  value: ['这里复制的内容', '请只复制或发送需要的字段，例如 `{ id, time }`。'],
  state: ['节点的状态', '请删除旧条目，并用编号指代其他成员。'],
  messages: ['消息数量', '请每轮只发给少数几个成员。'],
}

const CHECK_FIRST = '请先用 `if` 检查，或给出默认值，例如 `value ?? 0`。'

const CONVERSIONS: Readonly<Record<string, string>> = {
  number: '请使用数字，例如 `entry.time`、`list.length`、`Number(id)` 或 `a - b`。',
  text: '请使用字符串，或 `entry.id` 这样的数字。',
  list: '请使用列表，例如 `[value]` 或 `Object.keys(object)`。',
  table: '请用 `perMember(0)` 创建它。',
  record: '请使用 `{ id, time }` 这样的对象，或用数字作列表的下标。',
  function: '请传入函数，例如 `(x) => …`。读取字段或 getter 时不要加 `()`。',
}

function remedyForKind({ found, wanted }: Values): string {
  if (found === 'function') return '请加上 `()` 调用它。'
  if (found !== 'undefined' && found !== 'nothing') return CONVERSIONS[String(wanted)] ?? CHECK_FIRST
  return wanted === 'number' ? CHECK_FIRST : '请先检查，例如 `if (value) …`。'
}

const code = (text: string | number | undefined): string => ` \`${String(text).slice(0, 40)}\` `
const meant = (name: string | number | undefined, otherwise: string): string =>
  name ? `是否想写${code(name)}？` : otherwise

export const zhCodeErrors = ({ number }: Format) => {
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' && Number.isFinite(value) ? number(value) : String(value)
  const source = ({ read, readLine, index, length }: Values): string => {
    if (read === undefined) return ''
    const reason = length === 0 ? '列表为空' : `列表中没有下标 ${figure(index ?? 'NaN')}`
    return `它可能来自第 ${figure(readLine)} 行的${code(read)}，当时${reason}。`
  }
  const endlessLoop = ({ what, maximum }: Values): string =>
    `这个循环达到 ${figure(maximum)} ${UNITS[String(what)] ?? '步'}的上限，已被停止。它是死循环吗？请检查每次迭代是否让它更接近结束。`
  const sentences: Readonly<Record<DiagnosticCode, (values: Values, piece: string) => string>> = {
    syntax: (_, piece) =>
      piece === ''
        ? '代码没有写完。是否缺少括号？'
        : `这里不能出现${code(piece)}。前面是否缺少括号、逗号或运算符？`,
    'no-end': ({ closer, indentLine }, piece) => {
      if (closer === undefined) return `以${code(piece)}开头的内容没有结尾。请补上结束符号。`
      if (closer === '`') return '这个模板字符串没有结尾。请补上结束的反引号。'
      const problem = `这个${code(piece)}没有闭合。`
      if (indentLine === undefined) return `${problem}请补上${code(closer)}。`
      return `${problem}缩进从第 ${figure(indentLine)} 行起与括号不一致。请补上${code(closer)}，位置很可能在该行之前。`
    },
    'too-long': ({ maximum }) => `代码过长：最多 ${figure(maximum)} 个字符。请删除无用的代码和过长的注释。`,
    'too-deep': () => '这里嵌套过深。请拆成几个函数。',
    'not-in-language': ({ feature }, piece) =>
      `这门语言中没有${code(piece)}。${zhMissingFeatures[feature as MissingFeature].remedy}`,
    otherwise: ({ wrote, write }) => `这里应写${code(write)}，而不是${code(wrote)}。`,
    'lonely-else': () => '请让 `else` 紧跟在 `if (…) { … }` 的 `}` 之后。',
    'lonely-super': () =>
      '`super` 只能用于带 `extends` 的类。请只在其构造函数中写 `super(…)`，在其方法中写 `super.name(…)`。',
    'wrong-character': ({ wrote, write, kind }) =>
      `${code(wrote)}是${CHARACTERS[String(kind)]}。请改用半角的${code(write)}。`,
    invisible: ({ character }) => `这里有一个不可见字符 ${character}。请删除它，或重新输入这一行。`,
    reserved: ({ name }) => `${code(name)}是 JavaScript 的保留字。请换一个名称。`,
    'unknown-name': ({ name, meant: other }) =>
      `这里没有名为${code(name)}的变量。${meant(other, String(name).includes('.') ? '请重新输入点号，查看可用的名称。' : `请先声明，例如${code(`let ${name} = …`)}。`)}`,
    'new-name': ({ name, meant: other }) =>
      other
        ? `这里没有名为${code(name)}的变量。是否想写${code(other)}？`
        : `${code(name)}是新名称。第一次请写${code(`let ${name} = …`)}。`,
    'unknown-function': ({ name, meant: other, isMethod }) => {
      const remedy =
        isMethod || String(name).includes('.')
          ? '请自己编写，或重新输入点号，查看可用的函数。'
          : `请先定义，例如${code(`function ${name}() { … }`)}。`
      return `没有名为${code(name)}的函数。${meant(other, remedy)}`
    },
    'used-early': ({ name }) => `${code(name)}在声明之前就被使用了。请把它的声明移到这一行之上。`,
    'taken-name': ({ name }) => `名称${code(name)}已被使用。请换一个名称。`,
    constant: ({ name, isOwn }) =>
      `${code(name)}不能修改。${isOwn ? '请用 `let` 声明它。' : '请使用另一个名称的变量。'}`,
    arguments: ({ name, count, least, most }) => {
      const takes = least === most ? figure(most) : `${figure(least)} 到 ${figure(most)}`
      const remedy = Number(count) < Number(least) ? '请补上缺少的参数。' : '请删除多余的参数。'
      return `${code(name)}需要 ${takes} 个参数，而不是 ${figure(count)} 个。${remedy}`
    },
    'missing-name': ({ name, initial, isField }) =>
      `代码必须定义${code(name)}。请${isField ? '在顶层' : ''}加上一行，例如${code(`let ${name} = ${initial}`)}${isField ? `，并用它代替${code(`this.${name}`)}` : ''}。`,
    'wrong-kind': (values, piece) =>
      `${code(piece)}中需要${KINDS[String(values.wanted)]}，实际却是${KINDS[String(values.found)]}。${source(values)}${remedyForKind(values)}`,
    thrown: ({ message }) => `未捕获的错误：${message}`,
    'no-number': (_, piece) => `${code(piece)}没有结果。请先检查其中的值，例如列表是否为空。`,
    'not-whole': ({ value, minimum, maximum }) =>
      `这里需要 ${figure(minimum)} 到 ${figure(maximum)} 之间的整数，而不是 ${figure(value)}。${Number(value) % 1 ? '请用 `Math.floor` 取整。' : '请先用 `if` 检查。'}`,
    'no-entry': ({ index, length }, piece) => {
      if (Number(index) % 1)
        return `${code(piece)}：列表中没有下标 ${figure(index)}。请用 \`Math.floor\` 取整。`
      return length === 0
        ? `${code(piece)}：列表为空。请先检查它的 \`length\`。`
        : `${code(piece)}：列表中没有下标 ${figure(index)}。请使用 0 到 ${figure(Number(length) - 1)} 的下标。`
    },
    'no-field': ({ name, found, meant: other, fields, errorLine }) => {
      const owner = found === 'record' ? '这个对象' : KINDS[found === 'table' ? 'list' : String(found)]
      const effect = errorLine ? `，导致第 ${figure(errorLine)} 行出错` : ''
      return `${owner}没有${code(name)}${effect}。${meant(other, `它有 \`${fields}\`。请使用其中之一，或先给${code(name)}赋值。`)}`
    },
    'no-method': (values, piece) => {
      const { name, found, meant: other, className } = values
      const problem = `${code(piece)}中的值是${KINDS[String(found)]}，它没有方法${code(name)}。`
      if (className)
        return `${problem}消息和副本只包含字段。请用${code(`new ${className}(…)`)}根据这些字段创建实例。`
      if (found === 'undefined' || found === 'nothing')
        return problem + source(values) + remedyForKind(values)
      return problem + meant(other, '请用 `console.log` 打印这个值，看看它是什么。')
    },
    'not-inherited': ({ name, className }) =>
      `父类${className ? code(className) : ''}没有方法${code(name)}。请在父类中定义它，或用 \`this\` 代替 \`super\` 来调用。`,
    'super-call': () =>
      '在带 `extends` 的类的构造函数中，请在使用 `this` 或返回之前调用 `super(…)`，且只调用一次。',
    'no-this': (_, piece) =>
      `${code(piece)}中的 \`this\` 是 \`undefined\`，因为这个函数不是通过对象调用的。请使用箭头函数，例如 \`(x) => this.update(x)\`。`,
    'no-private': ({ name, found, meant: other }, piece) =>
      found === undefined
        ? `${code(name)}${other ? '没有声明' : '是私有的'}。${meant(other, '请在类中声明它，并且只在该类内部使用。')}`
        : `${code(piece)}中的值是${KINDS[String(found)]}，它没有${code(name)}。要发送或复制的内容，请使用不带 \`#\` 的字段。`,
    'no-setter': (_, piece) => `${code(piece)}不能修改。请添加 \`set\` 访问器，或给字段赋值。`,
    'function-field': (_, piece) =>
      `${code(piece)}中的值是函数，而函数没有字段。请改用变量或类的 \`static\` 字段。如果要用它的返回值，请加上 \`()\`。`,
    'not-a-class': ({ found }, piece) =>
      `${code(piece)}中需要一个类，实际却是${KINDS[String(found)]}。请在运行到这里之前声明 \`class\`。`,
    'wrong-access': ({ found, write }, piece) =>
      `${code(piece)}中的值是${KINDS[String(found)]}。请使用${code(write)}。`,
    'stored-function': () => '函数不能复制或发送。请只发送 `{ id, time }` 这样的数据，或把函数写成类的方法。',
    'not-a-key': ({ name, key, maximum }) =>
      `${code(name)}中有${code(key)}的条目。请只用成员编号 0 到 ${figure(maximum)} 作为键。`,
    'too-many-steps': ({ maximum }) =>
      `运行超过 ${figure(maximum)} 步，已被停止。是否存在死循环？请检查每个循环能否结束。`,
    'too-many-calls': () => '函数调用层数过多。是否存在无限递归？请加上直接返回的情形。',
    'too-large': ({ what, maximum }) => {
      const [noun, remedy] = SIZES[String(what)] ?? []
      return maximum === undefined
        ? `${noun}过大，或包含了自身。${remedy}`
        : `${noun}过大：最多 ${figure(maximum)}。${remedy}`
    },
    'no-receiver': (values, piece) =>
      `${code(piece)}的接收方是${KINDS[String(values.found)]}。${source(values)}请先检查，例如${code(`if (peer !== ${values.found === 'nothing' ? 'null' : 'undefined'}) send(peer, …)`)}。`,
    'to-itself': ({ key }) =>
      `节点不能给自己发消息。${key ? '对象的键是字符串，请用 `Number(id)` 与 `self` 比较。' : '请先检查 `id !== self`。'}`,
    'not-a-member': ({ value, maximum }) =>
      `这条消息把${code(value)}当作成员发送。请使用 0 到 ${figure(maximum)} 的整数。`,
    'not-entries': ({ node, fields }) =>
      `节点 ${node} 运行内置协议。请发送由${code(`{ ${fields} }`)}对象组成的列表，且各字段均为数字。`,
    'unknown-kind': ({ name, kinds }) =>
      `接收方运行的是内置协议，其中没有名为${code(name)}的消息类型。请使用以下类型之一：${kinds}。`,
    'unknown-transport': ({ name }) =>
      `没有${code(name)}这种传输方式。请使用${code("'datagram'")}或${code("'stream'")}。`,
    'not-per-member': ({ name }) =>
      `${code(name)}中每个已知成员必须对应一个数字。请使用普通对象、列表或 Map。`,
    'no-sense': () => '它收到一条格式错误的消息，发送方运行的是自定义代码。',
    'not-to-be-shown': ({ name, value, allowed }) => {
      const problem = `${code(name)}中不能出现${code(value)}。`
      if (allowed) return `${problem}请使用以下值之一：${allowed}。`
      if (typeof value === 'number' && !Number.isInteger(value))
        return `${problem}请用${code('Math.floor')}取整。`
      return `${problem}每个成员只对应一个整数，其他内容请放在另一个变量中，并写${code(`${name}[id] = entry.time`)}。`
    },
  }
  return {
    reference: {
      javascript:
        '代码使用 JavaScript，支持函数、类、列表、对象、`Map` 和 `Set`。实例随消息到达后是普通对象，不带方法。',
      leftOut: '不支持的 JavaScript 特性',
      features: Object.values(zhMissingFeatures).flatMap(({ name, remedy }) =>
        name ? [{ name, remedy }] : [],
      ),
    },
    /** Formats a diagnostic, prefixed with its line number. */
    diagnostic: ({ code: of, line, piece, values }: Diagnostic): string =>
      `${line > 0 ? `第 ${number(line)} 行：` : ''}${values.isLoop ? endlessLoop(values) : sentences[of](values, piece).trim()}`,
  }
}
