/** What an experiment's answer says about its runs, in Chinese. */

import { type Format, withSpaces } from '../../../../locales/format.ts'
import type { enFindings } from '../en/findings.ts'

const when = (event: string) => (isLower: boolean, by: string) =>
  `${event}的时间${by ? `${isLower ? '早' : '晚'} ${by}` : isLower ? '更早' : '更晚'}`

const either = (subject: string, lower: string, higher: string) => (isLower: boolean) =>
  subject + (isLower ? lower : higher)

const howMany = (subject: string) => either(subject, '更少', '更多')

const EVENTS = { detect: '检测到宕机', forget: '移除宕机节点', spread: '更新传到全部节点' }

export const zhFindings = ({ number }: Format): ReturnType<typeof enFindings> => ({
  claims: {
    allDetected: when('全部节点发现故障'),
    firstDetected: when('首个节点发现故障'),
    firstSuspicion: when('首个节点怀疑宕机成员'),
    allSuspicion: when('全部节点怀疑宕机成员'),
    firstDead: when('首个节点判定该成员失效'),
    allDead: when('全部节点判定该成员失效'),
    halfKnow: when('半数节点收到更新'),
    allKnow: when('全部节点收到更新'),
    lastHeard: when('谣言传到最后一个节点'),
    falsePositives: howMany('误报'),
    falseAlarms: howMany('健康成员被怀疑或判定失效的次数'),
    falseDeaths: howMany('健康成员被判定失效或移除的次数'),
    pausedFlaps: howMany('暂停引起的抖动'),
    falsePairs: howMany('未标为存活的条目'),
    residue: either('从未收到谣言的节点比例', '更低', '更高'),
    traffic: howMany('每个节点发送谣言的次数'),
    messages: howMany('每个节点发送的消息'),
    bytes: howMany('每个节点发送的字节'),
    messageRate: howMany('每个节点发送的消息'),
    byteRate: howMany('每个节点发送的字节'),
    deadLinks: either('指向宕机节点的连线比例', '更低', '更高'),
    inDegreeSd: either('入度的标准差', '更小', '更大'),
    clustering: either('聚类系数', '更低', '更高'),
    pathLength: either('路径', '更短', '更长'),
    parts: howMany('连通分量'),
    survivorParts: howMany('故障后的连通分量'),
  },
  rank: either('运行', '领先', '落后'),
  claim: (side, claim, count) => withSpaces`采用${side}时，${claim}：${count}。`,
  tally: ({ agree, disagree, pairs }) =>
    `${number(pairs)} 对运行中有 ${number(agree)} 对如此${agree < pairs ? `（${number(disagree)} 对相反，${number(pairs - agree - disagree)} 对相同）` : ''}`,
  tallyAt: (least, pairs, places) =>
    `${number(pairs)} 对运行中${least < pairs ? '至少' : ''}有 ${number(least)} 对如此（${places || '每个点'}）`,
  raced: {
    sooner: (side, tally) => `“${side}”更快：${tally}。`,
    more: (side, tally) => `“${side}”更多：${tally}。`,
    barelyChanges: (one, other, goal) => `从“${one}”改为“${other}”，${EVENTS[goal]}的耗时几乎不变。`,
    notClearlyFaster: '两边的快慢没有明显差别。',
    noneFinished: '两边都没有一次运行完成。',
    onlyChance: (runs) => `这 ${number(runs)} 次运行的设置相同，它们之间的差别都出于偶然。`,
    extremes: ['最快的一次', '最慢的一次'],
    works: (side, how) => `${side}：${how}。`,
    means: (runs) => `每边运行 ${number(runs)} 次，横条是已完成运行的均值。`,
    leftOut: (faults) => `这些运行不含你自己加入的故障：${faults}。`,
  },
  even: (each, pairs) =>
    `${number(pairs)} 对运行中，两边各领先 ${number(each)} 对${2 * each < pairs ? `（${number(pairs - 2 * each)} 对相同）` : ''}。`,
  slight: '两边几乎没有差别。',
  moreThanChance: '这超出了随机波动。',
  mayBeChance: '差异可能出于偶然。',
  mayBeChanceElsewhere: '其余各点即使有差异，也可能出于偶然。',
  mayBeChanceEverywhere: '各点即使有差异，也可能出于偶然。',
  allEqual: (pairs) => `${number(pairs)} 对运行的结果全部相同。`,
  tooFew: (runs) => `每个点至少需要 ${number(runs)} 次运行，才能判断差异是否出于偶然。`,
  finish: (one, other, all) =>
    `在各自的 ${number(all)} 次运行中，完成的分别有 ${number(one.count)} 次（${one.side}）和 ${number(other.count)} 次（${other.side}）。`,
  happenedIn: (counts) => `${counts.join('；')}。`,
  runs: (count, all) => `${number(all)} 次运行中${count === 0 ? '均未' : `有 ${number(count)} 次`}发生`,
  inRuns: (runs) => runs,
  doesNotApply: (protocols) => withSpaces`这项测量不适用于${protocols}。`,
  needs: {
    noticing: '它要求节点能检测故障。',
    weighing: '它要求节点能检测故障。',
    spreading: '它跟踪一个例行的时间戳或心跳，要求其传到每个节点。',
    growing: '它跟踪一个例行的时间戳或心跳，要求其传到每个节点。',
    telling: '它需要一条谣言，由节点转发，直到失去兴趣。',
    calm: '它要求节点知道所有成员，并持续发送消息。',
    overlay: '它要求节点只知道少数成员。',
  },
  instead: (protocols, measure) => withSpaces`对于${protocols}，请选择“${measure}”。`,
  noTheoryIfStale: '理论假设没有成员被标记为过期，因此超时过短的地方不显示理论值。',
})
