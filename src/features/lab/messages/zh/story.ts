/** The story of a wrong entry, in Chinese. It states facts about the run, and leaves the cure to the hint. */

import type { Format } from '../../../../locales/format.ts'
import { MAX_NAMED } from '../../../../locales/node-name.ts'
import type { enStory } from '../en/story.ts'

export const zhStory = ({ number, list }: Format): ReturnType<typeof enStory> => ({
  kept: (node, member, changes, repeats) => {
    const changed = changes === 0 ? '没有变化' : `变化了 ${number(changes)} 次`
    const repeated = repeats === 0 ? '' : `，有 ${number(repeats)} 条消息带来的仍是它最后的值`
    return `${member} 宕机后，${node} 一直没有移除它。该条目${changed}${repeated}。`
  },
  takenBack: (node, member, count) =>
    count === 1
      ? `${node} 移除了 ${member}，随后又把它加了回来。`
      : `${node} 先后 ${number(count)} 次移除 ${member}，每次又都把它加了回来。`,
  setBack: (node, member) => `一条消息使 ${node} 为 ${member} 记录的值变小，随后 ${node} 移除了 ${member}。`,
  oldValue: (node, member, old, restarted) =>
    `在 ${node} 的列表中，${member} 宕机前的旧值 ${old} 压过了它重启后发出的 ${restarted}。`,
  timedOut: (node, member, silence, repeats) =>
    `条目 ${silence}没有变化，随后 ${node} 移除了 ${member}。${repeats === 0 ? '' : `其间有 ${number(repeats)} 条消息带来的仍是同一个值。`}`,
  ignored: (node, member, count) =>
    `${node} 处理了 ${number(count)} 条带有 ${member} 新信息的消息。它仍然没有把 ${member} 列为存活。`,
  ignoredUpdates: (node, member, count) =>
    `${node} 处理了 ${number(count)} 条带有 ${member} 较新值的消息，成员列表中却仍是旧值，随后移除了 ${member}。`,
  neverTold: (node, member, since, isAllRead) =>
    `从${since ? ` ${since}` : '一开始'}起，${node} 没有处理过来自 ${member} 的消息。${isAllRead ? `其他消息中也没有 ${member} 较新的值。` : ''}`,
  traffic: (sender, count, called, reached, isFirst) => {
    const opening = isFirst ? `在此期间，${sender}` : sender
    const some = (names: readonly string[]): string =>
      names.length > MAX_NAMED ? `${number(names.length)} 个节点` : list(names)
    if (count === 0) return `${opening} 没有发送消息。`
    const sent = `${opening} 发送了 ${number(count)} 条消息`
    return reached.length === 0
      ? `${sent}，都没有送达，目标是 ${some(called)}。`
      : `${sent}，送达了 ${some(reached)}。`
  },
  missesUpdate: '那次变化没有让超时重新计时。',
  staysSplit: '两侧之间没有任何联系。',
  unanswered: (node, member, count) =>
    `${node} 处理了 ${number(count)} 条来自 ${member} 的消息，却从未回复，也没有把 ${member} 列为存活。`,
  couldTell: (teller, node, member) =>
    teller === member ? `${teller} 没有联系 ${node}。` : `${teller} 本可以把 ${member} 的信息告诉 ${node}。`,
  neverCalled: (teller, node, since, called) =>
    `${teller} 的列表中有 ${node}，但从${since ? ` ${since}` : '一开始'}起，它只向${called.length > MAX_NAMED ? `其他 ${number(called.length)} 个节点` : ` ${list(called)} `}发送过消息。`,
  leftOut: (teller, node, member, count, named) => {
    const names = named.length > MAX_NAMED ? `其他 ${number(named.length)} 个成员` : ` ${list(named)}`
    const last = named.length === 0 ? '不含任何成员' : `只含有${names}`
    const sender = teller === member ? `${teller} ` : `${teller} 的列表中有 ${member}，但它`
    return `${sender}发给 ${node} 的 ${number(count)} 条消息都不含 ${member}。最后一条${last}。`
  },
  notPassedOn: (teller, node, member, count) =>
    `${teller} 的列表中有 ${member}，但它发来的 ${number(count)} 条消息都没有让 ${node} 得知 ${member} 的情况。`,
  sameValue: (member, value, count) =>
    `${member} 从未发出自己的新值：${number(count)} 条消息中，它的值都是 ${value}。`,
  sentDropped: (teller, member, receiver, value) =>
    `${teller} 已经移除了 ${member}，却仍在发送它的条目。于是旧值 ${value} 又回到了 ${receiver}。`,
  line: (line, reason) =>
    reason ? `第 ${line} 行：${reason.text} 为 ${reason.result}。` : `见第 ${line} 行。`,
  stuck: (member) => `这一轮检查了超时，但为 ${member} 计的时长没有增长。`,
  notRefused: (node, dropped) => `这个值并不比 ${node} 移除时的 ${dropped} 新，却没有任何移除记录把它挡住。`,
  moments: {
    killed: ({ member }) => `${member} 被终止。`,
    restarted: ({ member }) => `${member} 重启。`,
    'node-restarted': ({ node }) => `${node} 重启。`,
    split: ({ node, member }) => `${node} 与 ${member} 断开。`,
    healed: () => '网络恢复连通。',
    changed: ({ node, member, from, before, after }) => {
      const cause = from === null ? `${node} ` : `${from} 的消息`
      if (before === null || after === null || before === after)
        return `${cause}把 ${member} 加入列表${after === null ? '' : `，值为 ${after}`}。`
      return `${cause}把值从 ${before} 改为 ${after}。`
    },
    arrived: ({ member, from, offered }) =>
      offered === null ? `${from} 的消息到达。` : `${from} 的消息中，${member} 的值为 ${offered}。`,
    restamped: ({ node, member, from, offered, after }) =>
      `${from} 的消息中，${member} 的值为 ${offered}，${node} 却记录了 ${after}。`,
    repeated: ({ from, offered }) => `${from} 的消息带来的仍是 ${offered}。`,
    dropped: ({ node, member, from }) =>
      `${node} ${from === null ? '' : `处理 ${from} 的消息时`}移除 ${member}。`,
    'put-back': ({ node, member, from, after }) =>
      `${from === null ? `${node} ` : `${from} 的消息`}把 ${member} 加回了 ${node} 的列表${after === null ? '' : `，值为 ${after}`}。`,
    ignored: ({ node, member, from, offered, before, after }) => {
      const message =
        offered === null ? `${from} 的消息到达。` : `${from} 的消息中，${member} 的值为 ${offered}。`
      if (before !== after) return `${message}${member} 仍未被列为存活。`
      return `${message}${node} 的${after === null ? '条目仍然缺失' : `条目仍为 ${after}`}。`
    },
    'not-listed': ({ node, member }) => `${node} 的下一轮没有把 ${member} 列为存活。`,
    sent: ({ node, member, to, offered, after }) => {
      if (offered === null) return `${node} 向 ${to} 发送消息。`
      const held = after === null || after === offered ? '' : `，而它自己记录的是 ${after}`
      return `${node} 告诉 ${to}，${member} 的值为 ${offered}${held}。`
    },
    'last-sent': ({ node }) => `${node} 发出最后一条消息。`,
    'last-round': ({ node }) => `${node} 在检查前运行了最后一轮。`,
  },
})
