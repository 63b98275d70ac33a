/** Errors in scenarios, links, files and API calls, each with its remedy, in Chinese. */
import type { InputError } from '../../sim/core/result.ts'
import type { Format } from '../format.ts'
import { isCleanupTooShort, parameterLabel, wrapErrorMessages } from '../label.ts'
import type { ErrorMessages, ParameterText } from '../types.ts'
import { zhFileErrors, zhWithPlace } from './file-errors.ts'

/** Labels for keys of scenarios, actions and API calls that are not parameters. */
const KEYS: Readonly<Record<string, ParameterText>> = {
  at: { label: '操作的时刻（tick）', hint: '' },
  node: { label: '节点编号', hint: '' },
  rounds: { label: '轮数', hint: '' },
  tick: { label: 'tick', hint: '' },
  stamp: { label: '时间戳', hint: '' },
  kind: { label: '类型', hint: '' },
  asked: { label: '提问时刻（tick）', hint: '' },
  answered: { label: '揭晓时刻（tick）', hint: '' },
  right: { label: '正确答案', hint: '' },
  news: { label: '事件', hint: '' },
  view: { label: '视图', hint: '' },
  measure: { label: '测量指标', hint: '' },
  trials: { label: '运行次数', hint: '' },
  cells: { label: '设置的组数', hint: '' },
}

const SHORT_CLEANUP =
  'T_cleanup 从最后一次心跳算起，因此不能小于 T_fail。若要在过期后立即移除，请设为与 T_fail 相等；若要再等一段时间，请设为 T_fail 加上这段时间。'

const quoted = (text: string | number | undefined): string => `“${String(text).slice(0, 40)}”`

/** Lists the names that exist, unless one is suggested. */
const listed = (noun: string, { choices, suggestion }: InputError['values']): string =>
  suggestion ? '' : choices ? `可用的${noun}有：${choices}。` : '请检查拼写。'

