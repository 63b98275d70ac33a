/** The forms and results of experiments, and the timeout advisor, in Chinese. */

import type { enMeasure, enTimeout } from '../en/measure.ts'
import type { Format } from '../format.ts'

export const zhMeasure = ({ number, duration, tenths }: Format): ReturnType<typeof enMeasure> => ({
  measure: {
    leftOut: '计划的故障不计入，只保留从头到尾的丢包。',
    patient: (ms, setMs) =>
      `这里的 T_fail 为 ${duration(ms)}，而不是当前运行的 ${duration(setMs)}：测量中没有节点失效，但 T_fail 太短时，大规模集群会出现误报，使更新传播变慢。`,
    what: '测量内容',
    names: {
      noticing: '故障检测时间',
      spreading: '更新的传播速度',
      telling: '谣言的残留率',
      calm: '误报与开销',
    },
    about: {
      noticing: '在随机时刻终止一个随机节点。',
      spreading: '一个随机节点产生一条更新，由其余节点继续传播。',
      telling: '谣言持续传播，直到所有节点都停止发送。',
      calm: '没有节点失效。',
    },
    outcome: '显示',
    never: '所有运行中都没有发生。',
    outcomes: {
      firstSuspicion: '首次检测到',
      allSuspicion: '全体检测到',
      firstDead: '首次判定失效',
      allDead: '全体判定失效',
      halfKnow: '半数节点得知',
      allKnow: '全体节点得知',
      falseAlarms: '误报',
      falseDeaths: '健康节点被判失效',
      falsePairs: '存活节点被认为失效',
      residue: '从未收到',
      traffic: '发送次数',
      lastHeard: '最后一次有节点收到',
      messages: '消息数',
      bytes: '字节数',
    },
    logarithmic: '对数刻度',
    units: {
      ms: '秒',
      rounds: '轮',
      times: '每次暂停',
      percent: '%',
      'messages/node': '每节点',
      'bytes/node': '每节点',
      'alarms/node/hour': '每节点每小时',
      'messages/node/s': '每节点每秒',
      'bytes/node/s': '每节点每秒',
    },
    across: '横轴',
    values: '取值',
    lines: '每条线对应',
    oneLine: '只画一条线',
    rows: '取值可用省略号续写：10 20 … 100，或 8 16 32 … 256。',
    wrongValues: '请输入最多 12 个不同的数，用空格分隔，且在该设置允许的范围内。',
    trials: '每个点的运行次数',
    start: '开始测量',
    pause: '暂停',
    olderRules: '这些结果是在部分规则修正之前测得的。请重新运行实验以获得最新结果。',
    rerun: '重新运行',
    goOn: '继续',
    cancel: '取消',
    clear: '清除结果',
    old: '上面的输入与下面的结果已不一致。下面仍是先前的结果，请重新测量。',
    cancelled: (done, all) => `已取消，共完成 ${number(done)} / ${number(all)} 次运行，已有结果保留在此`,
    done: (done, all) => `已完成 ${number(done)} / ${number(all)} 次运行`,
    left: (ms) =>
      ms > 120_000
        ? `约剩 ${number(Math.ceil(ms / 60_000))} 分钟`
        : `约剩 ${duration(Math.max(1, Math.ceil(ms / 1000)) * 1000)}`,
    finished: (all) => `共 ${number(all)} 次运行，已完成。`,
    failed: '有 Worker 无法运行，测量已停止。已有的结果会保留：可以继续，也可以减少节点数后重新测量。',
    point: (place, value) => `${place}：${value}。可打开一次典型的运行。`,
    dot: (place, run, value) => `${place}，第 ${number(run)} 次运行：${value}。可打开这次运行。`,
    measured: '测得',
    theoryLine: {
      spread: '理论：随 log n 增长',
      mistake: '理论上限',
      firstDetection: '理论值',
      lists: '理论值',
    },
    growth: (line) =>
      line
        ? `按 log n 增长（拟合）：${tenths(line.intercept)} + ${tenths(line.slope)} · log₂ n`
        : '按 log n 增长（对每条线拟合）',
    legend: '线：中位数。色带：90% 的运行。',
    legendOfCounts: '线：平均值。色带：90% 的运行。',
    theories: {
      spread: '点线：理论平均值，由马尔可夫链精确算出（Pittel 1987，Demers 等 1987，Karp 等 2000）。',
      mistake: '点线：理论上限 P_mistake（van Renesse 等 1998），按所有节点同时传播计算。',
      firstDetection: '点线：理论平均值（Das、Gupta、Motivala 2002）。',
      lists: '点线：理论开销。每条消息都带着整个列表，因此整个集群的消息数随 n 增长，字节数却随 n² 增长。',
    },
    worst: '打开最差的一次运行',
    dots: '显示每次运行',
    someDots: (most) => `只画出前 ${number(most)} 次运行。`,
    openRun: '打开这次运行',
    table: {
      heading: '数值',
      median: '中位数',
      ninth: '90% 的运行',
      mean: '平均值（90% 置信）',
      below: (most) => `低于 ${most}`,
      never: (rounds) => `${number(rounds)} 轮内未发生`,
      look: '打开一次运行',
      typical: '典型',
      slowest: '最大',
    },
    neverIn: (never, trials) => `${number(trials)} 次中有 ${number(never)} 次`,
    csv: '保存为 CSV',
    results: '保存为 JSON',
    picture: '保存为 SVG',
    json: '保存测量计划',
    share: '保存或分享…',
    planTooLarge: '链接中的计划太大，无法在页面中运行。可在终端运行。',
    planHint:
      '每个文件和链接都带有测量计划。任何人用它都会得到相同的数值，在终端也一样：npm run -s lab -- sweep PLAN.json',
  },
})

