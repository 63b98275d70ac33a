/** The course's pages and the plans for a class, in Chinese. */

import type { Format } from '../../../../locales/format.ts'
import type { PlanText } from '../../../../locales/types.ts'
import type { enCourse } from '../en/course.ts'

const lecture: PlanText = {
  title: '课堂教案',
  about: '从谣言传播讲到 SWIM，以面向全班的提问贯穿。',
  lead: '用 50 分钟讲授 Gossip 与故障检测，无需先修知识。每道题先举手表决，再运行，请一位学生解释之后才显示原因。打开播放列表并按 P 进入演示模式，即可用翻页笔逐步推进。',
  steps: {
    problem: {
      title: '提出问题',
      does: '一千台服务器，任何一台都可能宕机。每台怎样知道哪些仍存活？收集学生的想法，把“一个监控节点”和“人人通知人人”留在黑板上。',
    },
    spread: {
      title: 'Gossip 很快',
      does: '先让学生在纸上画出 64 个节点的曲线。写出 log₂ n + ln n + 1，代入一百万个节点：约 35 轮。',
    },
    pull: {
      title: '推与拉',
      does: '推导拉模式的 p → p²：只有当被询问的节点也不知情时，节点才会继续不知情。',
    },
    detect: {
      title: '故障检测',
      does: '现在传播的谣言是“我还在”。带学生读一份成员列表，给出心跳和 T_fail 的定义。',
    },
    accuracy: {
      title: '准确性',
      does: '没有任何故障，却有成员被标记为过期。讲到第一题的解释时，拖动“超时”滑块直到误报消失，并提问：代价是什么？时间紧张时可跳过第二题。',
    },
    completeness: {
      title: '完备性',
      does: '回到“一个监控节点”，对照准确性定义完备性。消息延迟没有上界时两者不可兼得，所以实际的检测器保证完备性，并尽量减少误报。',
    },
    swim: {
      title: 'SWIM',
      does: '让邻座的学生商定五个事件的顺序。再提问：为什么只有 n5 自己才能增大它的 incarnation 编号？',
    },
    cost: {
      title: '开销',
      does: '回到“人人通知人人”。一千台服务器每轮要发 999000 条消息，而 SWIM 只需 2000 条。',
    },
    summary: {
      title: '小结',
      does: '请每位学生写出一种减少误报的办法及其代价。把第 2、3 章的其余内容留作作业。',
    },
  },
}

const lab: PlanText = {
  title: '实验课教案',
  about: '学生动手预测、计算、破坏并修复故障检测器。可打印为讲义。',
  lead: '用 90 分钟练习心跳与超时，安排在课堂讲授或第 1 章之后。两人一组共用一个浏览器，每一步轮换操作。以下内容都在“课程”页面的第 2 章及其“术语与练习”中，完成后页面会自动标记。',
  steps: {
    predict: {
      title: '预测',
      does: '每次运行之前先商定预测，挑战留到后面再做。提交：每课结束时复制得到的答案，并用一句话分析一个错误的预测。',
    },
    calculate: {
      title: '计算',
      does: '先在纸上完成两道习题，再输入答案。提交：合并后的表，并逐行说明理由。',
    },
    break: {
      title: '破坏检测器',
      does: '集群打开后即可操作，一个操作就够了。提交：你的做法、最后的图说明了什么，以及你的做法违反了协议的哪条假设。',
    },
    tune: {
      title: '调整参数',
      does: '先加入丢包，观察它造成的误报。然后每次只改一项设置，直到达成目标。提交：你的设置，以及它们带来的消息开销。',
    },
    debug: {
      title: '修复代码',
      does: '每份代码中有一处错误，修复时不能引入新的错误。先观察集群，再读代码。提交：改正后的那一行，以及引导你找到它的现象。',
    },
    discuss: { title: '讨论', does: '与另一组交流：今天遇到的故障中，哪些损害了完备性，哪些损害了准确性？' },
  },
}

export const zhCourse = ({ number }: Format): ReturnType<typeof enCourse> => ({
  answeredVersion: {
    earlier: '这是你对旧版题目的回答。',
    unknown: '你作答之后，题目可能有过改动。',
  },
  lead: '一门关于 Gossip 的简短课程。每一课都先说出你的预测，再看结果。',
  start: '从这里开始',
  resume: (done, lessons) => `继续学习 · 已完成 ${number(done)} 课，共 ${number(lessons)} 课`,
  resumeLesson: (count, questions) => `继续学习 · 已答 ${number(count)} / ${number(questions)} 题`,
  allDone: '你已学完全部课程。',
  contents: '章节',
  chapters: {
    spreading: '信息传播',
    heartbeats: '心跳与超时',
    swim: 'SWIM',
    systems: '真实系统',
    beyond: '成员管理之外的 Gossip',
  },
  chapter: (place, title) => `第 ${number(place)} 章 ${title}`,
  answered: (count, questions) => `已答 ${number(count)} / ${number(questions)} 题`,
  count: (done, lessons) => `${number(done)} / ${number(lessons)}`,
  unsolved: '未完成',
  terms: '术语',
  practiceHeading: '术语与练习',
  practiceLink: (done, all) =>
    done === 0 ? '术语与练习' : `术语与练习 · 已完成 ${number(done)} / ${number(all)}`,
  labAsks: '你自己写的协议能应对宕机、分区和时钟偏差吗？',
  openEntry: (title) =>
    `请在本浏览器中从课程目录打开“${title}”，平台才会将它记为已完成。若换用其他浏览器，请先打开当前这一项。无需重做本课。`,
  onlyInBrowser:
    '平台未能保存你的全部答案，部分答案只保存在本浏览器中。请在以下课程的末尾点击“复制我的答案”：',
  practice: { exercise: () => '习题', challenge: () => '挑战', task: () => '编程任务' },
  teach: {
    heading: '教师专区',
    lead: '上课用的教案和工具。下方的教学提示中含有答案。',
    notes: '教学提示',
    printNotes: '打印教学提示',
    aim: '教学目标',
    mistakes: '常见错误',
    pointAt: '演示要点',
    challenge: (title) => `挑战：${title}`,
  },
  plans: { lecture, lab },
  startLecture: '以播放列表打开全部问题',
  printPlan: '打印教案',
  period: (from, to) => `${number(from)}–${number(to)} 分钟`,
  question: (lesson, place) => `${lesson}，第 ${number(place)} 题`,
})
