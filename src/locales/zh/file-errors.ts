/** The file reader's errors and warnings, and the place that precedes an error, in Chinese. */
import { type Noun, stepsOf } from '../../sim/core/input/input-path.ts'
import type { FileErrorCode, FileKind, InputError, SyntaxCause } from '../../sim/core/result.ts'
import type { Format } from '../format.ts'

type Values = InputError['values']

const SYNTAX: Readonly<Record<SyntaxCause, (found: string) => string>> = {
  bracket: (found) => `${found}与前面的左括号不匹配。`,
  colon: () => '键名后缺少冒号。',
  comma: (found) => `${found}前缺少逗号。`,
  comment: () => '注释必须以 // 或 /* 开头。',
  end: () => '内容提前结束：缺少右括号，或文件不完整。',
  escape: () => '字符串中有制表符或单独的反斜杠。制表符请写作 \\t，反斜杠请写作 \\\\。',
  extra: (found) => `JSON 结束后还有${found}。请删除，或检查前面的括号。`,
  key: (found) => `此处应为带双引号的键名，而不是${found}。`,
  number: (found) => `${found}不是有效的 JSON 数字。请写成 5000 或 0.5 的形式，或加上双引号。`,
  quotes: () => '请使用英文双引号（"）。',
  string: () => '字符串缺少结尾的引号。换行请写作 \\n。',
  unquoted: (found) => `${found}不是有效的 JSON。键名和文本须加双引号，true、false 和 null 须小写。`,
  value: (found) => `${found}前缺少值。`,
}

const KINDS: Readonly<Record<FileKind, string>> = {
  scenario: '这是场景文件。将其拖放到页面即可打开。',
  run: '这是保存的运行。将其拖放到页面即可打开。',
  lesson: '这是课程，不是场景。将其拖放到页面即可打开。',
  plan: '这是实验计划，不是场景。将其拖放到页面即可运行。',
  results: '这是实验结果，不是场景。将其拖放到页面即可查看。',
  incident: '这是事故记录，不是场景。将其拖放到页面即可回放。',
  table: '这是实验的统计表，不是场景。将其拖放到页面即可运行其中的计划。',
  report: '这是命令输出的报告。请打开生成它的场景。',
  export: '这是供其他程序使用的导出文件。如需再次打开运行，请将其保存为文件。',
  other: '这不是场景、保存的运行、课程、实验计划或实验结果。',
}

const UNITS: Readonly<Record<string, string>> = {
  ms: '请填写时间，例如 500 ms 或 5 s。',
  ticks: '请填写 tick 数。',
  percent: '请填写百分比。',
  member: '请填写节点，例如 n3。',
}

const NOUNS: Readonly<Record<Noun, string>> = {
  question: '题',
  action: '个操作',
  branch: '个分支',
  value: '个值',
  item: '项',
}

const quoted = (text: string | number | undefined): string => `“${text}”`

