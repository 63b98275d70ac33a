/** The timeout advisor, in Chinese. */

import type { Format } from '../../../../locales/format.ts'
import type { enTimeout } from '../en/timeout.ts'

const EXPECTED = { ms: '时长，例如 500ms 或 2s', count: '整数', decimal: '数字' }
const TIMES = { latencyMs: '延迟', regionMs: '区域间延迟', pauseMs: '暂停' }

export const zhTimeout = ({ number, duration }: Format): ReturnType<typeof enTimeout> => ({
  timeout: {
    heading: '超时应设为多长？',
    own: {
      heading: '演练场中的集群',
      noTimeout: '它没有可选的超时。请在演练场中选择一种故障检测协议，或开启 SWIM 的怀疑机制。',
      find: '寻找合适的超时',
      answer: (name, value, runs, rounds) =>
        `建议把${name}设为 ${value}：从这个值起，${number(runs)} 次运行（每次 ${number(rounds)} 轮）都没有误报。`,
      allSafe: '在此网络上各个值都没有误报，请再用更高的丢包率试试。',
      noneSafe: (name, value, count, rounds) =>
        `试过的值都不安全：即使${name}为 ${value}，${number(rounds)} 轮内平均仍有 ${count} 次误报。`,
      noHelp: (value, count) =>
        `这些运行看不出延长超时有明显好处：只设为 ${value} 时，平均误报为 ${count} 次。`,
      detects: (time) => `此时全体检测到故障约需 ${time}。`,
      missed: (count, runs) => `${number(runs)} 次运行中有 ${number(count)} 次未能全体检测到故障。`,
      nodeLimit: (nodes) =>
        `这里测量的是 ${number(nodes)} 个节点，即实验的上限。更大的集群可能需要更长的超时。`,
      cleanup: (time) => `每次运行的 T_cleanup 都设为 ${time}，因为它不能短于所试的最长超时。`,
      tryIt: '在演练场中试一试',
      legend: '线：平均值。点上方：全体检测到故障所需时间的中位数。运行更久仍可能出现误报。',
      point: (value, count, time) => `${value}：误报 ${count} 次，全体检测到需 ${time}。可打开一次运行。`,
    },
    realSystem: '真实系统',
    realSystemAbout: '粘贴它的配置，看看其他设置是否更好。',
    paste: '你的配置（可选）',
    pasteHint:
      '支持 Consul 的 HCL 或 JSON、Loki、Mimir 或 Tempo 的 YAML、Alertmanager 的命令行参数、cassandra.yaml、redis.conf、Pekko 或 Akka 的 HOCON，以及 memberlist 的 Go 代码。文本不会离开本页，链接中只含这里列出的设置。',
    reading: '正在读取配置…',
    system: '系统',
    settings: '当前设置',
    recognised: (system, count) =>
      count > 0
        ? `${system}：识别出 ${number(count)} 项设置。`
        : `${system}：文本中没有这些设置，假定为默认值。`,
    alsoFound: (systems) => `还识别出：${systems}。可在“系统”中选择。`,
    fromLine: (line) => `第 ${line} 行`,
    roundedFrom: (line, exact) => `第 ${line} 行，由 ${exact} 取整`,
    isDefault: '默认',
    errors: {
      tooLong: (maximum) => `配置超过 ${number(maximum)} 个字符。请只提供与 Gossip 有关的部分。`,
      text: {
        'unknown-system':
          '这不像是受支持系统的配置。如果确实是，请用 --system 或页面上的“系统”指明是哪个系统。',
        log: '这像是日志，而不是配置。请用 gossip-playground logs 命令，或页面菜单中的“回放集群日志”来读取。',
        nomad:
          '这像是 Nomad 的配置，它的 Gossip 时间参数不可配置。它的客户端不参与 Gossip，其超时由 heartbeat_grace 决定。',
        scylla:
          '这像是 ScyllaDB 的配置，它的故障检测器不在模拟范围内。它忽略 phi_convict_threshold，只等待固定的时间：请把 failure_detector_timeout_in_ms 设得比最长的暂停更长。',
        sentinel:
          '这像是未启用集群模式的 Redis 或 Valkey，cluster-node-timeout 对它无效。Sentinel 不在模拟范围内，其超时由 down-after-milliseconds 决定。',
        'alertmanager-file':
          '这像是 alertmanager.yml，其中没有 Gossip 设置。请提供带 --cluster 参数的命令行。',
        'serf-agent':
          '这像是 Serf agent 的配置，它的时间参数只由 profile 决定。如果 profile 是 lan，请不要提供文本，直接把系统指定为 Serf。',
        alloy: '这像是 Grafana Alloy 的配置，它的集群机制不在模拟范围内。',
        'no-profile':
          '这段 Go 代码没有表明它基于哪组默认值。请补上调用 DefaultLANConfig()、DefaultWANConfig() 或 DefaultLocalConfig() 的那一行。',
      },
      line: {
        tabs: 'YAML 不能用制表符缩进，请改用空格。',
        syntax: '语法有误。',
        include:
          '被包含的文件可能改变这些设置。请用该文件的内容替换此行；如果其中没有 Gossip 设置，请删除此行。',
        detector: '此处选用的故障检测器不在模拟范围内。如需针对默认的 φ 累积检测器的建议，请删除此行。',
        grep: '在 grep 搜索的文件中，此设置已被注释掉，因此不生效。请提供文件本身。',
        'official-image':
          '官方镜像不读取此变量。请删除此行，以获得针对实际生效值的建议；或提供实际设置它的文件或命令行参数。',
        operator:
          '无论 spec.config 如何设置，此 Operator 都会自行设定 cluster-node-timeout。请改为提供 CONFIG GET cluster-node-timeout 的输出。',
        template: '模板可能在此处写入 Gossip 设置。请提供模板生成的文件，或把此行替换为实际使用的设置。',
        'variable-block': '这个配置块取自变量。请写出实际使用的设置。',
        hidden: '此行所指的设置没有出现在文本中。请提供这些设置；如果其中没有与 Gossip 有关的，请删除此行。',
        'loki-or-tempo':
          '此设置可能属于 Loki，也可能属于 Tempo，而两者的默认值不同。请只提供其中一个的配置。',
        'unnamed-memberlist':
          '这些设置可能属于 Loki、Mimir 或 Tempo，而它们的默认值不同。请用 --system loki 或 --system tempo 指定系统，或在页面的“系统”中选择。',
        'serf-profile': 'Serf 只能按 LAN 的默认值模拟。请改用 DefaultLANConfig()，再逐项写出与之不同的值。',
        'tcp-pings': 'DisableTcpPings 不在模拟范围内。如需启用 TCP 探测时的建议，请删除此行。',
      },
      atLine: (line, problem) => `第 ${line} 行：${problem}`,
      conflict: (line, other, key) =>
        `第 ${line} 行${line === other ? '' : `和第 ${other} 行`}为 ${key} 设置了不同的值，而文本没有表明哪个生效。请只保留实际使用的值。`,
      twoClusters: (line, other) =>
        `第 ${line} 行和第 ${other} 行分属不同的配置，而文本没有表明使用哪一个。请只保留实际使用的配置。`,
      unread: (line, key) =>
        `第 ${line} 行：无法读取此处的 ${key}。请按该系统配置文件的写法写出它的值；如果此行与 Gossip 无关，请删除。`,
      conditional: (line, key) =>
        `第 ${line} 行：只有条件成立时才会设置 ${key}。如果条件成立，请去掉该条件；否则请删除此设置。`,
      skipped: (line, key) =>
        `第 ${line} 行：脚本可能会跳过 ${key}。它取决于分支、函数、循环、&& 或 || 命令链、构建阶段，或前面的 exit、return 或 exec。请只提供节点上实际执行的命令，每行一条。`,
      script: (line, key) =>
        `第 ${line} 行：${key} 所在的脚本有语法错误，或过于复杂而无法分析。请只提供节点上实际执行的命令。`,
      mentioned: (line, key) =>
        `第 ${line} 行：此命令只是输出或检查 ${key}。请删除此行，或提供实际设置它的文件或命令。`,
      replaced: (line, key) =>
        `第 ${line} 行：写入 ${key} 的文件可能会被后面的命令覆盖。请提供节点启动时该文件的实际内容。`,
      edited: (line, key) =>
        `第 ${line} 行：此命令可能会修改 ${key}，而这里不会执行它。请提供节点启动时该文件的实际内容。`,
      someNodes: (line, other, key) =>
        `第 ${line} 行：文本没有表明此节点也使用第 ${other} 行的 ${key}。模拟时所有节点的设置都相同，因此请只提供需要建议的那些节点的配置。`,
      misspelt: (line, name, key) =>
        `第 ${line} 行：未读取 ${name}。是否应为 ${key}？请更正名称，或删除此行。`,
      placeholder: (line, key) => `第 ${line} 行：${key} 取自变量。请替换为实际使用的值。`,
      badValue: (line, key, unit) => `第 ${line} 行：${key} 必须是${EXPECTED[unit]}。`,
      outOfRange: (line, key, minimum, maximum) =>
        `第 ${line} 行：${key} 必须在 ${minimum} 到 ${maximum} 之间。`,
      probeTimeout: '探测超时不能长于探测间隔。请同时设置这两项。',
      otherSystem: (found, chosen) => `这段文本配置的是 ${found}，而不是 ${chosen}。请更改系统，或清空文本。`,
      fields: '请先更正标出的字段。',
      foreignPlan: '该计划没有指明系统，因此无法给出建议。你仍可保存其结果。',
    },
    warnings: {
      assumed: () =>
        '文本中没有已知的配置项，因此按你选择的系统读取。如果这是 Helm values，请确认建议的设置写在 chart 会读取的位置，例如 structuredConfig、extraConfig 或 extraArgs。',
      tabs: (line) => `第 ${line} 行：YAML 不能用制表符缩进。请改用空格，并核对识别出的设置。`,
      syntax: (line) => `第 ${line} 行：语法有误。请核对识别出的设置。`,
      outside: (line, wrapper) =>
        `第 ${line} 行：此设置不在 ${wrapper} 内。建议针对 ${wrapper}，其中未设置的值取自顶层。如果应用加载的是另一个配置块，请只提供那一块。`,
      overridden: (line, key) => `第 ${line} 行：此处的 ${key} 被文本中的另一个值覆盖，因此不生效。`,
      ignored: (line, key) =>
        `第 ${line} 行：此处的 ${key} 不在 cluster.failure-detector 内，因此集群的检测器仍使用默认值。`,
      chart: (line, key) => `第 ${line} 行：Helm chart 不会传递这个配置块，因此此处的 ${key} 被忽略。`,
    },
    fields: {
      nodes: '节点数',
      loss: '丢包率（%）',
      latencyMs: '单程延迟（毫秒）',
      regionMs: '两个区域之间的延迟（毫秒），0 表示同一区域',
      pauseMs: '进程最长暂停（毫秒）',
      pausesPerDay: '每节点每天的暂停次数',
      trials: '每组设置的运行次数',
    },
    about: '每次运行中，一个随机节点先暂停（例如垃圾回收），之后终止一个节点。你的设置会与几个备选设置比较。',
    advice: '建议',
    waiting: '完成一次运行后即显示初步估计。',
    provisional: '这是初步估计，在全部运行完成前仍可能变化。',
    assumingDefaults: (conclusion) =>
      `未找到超时或 Gossip 设置，因此假定为默认值。Operator、chart 或命令行参数可能另有设置，请核对运行中的系统。${conclusion}`,
    withoutMargin: (conclusion, pauseMs) =>
      `${conclusion}不过，该超时没有为 ${duration(pauseMs)}的暂停留出余量，这样的暂停仍可能引起抖动。`,
    conclusions: {
      fewer: ({ change, runs, rateBefore, rateAfter, timeBefore, timeAfter }) =>
        `建议设置 ${change}：抖动从每天约 ${rateBefore} 次降到${rateAfter ? `约 ${rateAfter} 次` : ` ${number(runs)} 次运行中一次也没有`}，检测真实故障的时间从 ${timeBefore}变为 ${timeAfter}。`,
      faster: ({ change, runs, timeBefore, timeAfter, pauseMs, loss }) =>
        `如果${pauseMs > 0 ? `进程暂停不超过 ${duration(pauseMs)}` : '进程从不暂停'}，且丢包率不超过 ${number(loss)}%，建议设置 ${change}：故障检测时间从 ${timeBefore}缩短到 ${timeAfter}，且 ${number(runs)} 次运行中仍无误报。`,
      unclear: ({ change, runs }) =>
        change === null
          ? '暂时保留当前设置：目前还没有表现更好的备选设置。'
          : `暂时保留当前设置：${number(runs)} 次运行还无法区分它与 ${change} 的抖动频率。`,
      'no-false-positives': ({ runs }) => `保留当前设置：${number(runs)} 次运行中没有误报。`,
      'no-better': ({ rateBefore }) =>
        `保留当前设置，并设法减少暂停或丢包：目前每天约抖动 ${rateBefore} 次，但没有更好的备选设置。`,
    },
    current: '当前',
    recommended: '推荐',
    alternative: '最佳备选',
    figures: {
      detection: '全体检测到故障的耗时',
      missed: '存在漏检的运行',
      paused: '每天抖动次数（由暂停引起）',
      steady: '每天抖动次数（无暂停时）',
      runs: '出现误报的运行',
      bytes: '每节点每秒字节数',
    },
    noneIn: (minutes) => `${number(minutes)} 分钟内未出现`,
    notDetected: '超过一次运行的时长',
    runsOf: (some, all) => `${number(some)} / ${number(all)}`,
    notes: {
      conditions: (system, { nodes, loss, latencyMs, regionMs, pauseMs, pausesPerDay }) =>
        `${system}，${number(nodes)} 个节点，丢包率 ${number(loss)}%，延迟 ${duration(latencyMs)}${regionMs > 0 ? `，两个区域相隔 ${duration(regionMs)}` : ''}。${pauseMs > 0 ? `每个节点每天暂停 ${number(pausesPerDay)} 次，每次 ${duration(pauseMs)}。` : '没有节点暂停。'}`,
      varied: (varied, fixed) => `本次测量尝试了 ${varied} 的不同取值。${fixed && `未尝试调整 ${fixed}。`}`,
      missed: '检测时间不包括结束时仍有节点未检测到故障的运行。',
      intervals:
        '抖动指正常成员被判定失效，整个集群只计一次；演练场则为每个这样判定的节点各计一次误报。括号内为 90% 置信区间。两个设置按随机种子相同的运行逐对比较。在模拟时段内未出现的误报，一天内仍可能多次出现。',
      belowDefault: (change) =>
        `${change} 更快，但其超时设置或间隔低于默认值，短时间的模拟不足以支持这样的改动。`,
      noIndirectProbes:
        '警告：你的探测超时等于探测间隔，间接探测和 TCP 备用探测都来不及进行，丢一个包就会引起怀疑。请把超时设为间隔的一半左右。',
      notReproduced: '如果你的集群仍在抖动，请填入更长的暂停或更高的丢包率，或检查端口是否被阻断。',
      moreTraffic: '推荐设置的探测或 Gossip 更频繁，因此流量更大。',
      fixedTimeout: (system) =>
        `${system} 的探测间隔和怀疑超时是固定的。其哈希环不在模拟范围内，因此不涉及 heartbeat_timeout，字节数也不含哈希环的更新。`,
      rounded: (column, name, entered, simulated) =>
        `${column && `${column}：`}${number(entered)} 毫秒的${TIMES[name]}按 ${number(simulated)} 毫秒模拟，这是该间隔下最接近的步长。`,
    },
    moreRuns: (runs) => `每组设置再运行 ${number(runs)} 次`,
    configuration: '配置',
    within: (keys, path) => `请在 ${path} 内设置 ${keys}，并保留其余内容。每个节点都需要此修改。`,
    consulClients: '客户端 agent 的设置写在 client.extraConfig 中。',
    inLokiChart: 'Helm chart 会忽略顶层的 memberlist 块。如果使用 chart，请把它写在 structuredConfig 中。',
    repeated: (key, lines) => `第 ${lines} 行都设置了 ${key}。凡用于此集群的都要修改。`,
    otherRepeated: (key, other, lines) =>
      `第 ${lines} 行都设置了 ${other}。如果它们配置的是此集群中的不同节点，每个节点都需要新的 ${key}。`,
    unchanged: '配置（未改动）',
    preliminary: '初步配置：其余运行完成后可能改变',
    copy: '复制',
    copyPreliminary: '复制初步配置',
    compare: '并排对比',
    all: '已测试的全部设置',
    setting: '设置',
    chart: '检测时间与抖动频率',
    up: '每天抖动次数（对数刻度）',
    across: '全体检测到故障的耗时（对数刻度）',
    point: (setting, time, rate) => `${setting}：${time}，每天抖动 ${rate} 次。可打开一次运行。`,
  },
})
