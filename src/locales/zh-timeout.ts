/** What the page says where one looks for a timeout, in Chinese. */
import type { enTimeout } from './en-timeout.ts'
import type { Format } from './format.ts'

export const zhTimeout = ({ number, duration }: Format): ReturnType<typeof enTimeout> => ({
  timeout: {
    heading: '该用多长的超时？',
    question: '测量页面上的集群',
    systems: '系统',
    fields: {
      nodes: '节点数',
      loss: '丢包率（%）',
      latencyMs: '单程延迟（毫秒）',
      regionMs: '两个区域之间的延迟（毫秒），0 表示同一区域',
      pauseMs: '进程最长停顿（毫秒）',
      trials: '每个设置的运行次数',
    },
    about:
      '每次运行先一切正常，然后一个随机节点停顿（例如垃圾回收），最后停掉一个节点。每个系统用同一项设置的几个取值各试一遍。',
    wrong: '请至少选择一个系统，并填写整数。',
    pauses: '每节点每天的停顿次数',
    up: '健康节点被判失效（每节点每天，对数刻度）',
    across: '全体得知节点失效所需的秒数（中位数，对数刻度）',
    chart: '发觉失效的快慢，与健康节点被误判失效的频率',
    legend:
      '越靠左下越好。带名称的标记是系统的默认值。点线：真实频率可能的范围（90% 置信），运行次数越多越短。',
    advice: {
      heading: '这些运行说明了什么',
      quickest: (setting, time) =>
        `目前没有误判过健康节点的设置中，最快的是 ${setting}：${time}后全体得知节点失效。`,
      calmest: (setting, time, rate) =>
        `每个设置都误判过健康节点。最少的是 ${setting}：每节点每天 ${rate} 次，${time}后全体得知节点失效。`,
      bound: (most) => `这些运行只能说明误判低于每节点每天 ${most} 次。`,
      amongAll: (most) => `对全部节点而言，每天仍可能有 ${most} 次。`,
      shipped: (value, time) =>
        `默认值 ${value} 同样没有误判，${time}后全体得知；对这些运行中没有出现的情况，它更有耐心。没有理由的话，请保留默认值。`,
      measuredFor: ({ nodes, loss, regionMs }) =>
        `测量条件：${number(nodes)} 个节点，丢包率 ${number(loss)}%${regionMs > 0 ? `，两个区域相隔 ${duration(regionMs)}` : ''}。`,
      holds: (pauseMs) =>
        pauseMs > 0 ? `前提：没有节点停顿超过 ${duration(pauseMs)}。` : '前提：没有节点停顿。',
      tooFew: '每个设置的运行次数太少，还不能给出建议。',
      moreRuns: (runs) => `每个设置再测 ${number(runs)} 次`,
      choose: '查看它的配置',
      more: (runs, goal) => `每个设置再测 ${runs} 次，以确认是否低于 ${goal}`,
    },
    write: '配置',
    openRun: '用这些设置打开一次运行',
    table: {
      setting: '设置',
      noticed: '全体得知：中位数（十次运行中九次的范围）',
      falseDeaths: '误判失效，每节点每天（90% 置信）',
      bytes: '每节点每秒字节数',
      shipped: '（默认）',
    },
  },
})
