/** The challenges' titles, in English. The rest of their text loads when one is opened. */
import type { ByName } from '../types.ts'

export const enChallengeTitles: ByName<{ readonly title: string }> = {
  liar: { title: 'Fool the monitor' },
  buried: { title: 'Buried alive' },
  last: { title: 'The last to know' },
  quarrel: { title: 'Disagreement' },
  undead: { title: 'The undead' },
  parted: { title: 'Permanent partition' },
  reunion: { title: 'Just in time' },
  lifeguard: { title: 'One slow link' },
  thrifty: { title: 'On a budget' },
  lossy: { title: 'A lossy network' },
}
