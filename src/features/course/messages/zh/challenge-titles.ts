/** The challenges' titles, in Chinese. The rest of their text loads when one is opened. */
import type { ByName } from '../../../../locales/types.ts'

export const zhChallengeTitles: ByName<{ readonly title: string }> = {
  liar: { title: '误导监控节点' },
  buried: { title: '停滞的时间戳' },
  last: { title: '最后知情者' },
  quarrel: { title: '同一时间戳，两种判断' },
  undead: { title: '比墓碑更久' },
  parted: { title: '永久分区' },
  reunion: { title: '已失效，未移除' },
  lifeguard: { title: '一个慢节点' },
  thrifty: { title: '精打细算' },
  lossy: { title: '丢包网络' },
}
