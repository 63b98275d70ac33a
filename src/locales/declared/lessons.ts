import type { LessonTitle } from '../lesson-words.ts'
import type { WordTable } from '../table.ts'

/** What the lessons are called. */
export const LESSON_TITLES: WordTable<LessonTitle> = {
  rumour: {
    en: {
      title: 'A rumour reaches everybody',
      asks: 'How long does it take, and what if there are many more?',
    },
    zh: { title: '谣言传遍所有节点', asks: '需要多久？节点多得多时又会怎样？' },
  },
  asking: {
    en: { title: 'Telling and asking', asks: 'Which is quicker for the last few?' },
    zh: { title: '告诉与询问', asks: '对最后几个节点来说，哪种更快？' },
  },
  noticing: {
    en: { title: 'Detecting a failure', asks: 'A node dies. How do the others find out?' },
    zh: { title: '故障检测', asks: '一个节点失效了，其他节点怎样检测到？' },
  },
  suspicion: {
    en: {
      title: 'From silence to death',
      asks: 'A ping gets no ack. What happens before it is declared dead?',
    },
    zh: { title: '从沉默到失效', asks: 'ping 没有收到 ack。判定对方失效之前会发生什么？' },
  },
  patience: {
    en: { title: 'Five seconds of patience', asks: 'How often is a healthy node taken for dead?' },
    zh: { title: '等五秒', asks: '健康的节点有多常被当成死了？' },
  },
  growing: {
    en: { title: 'Larger, with the same patience', asks: 'What gets worse as a cluster grows?' },
    zh: { title: '变大了，耐心不变', asks: '集群变大时，什么会变差？' },
  },
  pause: {
    en: {
      title: 'The pause',
      asks: 'A node stands still for a while. Which nodes does it doubt afterwards?',
    },
    zh: { title: '停顿', asks: '一个节点停顿了一会儿，之后它怀疑谁？' },
  },
  clock: {
    en: { title: 'A wrong clock', asks: 'Can times from two clocks be compared?' },
    zh: { title: '不准的时钟', asks: '两个时钟上的时间能比较吗？' },
  },
  zombies: {
    en: { title: 'Zombies', asks: 'How can a cluster forget a dead node for good?' },
    zh: { title: '僵尸', asks: '怎样才能彻底忘记失效的节点？' },
  },
  healing: {
    en: { title: 'A cut, and its healing', asks: 'The cable is mended. Is the cluster?' },
    zh: { title: '断开与恢复', asks: '网线修好了，集群呢？' },
  },
  accused: {
    en: { title: 'Innocent suspects', asks: 'Slow nodes suspect healthy ones. What saves them?' },
    zh: { title: '无辜被疑', asks: '慢的节点怀疑健康的节点，什么能救它们？' },
  },
  learning: {
    en: { title: 'A fixed limit, or a learnt one', asks: 'The network becomes slow. Who gets used to it?' },
    zh: { title: '固定的限度与学来的限度', asks: '网络变慢了，谁能适应？' },
  },
  watchman: {
    en: { title: 'The watchman', asks: 'One node watches all others. Who watches it?' },
    zh: { title: '看守', asks: '一个节点看着其他所有节点，谁看着它？' },
  },
  cost: {
    en: { title: 'What knowing costs', asks: 'How many messages does it take to know who is alive?' },
    zh: { title: '知道的代价', asks: '要知道谁活着，需要多少消息？' },
  },
}
