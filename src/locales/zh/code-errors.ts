/** Diagnostics of the teaching language, worded for beginners, in Chinese. */
import type { Diagnostic, DiagnosticCode } from '../../sim/core/user-code/diagnostic.ts'
import type { Format } from '../format.ts'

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

const ALTERNATIVES: Readonly<Record<string, string>> = {
  class: '请使用 `{ id, time }` 这样的普通对象，并把它传给函数。',
  async: '请调用 `send(…)`，并在 `onMessage` 中处理回复。',
  timeout: '请在开头声明 `let timer`，设置 `timer = elapsed() + 500`，并把代码放进 `function onTimer()`。',
  module: '请删除它：代码只有一个文件，无需导入或导出。',
  interval: '请把代码放进 `function onRound()`，它每轮运行一次。',
}

const CHARACTERS: Readonly<Record<string, string>> = {
  quote: '弯引号',
  'full-width': '全角标点',
  other: '排版符号',
}

const SIZES: Readonly<Record<string, string>> = {
  list: '这个列表',
  text: '这个字符串',
  value: '这里复制的内容',
  state: '节点的状态',
  messages: '消息数量',
}

const code = (text: string | number | undefined): string => ` \`${String(text).slice(0, 40)}\` `
const meant = (name: string | number | undefined): string => (name ? `是否想写${code(name)}？` : '')