export const zhFileErrors = ({
  duration,
  number,
}: Format): Readonly<Record<FileErrorCode, (values: Values) => string>> => {
  const figure = (value: string | number | undefined): string => number(Number(value))
  return {
    'empty-file': () => '文件为空。',
    'not-text': () => '这不是文本文件。请保存为 UTF-8 编码的 JSON。',
    'unknown-encoding': () =>
      '此字符不是 UTF-8 编码。请在编辑器的“另存为”对话框中选择 UTF-8 编码，重新保存文件。',
    'bad-syntax': ({ cause, found }) => SYNTAX[cause as SyntaxCause](quoted(found)),
    'too-deep': ({ maximum }) => `嵌套过深：最多 ${figure(maximum)} 层。`,
    'too-many-values': () => '文件中的值过多，无法打开。',
    'wrong-kind': ({ kind }) => KINDS[kind as FileKind],
    'duplicate-key': ({ name }) => `${quoted(name)}出现了两次，且取值不同。请删除其中一个。`,
    'duplicate-value': ({ value }) => `${quoted(value)}在列表中重复。请删除其中一个。`,
    'missing-key': ({ name }) => `${quoted(name)}缺失或为空。`,
    'not-an-object': ({ name }) => `${name === undefined ? '内容' : quoted(name)}必须是写在 { } 中的对象。`,
    'not-a-list': ({ name }) => `${quoted(name)}必须是写在 [ ] 中的列表。`,
    'not-a-text': ({ name }) => `${quoted(name)}必须是带双引号的文本。`,
    'not-a-time': ({ value }) => `${quoted(value)}不是有效的时间。请写成 2025-03-04T09:00:02.500Z 的形式。`,
    'not-an-index': ({ value, maximum }) =>
      `没有${quoted(value)}这个选项。请填写选项的文本，或 0 到 ${figure(maximum)} 之间的序号（从 0 开始）。`,
    'not-a-block': () => '这一行不是第一行计划的结果。',
    'wrong-length': ({ name, value, minimum, maximum }) =>
      `${quoted(name)}必须有 ${minimum === maximum ? '' : `${figure(minimum)} 到 `}${figure(maximum)} 项，现有 ${figure(value)} 项。`,
    'text-too-long': ({ name, maximum }) => `${quoted(name)}过长：最多 ${figure(maximum)} 个字符。`,
    'two-readings': ({ value, first, second }) =>
      `${quoted(value)}可能表示 ${first}，也可能表示 ${second}。请直接写数字，不加引号。`,
    'two-editions': ({ name, formerMs, currentMs, former, current }) =>
      `${quoted(name)}现在表示 ${duration(Number(currentMs))}，但在第 ${former} 版及更早的规则中表示 ${duration(Number(formerMs))}，因为当时 φ 预设的 tick 更长、延迟更高。在最外层添加 "rules": ${former} 可恢复原来的时间，添加 "rules": ${current} 则保持现在的时间。`,
    'unit-not-allowed': ({ value, unit }) =>
      `${quoted(value)}的单位不适用于此处。${UNITS[String(unit)] ?? '请只填写数字。'}`,
    'between-ticks': ({ value, ticks }) =>
      `${quoted(value)}介于 ${figure(ticks)} 与 ${figure(Number(ticks) + 1)} 个 tick 之间。请选择其一。`,
    'too-many-trials': ({ cells, trials, maximum }) =>
      `${figure(cells)} 组设置各运行 ${figure(trials)} 次，超出上限：一个计划总共最多运行 ${figure(maximum)} 次。`,
    'too-many-trials-for-page': ({ maximum }) =>
      `页面最多运行 ${figure(maximum)} 次。请在终端用“gossip-playground sweep”运行此计划。`,
    'plan-too-large': ({ maximum }) => `各组设置的操作和代码合计超过 ${figure(maximum)} 个字符。请拆分计划。`,
    'ignored-key': ({ name }) => `没有名为${quoted(name)}的字段，已忽略。`,
    'ignored-value': ({ name }) => `${quoted(name)}的值不适用，已忽略。`,
    'other-branch': ({ branch }) =>
      `“scenario”与第 ${branch} 个分支的场景不同，已打开后者。请修改“takes”中的场景。`,
    'foreign-results': () => '部分结果属于其他计划，或由其他版本测得，因此未予采用。',
  }
}

function adviceOn({ suggestion, validEdition }: Values): string {
  if (validEdition !== undefined)
    return `此文件在第 ${validEdition} 版规则下有效。如果它是为该版本编写的，请在最外层添加 "rules": ${validEdition}。`
  return suggestion === undefined ? '' : `是否应为${quoted(suggestion)}？`
}

/** Puts the place before an error's sentence, and any advice after it. */
export function zhWithPlace(sentence: string, values: Values): string {
  const { line, column, path, name } = values
  const steps = path === undefined || path === name ? [] : stepsOf(String(path))
  const where = steps
    .map((step) => (typeof step === 'string' ? step : `第 ${step.number} ${NOUNS[step.noun]}`))
    .join('，')
  const position = line === undefined ? '' : `第 ${line} 行${column === undefined ? '' : `第 ${column} 列`}：`
  return `${position}${where && `${where}：`}${sentence}${adviceOn(values)}`
}
