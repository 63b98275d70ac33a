/** What is said of what is done to one message. */
import type { FaultEntry, ParameterWords } from '../../declared-words.ts'
import type { WordTable } from '../../table.ts'
import { messageEn, messageZh, named } from './struck.ts'

export const FAULTS: WordTable<FaultEntry> = {
  drop: {
    en: {
      name: 'Drop',
      does: 'This message is lost.',
      expect: 'The next round sends the same information again.',
      of: (action) => `Drop ${messageEn(action)}`,
    },
    zh: {
      name: '丢弃',
      does: '这条消息丢失。',
      expect: '下一轮会重新发送同样的信息。',
      of: (action) => `丢弃${messageZh(action)}`,
    },
  },
  delay: {
    en: {
      name: 'Delay',
      does: 'This message arrives later.',
      expect: 'Its information may be outdated by then.',
      of: (action, { lasting }) => `Delay ${messageEn(action)} by ${lasting(action.ticks)}`,
    },
    zh: {
      name: '延迟',
      does: '这条消息推迟到达。',
      expect: '到达时信息可能已经过时。',
      of: (action, { lasting }) => `${messageZh(action)}延迟 ${lasting(action.ticks)}`,
    },
  },
  deliver: {
    en: {
      name: 'Deliver now',
      does: 'This message arrives at once.',
      expect: 'Its news arrives before that of any other message.',
      of: (action) => `Deliver ${messageEn(action)} now`,
    },
    zh: {
      name: '立即送达',
      does: '这条消息立即到达。',
      expect: '它的信息先于其他消息到达。',
      of: (action) => `立即送达${messageZh(action)}`,
    },
  },
  duplicate: {
    en: {
      name: 'Duplicate',
      does: 'This message arrives twice.',
      expect: 'The second copy has no effect.',
      of: (action) => `Duplicate ${messageEn(action)}`,
    },
    zh: {
      name: '复制',
      does: '这条消息到达两次。',
      expect: '第二份没有影响。',
      of: (action) => `复制${messageZh(action)}`,
    },
  },
  flip: {
    en: {
      name: 'Flip a bit',
      does: 'One bit of one timestamp in this message is flipped.',
      expect: 'Flipping a high bit creates a timestamp in the future, which hides a failure.',
      of: (action, { number }) =>
        `Flip bit ${number(Number(action.bit))} of ${named(action.subject)} in ${messageEn(action)}`,
    },
    zh: {
      name: '比特翻转',
      does: '这条消息中，某个时间戳有一个比特翻转。',
      expect: '翻转高位会产生未来的时间戳，从而掩盖失效。',
      of: (action, { number }) =>
        `${messageZh(action)}中 ${named(action.subject)} 的第 ${number(Number(action.bit))} 位翻转`,
    },
  },
}

export const FIELDS: WordTable<ParameterWords> = {
  seq: {
    en: { label: 'Message', hint: 'Its sequence number at the sender.' },
    zh: { label: '消息', hint: '发送方分配的序号。' },
  },
  subject: {
    en: { label: 'Whose timestamp', hint: 'The member whose timestamp is flipped.' },
    zh: { label: '谁的时间戳', hint: '时间戳被改动的成员。' },
  },
  bit: {
    en: { label: 'Bit', hint: 'Which bit to flip, counted from the lowest.' },
    zh: { label: '比特位', hint: '要翻转的位，从最低位数起。' },
  },
}