/** Messages by error code. `parameters` supplies the labels of parameters and action fields. */
export const zhErrors = (
  format: Format,
  parameters: Readonly<Record<string, ParameterText>>,
): ErrorMessages => {
  const named = { ...parameters, ...KEYS }
  const label = (name: string | number | undefined, fieldLabel?: string | number): string =>
    `“${fieldLabel ?? parameterLabel(named, String(name))}”`
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' ? format.number(value) : String(value)
  const sentences: ErrorMessages = {
    ...zhFileErrors(format),
    'not-a-scenario': () =>
      '这不是有效的场景。场景是一个对象，例如 { "version": 1, "nodes": 12, "seed": 7 }。',
    'unknown-version': ({ value }) =>
      `文件或链接的版本为${quoted(value)}，本页面仅支持版本 1。请将版本改为 1，或使用更新的页面打开。`,
    'unknown-key': (values) => `没有名为${quoted(values.name)}的字段。${listed('字段', values)}`,
    'unknown-protocol': (values) => `没有名为${quoted(values.value)}的协议。${listed('协议', values)}`,
    'not-a-name': ({ name }) => `${quoted(name)}不能用作名称：请使用字母和数字，以字母开头，且不要重复。`,
    'unknown-parameter': (values) =>
      values.owners
        ? `${quoted(values.name)}是 ${values.owners} 的参数，而当前协议是 ${values.protocol}。`
        : `没有名为${quoted(values.name)}的参数。${listed('参数', values)}`,
    'unknown-action': (values) =>
      `没有名为${quoted(values.value)}的操作。${listed('操作', { choices: values.kinds ?? '', ...values })}`,
    'not-a-number': ({ name, fieldLabel }) => `${label(name, fieldLabel)}必须是数字。`,
    'not-whole': ({ name, fieldLabel, value }) =>
      `${label(name, fieldLabel)}必须是整数，不能是 ${figure(value)}。`,
    'too-fine': ({ name, fieldLabel, value, step }) =>
      `${label(name, fieldLabel)}必须是 ${step} 的整数倍，不能是 ${value}。`,
    'not-a-choice': ({ name, choices }) => `${label(name)}只能取以下值之一：${choices}。`,
    'not-a-switch': ({ name }) => `${label(name)}必须为 true 或 false。`,
    'not-members': ({ name, fieldLabel, maximum }) =>
      `${label(name, fieldLabel)}必须是形如 0-5,8 的节点列表，且编号不超过 ${figure(maximum)}。`,
    'not-some': ({ name, fieldLabel }) =>
      `${label(name, fieldLabel)}必须是部分节点，不能为空，也不能包含全部节点。`,
    'already-there': ({ node }) => `n${node} 一开始就在集群中，不能再加入。请先终止它，或让下一个节点加入。`,
    'not-there-yet': ({ node }) => `届时 n${node} 尚未加入。请选择更晚的时间或其他节点。`,
    'to-itself': ({ name, fieldLabel }) =>
      `${label(name, fieldLabel)}重复选择了同一个节点。请选择两个不同的节点。`,
    'out-of-range': (values) => {
      const { name, fieldLabel, value, minimum, maximum } = values
      return isCleanupTooShort(values)
        ? SHORT_CLEANUP
        : `${label(name, fieldLabel)}必须在 ${figure(minimum)} 到 ${figure(maximum)} 之间，不能是 ${figure(value)}。`
    },
    'out-of-order': (values) =>
      isCleanupTooShort(values)
        ? SHORT_CLEANUP
        : `${label(values.high)}不能小于${label(values.low)}。请调大前者或调小后者。`,
    missing: ({ name }) => `操作缺少字段：${label(name)}。请补充。`,
    'no-such-action': () => '该预定操作已不存在。',
    'call-unsupported': () =>
      '此协议不能指定通信对象。只有时间戳协议、心跳计数、谣言传播、反熵、push-sum 和 SWIM 可以指定。',
    'call-only-unsupported': () =>
      'SWIM 和转发不经随机选择也会发送更新，因此无法只保留指定的联系。请去掉“only”。',
    'call-without-draw': () => '指定通信对象是代替一次随机选择，而广播和轮询探测不做这种选择。',
    'call-too-large': ({ maximum }) => `只有不超过 ${maximum} 个节点的集群才能指定通信对象。`,
    'too-many-actions': ({ value, maximum }) =>
      `${figure(value)} 个操作超出上限：一次运行最多 ${figure(maximum)} 个。请删除一些，或恢复默认。`,
    'not-a-lesson': ({ name }) => `这不是本页能打开的课程：“${name}”缺失或有误。请重新索取链接。`,
    'not-json': () => '无法读取运行。链接或文件可能不完整，请重新完整复制。',
    'too-long': ({ maximum }) => `内容过长，无法打开：最多 ${figure(maximum)} 个字符。`,
    'too-long-for-file': ({ maximum }) =>
      `包含所有分支的运行过长，无法保存为文件：最多 ${figure(maximum)} 个字符。请用链接分享当前分支。`,
    'too-long-for-link': () => '运行过长，无法生成链接。请保存为文件。',
    'link-cut-short': () => '链接被截断，内容不完整。请复制完整的链接，或请发送者改发文件。',
    'link-inflates-too-far': ({ maximum }) =>
      `此链接解压后超过了 ${figure(maximum)} 个字符的上限。请让发送者改发文件。`,
    'link-damaged': () => '链接在传递中被改动，无法读取。请发送者重新发送链接，或改发文件。',
    'other-digest': () => '本次运行与原运行不一致：摘要不匹配。它可能来自其他版本的页面。',
    'other-rules': () => '本次运行与保存或分享时不同：之后修正了其协议或某种故障的规则。',
    'corrected-rules': () => '本次运行可能与保存或分享时不同：之后修正了其协议的一条规则。',
    'silence-too-short': ({ name, neededMs }) =>
      `${label(name)}必须大于一轮与一次消息传输的时间之和（${figure(Number(neededMs) / 1000)} 秒），否则会出现误报。`,
    'answer-too-late': ({ name, neededMs }) =>
      `ping 与 ack 往返最多需要 ${figure(Number(neededMs) / 1000)} 秒，而${label(name)}更短：正常的成员也会显得没有应答。`,
    'help-too-late': ({ name, neededMs }) =>
      `间接探测最多需要 ${figure(Number(neededMs) / 1000)} 秒，而${label(name)}更短：应答到达时，本次探测已经结束。`,
    'intervals-too-long': ({ name, neededMs }) =>
      `每 ${figure(Number(neededMs) / 1000)} 秒才有一次心跳，而${label(name)}更短：不会记录任何心跳间隔。`,
    'too-many-branches': ({ maximum }) =>
      `页面最多保留 ${figure(maximum)} 个分支。请将运行保存为文件，然后刷新页面重新开始。`,
    'needs-trace': () =>
      '此功能需要每条消息的记录，而页面只为不超过 256 个节点的集群保留这种记录。请在设置中减少节点数。',
    'truth-hidden': () => '这会显示该节点无法知道的信息。请先揭晓真相。',
    'nothing-to-break': () => '其他成员都已有故障。请撤销一个故障，或揭晓真相后结束一个故障。',
    'incident-open': () => '页面正在回放真实集群的日志，而此功能需要模拟运行。关闭日志即可回到你的运行。',
    'frame-too-large': ({ pairs }) =>
      `此集群的完整帧有 ${figure(pairs)} 项。请只取一行或一列：frame({ observer: 0 }) 或 frame({ subject: 0 })。`,
    'too-large-for-protocol': ({ maximum }) =>
      `此协议最多运行 ${figure(maximum)} 个节点。请减少节点数，或选择可运行 10,000 个节点的时间戳、SWIM 或谣言协议。`,
    'needs-members': ({ name, protocol, choices }) =>
      `指标“${name}”不适用于 ${protocol}。请换一种协议，或改用适用的指标：${choices}。`,
    'too-large-for-script': ({ maximum }) =>
      `自定义代码最多运行 ${figure(maximum)} 个节点。请减少节点数，或选择内置协议。`,
    'relay-replaced': ({ maximum }) =>
      `此集群已改用 Gossip。转发最多运行 ${figure(maximum)} 个节点，因为节点数加倍，消息数约增至八倍。`,
    'too-large-for-relay': ({ maximum }) =>
      `转发最多运行 ${figure(maximum)} 个节点，因为节点数加倍，消息数约增至八倍。请减少节点数，或选择 Gossip。`,
    'too-large-for-broadcast': ({ maximum }) =>
      `广播最多运行 ${figure(maximum)} 个节点：一千个节点每轮就要发送一百万条消息。请选择 Gossip。`,
    'too-large-for-device': ({ maximum }) =>
      `手机的内存最多运行 ${figure(maximum)} 个节点。请减少节点数，或换用屏幕更大的设备。`,
    'out-of-memory': ({ maximum }) => `内存不足以运行这么多节点。${figure(maximum)} 个节点可以运行。`,
    'worker-lost': ({ worker, workers, names }) =>
      `运行 ${names} 的 Worker${workers === 1 ? ' ' : `（第 ${figure(worker)} 个，共 ${figure(workers)} 个）`}已退出，可能是内存不足。已运行的轮次会保留。请减少节点数。`,
    'message-storm': ({ tick, before, limitMb }) =>
      `消息正在成倍增加，运行已在第 ${figure(tick)} 个 tick 停止。再过一轮，在途消息就会${before ? `从 ${figure(before)} 条增至` : ''}超过 ${figure(limitMb)} MB 的上限。请检查代码收到消息时发送了什么。`,
    'no-cluster': () => '集群未在运行，未执行任何操作。请重新加载页面，当前运行会保留。',
  }
  return wrapErrorMessages(sentences, zhWithPlace)
}
