/** The exercises' titles and controls, in Chinese. */

import type { ByName, LessonHeading } from '../../../../locales/types.ts'
import type { enExercises } from '../en/exercises.ts'

export const zhExerciseTitles: ByName<LessonHeading> = {
  endgame: { title: '收尾阶段：推还是拉', asks: '再过两轮，还有多少节点没收到消息？' },
  merge: { title: '合并两份成员列表', asks: '收到一份列表后，合并结果是什么？' },
  expiry: { title: '先过期，后移除', asks: '条目何时过期，何时被移除？' },
  complete: { title: '完备吗？准确吗？', asks: '最多几个节点同时宕机，仍一定能全部检测到？' },
  design: { title: '设计一个故障检测器', asks: '每个节点需要几个监视者，代价是多少？' },
  probes: { title: '丢包下的误报', asks: '间接探测有多大作用？' },
  tradeoffs: { title: '只改一处', asks: '有何利弊？' },
  quorum: { title: '从 PFAIL 到 FAIL', asks: '需要多少个 Redis 主节点达成一致？' },
  'push-sum': { title: 'push-sum 的一步', asks: '发送方和接收方之后各持有什么？' },
}

export const zhExercises: typeof enExercises = {
  one: (seed) => `习题，随机种子 ${seed}`,
  leave: '退出习题',
  drawing: '正在生成题目…',
  onGraph: '请在图上填表，然后检查。',
  check: '检查',
  right: '正确',
  wrong: '错误',
  unreadable: '请输入数字，例如 12 或 0.5。',
  score: (right, all) => (right === all ? `${all} 空全部正确。` : `共 ${all} 空，答对 ${right} 空。`),
  unanswered: (count) => `还有 ${count} 空未填。`,
  solution: '查看解答',
  key: (answer) => `答案：${answer}`,
  watch: '观看实际运行',
  another: '换一组数',
  worksheet: '习题卷',
  about: '由随机种子生成的考题，可连同答案打印，也可导入 Moodle。',
  lead: '随机种子相同，所有人在这里和各道习题中得到的数就相同。任何文字或数字都可以。',
  seed: '随机种子',
  apply: '使用此随机种子',
  include: '选用的习题',
  withKey: '另起一页附上答案',
  print: '打印',
  gift: '下载 Moodle 题库 (GIFT)',
  student: (seed) => `随机种子 ${seed}。姓名：`,
  answerKey: (seed) => `答案，随机种子 ${seed}`,
}
