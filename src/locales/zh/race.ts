/** The questions and answers of a comparison, in Chinese. */
import type { enRace } from '../en/race.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

const quoted = (name: string): string => (name.includes('“') ? name : `“${name}”`)

const timesOf = (times: number | null, number: Format['number']): string =>
  times === null ? '更多' : `是另一边的 ${number(times)} 倍`

export const zhRace = ({ number }: Format): ReturnType<typeof enRace> => ({
  questions: {
    timeout: '缩短超时会带来什么变化？',
    threshold: '降低阈值会带来什么变化？',
    fanout: '扇出更大，更新传播能快多少？',
    relay: '一有更新就告诉所有成员，开销有多大？',
    loss: '消息丢失会带来什么变化？',
    seed: '结果有多少出于偶然？',
    detect: '哪一边更早检测到宕机？代价是什么？',
    forget: '哪一边更快忘掉宕机节点？',
    spread: '哪一边传播更新更快？代价是什么？',
    without: (faults) => `如果没有${faults}，会有什么不同？`,
    difference: '它带来了什么变化？',
  },
  versus: (here, there) => `${here} 对比 ${there}`,
  name: (label, value) => `${label} ${value}`,
  names: {
    fanout: (value) => `扇出 ${value}`,
    loss: (value) => `丢包 ${value}%`,
    seed: (value) => `随机种子 ${value}`,
    nodes: (value) => `${value} 个节点`,
  },
  baseLoss: (percent) => `基础丢包 ${percent}%`,
  letters: ['运行 A', '运行 B'],
  rounds: (count) => `${number(count)} 轮`,
  falsePositives: (text) => `${text} 次误报`,
  answer: {
    open: {
      detect: (node) => `${nodeName(node)} 已宕机，两边都未全体检测到。`,
      forget: (node) => `${nodeName(node)} 已宕机，两边都还没有忘掉它。`,
      spread: () => '两边都还没有把更新传到所有节点。',
    },
    abandoned: {
      detect: (node) => `没有胜负：两边都还没有全体检测到，${nodeName(node)} 就重启了。`,
      forget: (node) => `没有胜负：两边都还没有忘掉 ${nodeName(node)}，它就重启了。`,
      spread: () => '没有胜负：两边的谣言都在传遍全体之前就消失了。',
    },
    sooner: {
      detect: (by) => (by ? `检测到宕机早 ${by}` : '更早检测到宕机'),
      forget: (by) => (by ? `忘掉宕机节点早 ${by}` : '更早忘掉宕机节点'),
      spread: (by) => (by ? `更新传遍全网快 ${by}` : '更新更快传遍全网'),
    },
    costs: {
      falsePositives: () => '误报更多',
      messages: (times, isMixed) =>
        `节点发送的消息数${timesOf(times, number)}${isMixed ? '，不过字节数更少' : ''}`,
      bytes: (times, isMixed) =>
        `节点发送的字节数${timesOf(times, number)}${isMixed ? '，不过消息数更少' : ''}`,
      rumours: (times) => `谣言的发送次数${timesOf(times, number)}`,
    },
    with: (name, clause) => `采用${quoted(name)}时，${clause}。`,
    withTimeouts: (name, clause) => `在这组超时下，${quoted(name)}${clause}。`,
    noRace: '目前没有比赛。播放时，各项指标随两边更新。',
    but: (clause) => `但${clause}。`,
    tie: '两边不分先后。',
    tooRare: '风险是误报，但它可能很少见，一次运行未必看得到。',
    stillSent: '两边的谣言都消失后，才知道代价。',
    same: '两边的设置现在完全相同。',
    alreadyDead: (names, node) =>
      withSpaces`没有胜负：在${names}下，${nodeName(node)} 宕机之前就已被全体判定失效。`,
    partlyDead: (names, node) =>
      withSpaces`没有胜负：在${names}下，${nodeName(node)} 宕机之前就已被部分节点判定失效。`,
    notListed: (names, node) => withSpaces`没有胜负：在${names}下，${nodeName(node)} 宕机时不在任何视图中。`,
    level: {
      noMistakes: '两边都没有出现误报。',
      mistakes: '两边的误报没有明显差别。',
      traffic: '两边流量相近。',
    },
  },
  bars: {
    titles: {
      detect: '全体检测到宕机的耗时',
      forget: '所有视图移除宕机节点的耗时',
      spread: '更新传遍全网的耗时',
      falsePositives: '误报次数',
      messages: '每节点每秒消息数',
      bytes: '每节点每秒字节数',
      rumours: '每节点发送谣言的次数',
    },
    inRounds: (title, rounds) => `${number(rounds)} 轮内的${title}`,
    unfinished: '尚未完成',
    never: '未能完成',
    spoken: (title, bars) => `${title}。${bars.join('；')}。`,
  },
  standing: {
    open: {
      detect: (count, total, node) => `${total} 个中有 ${count} 个检测到 ${nodeName(node)} 故障`,
      forget: (count, total, node) => `${total} 个中还有 ${total - count} 个含有 ${nodeName(node)}`,
      spread: (count, total) => `${total} 个中有 ${count} 个得到更新`,
    },
    abandoned: {
      detect: (_count, _total, node) => `未完成：${nodeName(node)} 已重启`,
      forget: (_count, _total, node) => `未完成：${nodeName(node)} 已重启`,
      spread: (count, total) => `${total} 个中传到 ${count} 个就消失了`,
    },
    suspecting: (count, total, node) => `${total} 个中有 ${count} 个只是怀疑 ${nodeName(node)}`,
    already: '宕机前已被判定失效',
    finished: (time) => `用时 ${time}`,
    tied: (time) => `并列，用时 ${time}`,
    first: (time) => `先完成，用时 ${time}`,
    second: (time) => `后完成，用时 ${time}`,
  },
  rows: {
    detect: (node) => `检测到 ${nodeName(node)} 故障`,
    allIn: (time) => `全体，${time}`,
    firstDetection: '首次检测到',
    suspicions: '运行中的节点被怀疑的次数',
    deadLinks: '指向宕机节点的连线',
    inDegreeDeviation: '入度的标准差',
    clustering: '聚类系数',
  },
  chart: {
    beliefs: (node) => `其他节点如何看待 ${nodeName(node)}`,
    beliefNames: { alive: '存活', suspect: '可疑', dead: '失效' },
    crash: '宕机',
    summary: (name, alive, suspect, dead) =>
      `${name === null ? '' : `${name}：`}${alive} 个认为它存活，${suspect} 个怀疑它，${dead} 个判定它失效`,
    holders: '得到更新的节点数',
    round0: '第 0 轮',
    point: (name, point) => `${name}：${point}`,
  },
  notes: {
    network: (name, latency) => withSpaces`${name}需要更快的网络，因此两边的延迟都改为 ${latency}。`,
    detection: (name, node, note) => `${quoted(name)}检测 ${nodeName(node)}：${note}。`,
    lastTimestamp: '超时从最后一个时间戳算起，它早于宕机。',
    olderNews: '丢包并无好处：只是宕机节点的最后一条消息更旧，超时因此提前到期。',
    acquainted: 'SWIM 启动时已知全部成员，因此不计它加入集群的流量。',
    joins: '这里的流量可能包含加入集群的消息。',
    mayNeverForget: '并不保证每个视图最终都会移除宕机节点。',
    paused: '暂停的节点恢复之后才能得到更新。',
  },
  buttons: {
    finish: '运行到两边都完成',
    again: '再看一遍',
    kill: '比比谁先检测到宕机',
    follow: '比比谁先传完更新',
  },
  another: '换个问题',
  back: '返回对比',
  more: '其他指标',
  onlyIn: (name, fault) => `${name}：${fault}（仅此一边）`,
})
