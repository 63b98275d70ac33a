/** Branches, sharing, exports and embedding, in Chinese. */

import type { enEmbedding, enSharing } from '../en/sharing.ts'
import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const zhSharing = (format: Format): ReturnType<typeof enSharing> => ({
  branches: {
    heading: '分支',
    lead: '更改设置或在过去的时刻进行操作，都会产生新分支。之前的运行保留在这里，可随时返回。',
    open: (branch, count) => `分支 ${format.number(branch)} / ${format.number(count)}`,
    name: (branch) => `分支 ${format.number(branch)}`,
    cause: {
      act: (what, when) => `${when}${what}`,
      edit: (what, when) => `修改：${when}${what}`,
      removal: (what, when) => `删除：${when}${what}`,
    },
    script: (script) => `代码 ${format.number(script)}`,
    seen: (duration) => `已运行 ${duration}`,
    current: '当前分支',
    go: '打开',
    choose: (name) => `打开${name}`,
    rename: (name) => `${name}的名称`,
  },
  blockedDownload: {
    heading: '请在浏览器中完成保存',
    text: (file) =>
      `本页未使用 HTTPS，浏览器可能会拦截 ${file}。要保存它，请打开浏览器的下载列表，点击该文件旁的“保留”。`,
  },
  share: {
    link: '链接',
    linkHelp: '链接包含整个运行，打开后会重现同样的运行并停在当前时刻。',
    headings: { page: '分享本页', lesson: '分享你的播放列表' },
    pageHelp: '链接会打开本页。',
    experimentHelp: '链接包含实验计划，打开后会重新运行实验并得到相同的结果。',
    lessonHelp: '链接包含所有片段及其运行，不会上传任何内容。',
    lessonFileHelp: '将文件拖放到页面即可打开。',
    onlyHere: '此链接只能在本机打开。',
    onlyHereOrFile: '此链接只能在本机打开。要发给别人，请保存为文件。',
    options: {
      caption: '附上说明',
      fromStart: '从头开始',
      inLanguage: (language) => `用当前语言（${language}）`,
      present: '以演示模式打开',
    },
    copy: '复制',
    copied: '已复制',
    copyRefused: '浏览器不允许本页面复制。请选中下面的文本，手动复制。',
    codeHeading: '二维码',
    code: '链接二维码',
    enlarge: '放大，便于全班扫描',
    shrink: '缩小',
    codeTooLong: '链接过长，无法生成二维码。',
    file: '文件',
    fileHelp: '文件包含所有分支，但不含运行其他代码的分支。将文件拖放到页面即可打开。',
    save: '保存',
    open: '打开…',
    export: '导出到其他工具',
    exportHelp: '到目前为止的运行。',
    shivizParser: 'ShiViz 解析表达式：',
    picture: '图片',
    pictureHelp: (views) => `此刻的${views.join('和')}，附说明文字和图例。`,
    noPicture: '只有拓扑图、矩阵和时空图可以保存为图片。此视图请改用打印。',
    notDrawn: '图片尚未绘制完成，请稍后再试。',
    nothingToRecord: '只有拓扑图、矩阵和时空图可以录制视频。',
    svg: '图片（SVG）',
    png: '图片（PNG）',
    record: '录制视频',
    stopRecording: '停止录制并保存',
    noVideo: '此浏览器不支持录制视频。',
  },
  downloads: {
    csv: '保存为 CSV',
    results: '保存为 JSON',
    picture: '保存为 SVG',
    json: '保存测量计划',
    planHint:
      '每个文件和链接都带有测量计划。任何人用它都会得到相同的数值，在终端也一样：npm run -s lab -- sweep PLAN.json',
  },
  animation: {
    heading: '幻灯片动画',
    help: '把一段轮次内的拓扑图导出为 16:9 的动画。当前运行不受影响。',
    from: '起始轮次',
    to: '结束轮次',
    speed: '播放速度',
    formats: { gif: '保存为 GIF', mp4: '保存为 MP4' },
    length: (seconds) => `时长 ${format.number(Math.round(seconds * 10) / 10)} 秒。`,
    progress: '动画生成进度',
    cancel: '取消',
    saved: (megabytes) => `已保存：${format.number(Math.ceil(megabytes * 10) / 10)} MB。`,
    needsTrace: '此功能适用于不超过 256 个节点的运行。更大的集群请使用 ⋯ 菜单中的“录制视频”。',
    empty: '结束轮次必须晚于起始轮次。',
    tooLong: (seconds) => `动画最长 ${format.number(seconds)} 秒。请减少轮数或提高速度。`,
    tooLarge: (megabytes) => `文件将超过 ${format.number(megabytes)} MB。请减少轮数或提高速度。`,
    unsupported:
      '此浏览器无法在这里编码 MP4：需要 H.264 编码器，且页面须通过 HTTPS 或在本机打开。请改存为 GIF。',
    failed: '未能生成动画。请重试，或选择另一种格式。',
  },
  more: {
    playBackward: '倒放',
    untilEvent: '运行到',
    conditions: {
      any: '下一个事件',
      'first-noticed': '首次检测到故障',
      'all-noticed': '全体检测到故障',
      'false-alarm': '运行中的节点被怀疑',
      agreed: '集群收敛',
    },
    go: '开始',
    clicker: '翻页笔步长',
    clickerSteps: { message: '一步', round: '一轮', event: '一个事件' },
    clearPlan: '清除所有故障',
  },
})

export const zhEmbedding: typeof enEmbedding = {
  dropHere: '将运行、课程、实验计划或集群日志拖放到此处',
  newVersion: {
    isThere: '本页面有新版本。加载后，当前的运行会继续。',
    load: '加载新版本',
  },
  embed: {
    heading: '嵌入其他页面',
    help: '把这行代码放进网页、课程或幻灯片。读者看到的就是当前的画面。',
    width: '宽度',
    height: '高度',
    panel: '在画面旁显示详情',
    line: '嵌入代码',
    copy: '复制代码',
    fullPage: '打开完整页面（含课程）',
    storedText: '当前运行包含保存在读者浏览器中的文字。请等读者在页面中点击或输入后再调用。',
    noCommand: (name) => `没有名为“${name}”的命令。window.playground 上的命令见 docs/scripting.md。`,
  },
}

export const zhExportNames: ByName<string> = {
  'json-lines': '事件（JSON lines）',
  shiviz: '向量时钟（ShiViz）',
  'member-lists': '成员列表（CSV）',
}