export const zhCodeErrors = ({ number }: Format) => {
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' && Number.isFinite(value) ? number(value) : String(value)
  const sentences: Readonly<Record<DiagnosticCode, (values: Values, piece: string) => string>> = {
    syntax: (_, piece) =>
      piece === ''
        ? '代码没有写完。是否缺少括号？'
        : `这里不能出现${code(piece)}。前面是否缺少括号、逗号或运算符？`,
    'no-end': (_, piece) => `以${code(piece)}开头的内容没有结尾。`,
    'too-long': ({ maximum }) => `代码过长：最多 ${figure(maximum)} 个字符。`,
    'too-deep': () => '这里嵌套过深。请拆成几个函数。',
    'not-in-language': ({ feature }, piece) =>
      `这门语言中没有${code(piece)}。${ALTERNATIVES[String(feature)] ?? ''}`,
    otherwise: ({ wrote, write }) => `这里应写${code(write)}，而不是${code(wrote)}。`,
    'lonely-else': () => '`else` 必须紧跟在 `if (…) { … }` 的 `}` 之后。',
    'wrong-character': ({ wrote, write, kind }) =>
      `${code(wrote)}是${CHARACTERS[String(kind)]}。请改用半角的${code(write)}。`,
    invisible: ({ character }) => `这里有一个不可见字符 ${character}。请删除它，或重新输入这一行。`,
    reserved: ({ name }) => `${code(name)}是 JavaScript 的保留字，不能用作名称。`,
    'unknown-name': ({ name, meant: other }) => `这里没有名为${code(name)}的变量。${meant(other)}`,
    'new-name': ({ name, meant: other }) =>
      other
        ? `这里没有名为${code(name)}的变量。${meant(other)}`
        : `${code(name)}是新名称。第一次请写${code(`let ${name} = …`)}。`,
    'unknown-function': ({ name, meant: other }) => `没有名为${code(name)}的函数。${meant(other)}`,
    'unknown-operator': ({ name, meant: other }) => `没有运算符${code(name)}。${meant(other)}`,
    'taken-name': ({ name }) => `名称${code(name)}已被使用。请换一个名称。`,
    constant: ({ name }) => `${code(name)}不能修改。`,
    arguments: ({ name, count, least, most }) =>
      least === most
        ? `${code(name)}需要 ${figure(most)} 个参数，而不是 ${figure(count)} 个。`
        : `${code(name)}需要 ${figure(least)} 到 ${figure(most)} 个参数，而不是 ${figure(count)} 个。`,
    'missing-name': ({ name, initial }) =>
      `代码必须定义${code(name)}。请加上一行，例如${code(`let ${name} = ${initial}`)}。`,
    'wrong-kind': ({ found, wanted }, piece) =>
      `${code(piece)}中需要${KINDS[String(wanted)]}，实际却是${KINDS[String(found)]}。`,
    thrown: ({ message }) => `未捕获的错误：${message}`,
    'no-number': (_, piece) => `${code(piece)}没有结果。`,
    'not-whole': ({ value, minimum, maximum }) =>
      `这里需要 ${figure(minimum)} 到 ${figure(maximum)} 之间的整数，而不是 ${figure(value)}。`,
    'no-entry': ({ index, length }, piece) =>
      length === 0
        ? `${code(piece)}：列表为空。`
        : `${code(piece)}：列表中没有第 ${figure(index)} 项。编号从 0 到 ${figure(Number(length) - 1)}。`,
    'no-method': ({ name, found, meant: other }, piece) =>
      `${code(piece)}中的值是${KINDS[String(found)]}，它没有方法${code(name)}。${meant(other)}`,
    'wrong-access': ({ found, write }, piece) =>
      `${code(piece)}中的值是${KINDS[String(found)]}。请使用${code(write)}。`,
    'stored-function': () =>
      "函数不能保存在节点状态中，也不能复制或发送。请保存 `{ action: 'ping' }` 这样的数据，再用 `if` 或 `switch` 选择函数。",
    'not-a-key': ({ name, key, maximum }) =>
      `${code(name)}中有${code(key)}的条目，但成员只能是 0 到 ${figure(maximum)} 的整数。`,
    'too-many-steps': ({ maximum }) => `运行超过 ${figure(maximum)} 步，已被停止。是否存在死循环？`,
    'too-many-calls': () => '函数调用层数过多。是否存在无限递归？',
    'too-large': ({ what, maximum }) =>
      maximum === undefined
        ? `${SIZES[String(what)]}过大，或包含了自身。`
        : `${SIZES[String(what)]}过大：最多 ${figure(maximum)}。`,
    'to-itself': ({ key }) =>
      `节点不能给自己发消息。${key ? '对象的键是字符串，请用 `Number(id)` 与 `self` 比较。' : ''}`,
    'not-a-member': ({ value, maximum }) =>
      `这条消息把 ${code(value)} 当作成员发送，但成员只能是 0 到 ${figure(maximum)} 的整数。`,
    'not-entries': ({ node, fields }) =>
      `节点 ${node} 运行内置协议，因此消息内容必须是由 ${code(`{ ${fields} }`)} 对象组成的列表，且各字段均为数字。`,
    'unknown-kind': ({ name, kinds }) =>
      `接收方运行的是内置协议，其中没有名为${code(name)}的消息类型。可用的类型：${kinds}。`,
    'unknown-transport': ({ name }) =>
      `消息以${code("'datagram'")}或${code("'stream'")}传输，而不是${code(name)}。`,
    'not-per-member': ({ name }) => `${code(name)}必须是列表、对象或 Map，每个已知成员对应一个数字。`,
    'no-sense': () => '它收到一条格式错误的消息，发送方运行的是自定义代码。',
    'not-to-be-shown': ({ name, value, allowed }) => {
      const problem = `${code(name)}中不能出现${code(value)}。`
      if (allowed) return `${problem}可用的值：${allowed}。`
      if (typeof value === 'number' && !Number.isInteger(value))
        return `${problem}请用${code('Math.floor')}取整。`
      return `${problem}每个成员只对应一个整数，其他内容请放在另一个变量中。`
    },
  }
  return {
    /** Formats a diagnostic, prefixed with its line number. */
    diagnostic: ({ code: of, line, piece, values }: Diagnostic): string =>
      `${line > 0 ? `第 ${number(line)} 行：` : ''}${sentences[of](values, piece).trim()}`,
  }
}
