/** The challenges' titles, in Chinese. The rest of their text loads when one is opened. */
import type { ByName } from '../types.ts'

export const zhChallengeTitles: ByName<{ readonly title: string }> = {
  liar: { title: '误导监控节点' },
  buried: { title: '全体误报' },
  last: { title: '最后知情者' },
  quarrel: { title: '判断不一致' },
  undead: { title: '死而复生' },
  parted: { title: '永久分区' },
  reunion: { title: '及时恢复' },
  lifeguard: { title: '一条慢链路' },
  thrifty: { title: '精打细算' },
  lossy: { title: '丢包网络' },
}
