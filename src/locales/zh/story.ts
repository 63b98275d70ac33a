/** The story of a wrong entry, in Chinese. It states facts about the run, and leaves the cure to the hint. */
import type { enStory } from '../en/story.ts'
import type { Format } from '../format.ts'
import { MAX_NAMED } from '../node-name.ts'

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
  timedOut: (node, member, silence, repeats) =>
    `条目 ${silence}没有变化，随后 ${node} 移除了 ${member}。${repeats === 0 ? '' : `其间有 ${number(repeats)} 条消息带来的仍是同一个值。`}`,
  ignored: (node, member, count) =>
    `${node} 处理了 ${number(count)} 条带有 ${member} 新信息的消息。它仍然没有把 ${member} 列为存活。`,
  ignoredUpdates: (node, member, count) =>
    `${node} 处理了 ${number(count)} 条带有 ${member} 较新值的消息，却保留旧值，随后移除了 ${member}。`,
  neverTold: (node, member, since, isAllRead) =>
    `从${since ? ` ${since}` : '一开始'}起，${node} 没有处理过来自 ${member} 的消息。${isAllRead ? `其他消息中也没有 ${member} 较新的值。` : ''}`,
  reached: (sender, receivers, isFirst) => {
    const subject = isFirst ? `在此期间，${sender}` : sender
    if (receivers === null) return `${subject} 没有发送消息。`
    if (receivers.length === 0) return `${subject} 的消息都没有送达。`
    if (receivers.length > MAX_NAMED) return `${subject} 的消息送达了 ${number(receivers.length)} 个节点。`
    return `${subject} 的消息送达了 ${list(receivers)}。`
  },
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
    repeated: ({ from, offered }) => `${from} 的消息带来的仍是 ${offered}。`,
    dropped: ({ node, member, from }) =>
      `${node} ${from === null ? '' : `处理 ${from} 的消息时`}移除 ${member}。`,
    'put-back': ({ node, member, from, after }) =>
      `${from === null ? `${node} ` : `${from} 的消息`}把 ${member} 加了回来${after === null ? '' : `，值为 ${after}`}。`,
    ignored: ({ member, from, offered, before, after }) => {
      const message =
        offered === null ? `${from} 的消息到达。` : `${from} 的消息中，${member} 的值为 ${offered}。`
      if (before !== after) return `${message}${member} 仍未被列为存活。`
      return `${message}${after === null ? '条目仍然缺失' : `条目仍为 ${after}`}。`
    },
    'last-sent': ({ node }) => `${node} 发出最后一条消息。`,
    'last-round': ({ node }) => `${node} 在检查前运行了最后一轮。`,
  },
})