export const zhTimeout = ({ number, duration }: Format): ReturnType<typeof enTimeout> => ({
  timeout: {
    heading: '该用多长的超时？',
    systems: '系统',
    fields: {
      nodes: '节点数',
      loss: '丢包率（%）',
      latencyMs: '单程延迟（毫秒）',
      regionMs: '两个区域之间的延迟（毫秒），0 表示同一区域',
      pauseMs: '进程最长暂停（毫秒）',
      trials: '每个设置的运行次数',
    },
    about:
      '每次运行先一切正常，然后一个随机节点暂停（例如垃圾回收），最后终止一个节点。每个系统用同一项设置的几个取值各试一遍。',
    wrong: '请至少选择一个系统，并填写整数。',
    pauses: '每节点每天的暂停次数',
    up: '健康节点被判失效（每节点每天，对数刻度）',
    across: '全体检测到故障所需的时间（中位数，对数刻度）',
    point: (setting, time, rate) => `${setting}：${time}，每节点每天误报 ${rate} 次。可打开一次运行。`,
    chart: '检测时间与误报率',
    legend:
      '越靠左下越好。带名称的标记是系统的默认值。点线：真实频率可能的范围（90% 置信），运行次数越多越短。',
    advice: {
      heading: '测量结论',
      quickest: (setting, time) => `在尚未出现误报的设置中，最快的是 ${setting}：${time}后全体检测到故障。`,
      calmest: (setting, time, rate) =>
        `每个设置都出现了误报。误报最少的是 ${setting}：每节点每天 ${rate} 次，${time}后全体检测到故障。`,
      bound: (most) => `实际误报率仍可能高达每节点每天 ${most} 次。增加运行次数可以缩小估计范围。`,
      amongAll: (most) => `对全部节点而言，每天仍可能有 ${most} 次。`,
      shipped: (value, time) =>
        `默认值 ${value} 同样没有误报，检测时间为 ${time}，并且为测量未覆盖的情况留有余量。如无特殊理由，建议保留默认值。`,
      measuredFor: ({ nodes, loss, regionMs }) =>
        `测量条件：${number(nodes)} 个节点，丢包率 ${number(loss)}%${regionMs > 0 ? `，两个区域相隔 ${duration(regionMs)}` : ''}。`,
      holds: (pauseMs) =>
        pauseMs > 0 ? `前提：没有节点暂停超过 ${duration(pauseMs)}。` : '前提：没有节点暂停。',
      tooFew: '每个设置的运行次数太少，还不能给出建议。',
      moreRuns: (runs) => `每个设置再测 ${number(runs)} 次`,
      choose: '查看它的配置',
      more: (runs, goal) => `每个设置再测 ${runs} 次，以确认是否低于 ${goal}`,
    },
    write: '配置',
    openRun: '用这些设置打开一次运行',
    table: {
      setting: '设置',
      noticed: '检测时间：中位数（90% 的运行所在范围）',
      falseDeaths: '误报，每节点每天（90% 置信）',
      bytes: '每节点每秒字节数',
      shipped: '（默认）',
    },
  },
})
