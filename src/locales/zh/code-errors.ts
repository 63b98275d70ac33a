/** Diagnostics of the teaching language, worded for beginners, in Chinese. */
import type { Diagnostic, DiagnosticCode } from '../../sim/core/diagnostic.ts'
import type { Format } from '../format.ts'

type Values = Diagnostic['values']

const KINDS: Readonly<Record<string, string>> = {
  nothing: '空值（null）',
  truth: '真或假（true / false）',
  number: '数字',
  text: '字符串',
  list: '列表',
  table: '每个成员对应一个数字的列表',
  record: '记录',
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
    'not-in-language': (_, piece) => `这门语言中没有${code(piece)}。`,
    otherwise: ({ wrote, write }) => `这里应写${code(write)}，而不是${code(wrote)}。`,
    'lonely-else': () => '`else` 必须紧跟在 `if (…) { … }` 的 `}` 之后。',
    'no-print': () => '这门语言没有打印函数。运行后逐行查看调用，变量的值会显示在每行旁边。',
    'only-functions': () => '这里只能写函数、let 和 const。请把这一行放进函数里。',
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
    'missing-name': ({ name }) =>
      `代码必须定义${code(name)}。请加上一行，例如${code(`let ${name} = perMember(0)`)}。`,
    'wrong-kind': ({ found, wanted }, piece) =>
      `${code(piece)}中需要${KINDS[String(wanted)]}，实际却是${KINDS[String(found)]}。`,
    'no-number': (_, piece) => `${code(piece)}没有结果。`,
    'not-whole': ({ value, minimum, maximum }) =>
      `这里需要 ${figure(minimum)} 到 ${figure(maximum)} 之间的整数，而不是 ${figure(value)}。`,
    'no-entry': ({ index, length }, piece) =>
      length === 0
        ? `${code(piece)}：列表为空。`
        : `${code(piece)}：列表中没有第 ${figure(index)} 项。编号从 0 到 ${figure(Number(length) - 1)}。`,
    'no-field': ({ name, meant: other }) => `这个记录没有字段${code(name)}。${meant(other)}`,
    'too-many-steps': ({ maximum }) => `运行超过 ${figure(maximum)} 步，已被停止。是否存在死循环？`,
    'too-many-calls': () => '函数调用层数过多。是否存在无限递归？',
    'too-large': ({ what, maximum }) =>
      maximum === undefined
        ? `${SIZES[String(what)]}过大，或包含了自身。`
        : `${SIZES[String(what)]}过大：最多 ${figure(maximum)}。`,
    'to-itself': () => '节点不能给自己发消息。',
    'not-a-member': ({ value, maximum }) =>
      `这条消息把 ${code(value)} 当作成员发送，但成员只能是 0 到 ${figure(maximum)} 的整数。`,
    'not-entries': ({ node, fields }) =>
      `节点 ${node} 运行内置协议，因此消息内容必须是由 ${code(`{ ${fields} }`)} 记录组成的列表，且各字段均为数字。`,
    'unknown-kind': ({ name, kinds }) => `没有名为${code(name)}的消息类型。可用的类型：${kinds}。`,
    'unknown-transport': ({ name }) =>
      `消息以${code("'datagram'")}或${code("'stream'")}传输，而不是${code(name)}。`,
    'not-per-member': ({ name }) => `${code(name)}必须是每个成员对应一个数字的列表，例如 perMember(0)。`,
    'no-sense': () => '它收到一条格式错误的消息，发送方运行的是自定义代码。',
    'not-to-be-shown': ({ name, value }) => `${code(name)}中不能出现 ${figure(value)}。`,
  }
  return {
    /** Formats a diagnostic, prefixed with its line number. */
    diagnostic: ({ code: of, line, piece, values }: Diagnostic): string =>
      `${line > 0 ? `第 ${number(line)} 行：` : ''}${sentences[of](values, piece).trim()}`,
  }
}
