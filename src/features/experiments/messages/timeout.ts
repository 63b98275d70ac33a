/** The timeout advisor's text, by language. It loads with the Experiments page. */

import type { Messages } from '../../../locales/index.ts'
import { perObject } from '../../../sim/core/per-object.ts'
import { enTimeout } from './en/timeout.ts'
import { zhTimeout } from './zh/timeout.ts'

export type TimeoutMessages = Messages & ReturnType<typeof enTimeout>

export const withTimeoutText = perObject(
  (messages: Messages): TimeoutMessages => ({
    ...messages,
    ...{ en: enTimeout, zh: zhTimeout }[messages.language](messages.format),
  }),
)
