/** View as, in Chinese. */
import type { enObserver } from '../en/observer.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** Puts a space after a list that ends in a node's name, and none after one that ends in Chinese. */
const spaced = (names: string): string => (/\w$/.test(names) ? `${names} ` : names)

export const zhObserver = ({ number }: Format): ReturnType<typeof enObserver> => ({
  see: (node) => `切换到 ${nodeName(node)} 的视角`,
  seeTitle: '只显示该节点能知道的信息（E）',
  heading: (node, isRevealed) =>
    isRevealed ? `${nodeName(node)} 知道的信息与真相` : `只显示 ${nodeName(node)} 知道的信息`,
  reveal: '揭晓真相',
  hide: '隐藏真相',
  stop: '显示所有节点',
  secret: {
    label: '秘密制造故障',
    title: '随机让另一个成员宕机、暂停或断网，并取代上一个秘密故障（X）',
    done: (node) => `刚刚发生了一件事，但没有人告诉 ${nodeName(node)}。`,
    next: '请逐轮运行，观察它的成员列表。',
    undo: '撤销上一次更改',
  },
  clock: (time) => `它的时钟读数为 ${time}。`,
  showEntry: (member) => `解释 ${nodeName(member)} 的条目`,
  stopped: {
    running: (node) => `${nodeName(node)}，当前视角`,
    paused: (node) => `${nodeName(node)} 已暂停。`,
    killed: (node) => `${nodeName(node)} 已宕机。`,
    left: (node) => `${nodeName(node)} 已离开。`,
    absent: (node) => `${nodeName(node)} 尚未加入。`,
  },
  andOthers: (names, others) => `${names.join('、')} 和另外 ${number(others)} 个成员`,
  joined: (labels) => labels.join('，'),
  sentence: (claim, evidence) => (evidence ? `${claim}：${evidence}。` : `${claim}。`),
  claims: {
    alive: (observer, names) => `${nodeName(observer)} 认为 ${spaced(names)}存活`,
    suspect: (observer, names) => `${nodeName(observer)} 怀疑 ${names}`,
    failed: (observer, names) => `${nodeName(observer)} 判定 ${spaced(names)}失效`,
    unknown: (observer, names) => `${nodeName(observer)} 没有 ${spaced(names)}的条目`,
  },
  evidence: {
    timestamp: (age) => `最新的时间戳是 ${age}前的`,
    future: (lead) => `最新的时间戳比它自己的时钟快 ${lead}`,
    heartbeat: (age) => `已有 ${age}没有收到更新的心跳`,
    removed: '条目已被移除',
    goodbye: (member) => `${nodeName(member)} 已告知它要离开`,
    ownProbe: '它自己的探测没有得到应答',
    toldBy: (informant) => `这是 ${nodeName(informant)} 告诉它的`,
  },
  subtraction: (member, sum, limit) =>
    `${nodeName(member)}：${sum}${limit ? `，${limit.isOver ? '已超过' : '未超过'} ${limit.timeout}的超时` : ''}。`,
  retries: (observer, member) => `${nodeName(observer)} 仍在尝试联系 ${nodeName(member)}，以防判断有误。`,
  allAlive: (observer, count) =>
    count === 0
      ? `${nodeName(observer)} 还不知道任何其他成员。`
      : `${nodeName(observer)} 认为列表中的其他 ${number(count)} 个成员都存活。`,
  lists: (observer, name, isKnown) => `${nodeName(observer)} ${isKnown ? '知道' : '不知道'} ${name} 的地址`,
  knows: (observer, count) => `${nodeName(observer)} 知道 ${number(count)} 个成员，但不知道它们是否宕机。`,
  noVerdicts: (observer) => `${nodeName(observer)} 不检测其他节点是否宕机。`,
  tags: { suspect: '可疑', failed: '判定失效' },
  hints: {
    key: (observer) => `长箭头是 ${nodeName(observer)} 收到的消息，短箭头是它发出的消息。`,
    sent: (observer) => `${nodeName(observer)} 看不到消息是否送达。`,
    cannotTellMany: (observer) => `它们是宕机、暂停，还是断网了？${nodeName(observer)} 无法分辨。`,
    cannotTell: (observer, member) =>
      `${nodeName(member)} 是宕机、暂停，还是断网了？${nodeName(observer)} 无法分辨。`,
  },
  steps: {
    receives: (observer, kind, from) => `${nodeName(observer)} 收到 ${nodeName(from)} 发来的“${kind}”。`,
    sends: (observer, kind, names) =>
      `${observer === null ? '它' : `${nodeName(observer)} `}向 ${spaced(names)}发送“${kind}”。`,
    timer: (observer) => `${nodeName(observer)} 的一个计时器到期。`,
    probeFails: (observer, target) => `${nodeName(observer)} 对 ${nodeName(target)} 的探测没有得到应答。`,
    updates: (stamp, names) => `它更新了 ${spaced(names)}的${/^\w/.test(stamp) ? ' ' : ''}${stamp}。`,
    changes: {
      added: (names) => `它把 ${spaced(names)}加入列表。`,
      back: (names) => `它重新认为 ${spaced(names)}存活。`,
      suspect: (names) => `它开始怀疑 ${names}。`,
      failed: (names) => `它判定 ${spaced(names)}失效。`,
      removed: (names) => `它把 ${spaced(names)}从列表中移除。`,
    },
  },
  labels: {
    running: () => '运行中',
    restarted: (since) => `于 ${since}重启`,
    cutOff: (since) => `运行中，自 ${since}起断网`,
    paused: (since) => `自 ${since}起暂停`,
    killed: (since) => `于 ${since}宕机`,
    left: (since) => `于 ${since}离开`,
    absent: () => '尚未加入',
  },
  cutLink: (observer) => `与 ${nodeName(observer)} 的链路已断`,
  truth: {
    states: {
      running: (names) => `${spaced(names)}仍在运行`,
      restarted: (names) => `${spaced(names)}已经重启`,
      cutOff: (names, _count, observer) =>
        `${spaced(names)}仍在运行，只是与 ${nodeName(observer)} 之间的网络断了`,
      paused: (names) => `${spaced(names)}只是暂停，并未宕机`,
      killed: (names) => `${spaced(names)}已宕机`,
      left: (names) => `${spaced(names)}已离开`,
      absent: (names) => `${spaced(names)}尚未加入`,
    },
    findings: {
      right: (observer, fact) => `${nodeName(observer)} 判断正确：${fact}。`,
      wrong: (observer, fact) => `${nodeName(observer)} 判断有误：${fact}。`,
      unnoticed: (observer, fact) => `${nodeName(observer)} 没有察觉：${fact}。`,
      none: (_observer, fact) => `真相是：${fact}。`,
    },
    allRunning: '真相是：其他节点都在运行。',
    wrongAbout: (observer, names) => `${nodeName(observer)} 对 ${spaced(names)}的判断有误。`,
    silence: (observer) => `在 ${nodeName(observer)} 看来，宕机、暂停和断网都只是没有消息。`,
    evidence: (observer) => `${nodeName(observer)} 只能根据收到的消息和自己的时钟来判断。`,
  },
})
