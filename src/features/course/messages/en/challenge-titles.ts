/** The challenges' titles, in English. The rest of their text loads when one is opened. */
import type { ByName } from '../../../../locales/types.ts'

export const enChallengeTitles: ByName<{ readonly title: string }> = {
  liar: { title: 'Fool the monitor' },
  buried: { title: 'A timestamp that stands still' },
  last: { title: 'The last to know' },
  quarrel: { title: 'One timestamp, two verdicts' },
  undead: { title: 'Outlast the tombstone' },
  parted: { title: 'Permanent partition' },
  reunion: { title: 'Dead, but not forgotten' },
  lifeguard: { title: 'One slow node' },
  thrifty: { title: 'On a budget' },
  lossy: { title: 'A lossy network' },
}
