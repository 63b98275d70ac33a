/** What can be wrong with a configuration. None of these holds any of its text, except for the name of a key. */
import type { Setting, System } from '../advisor/systems.ts'

interface AtSetting<Code> {
  readonly code: Code
  readonly line: number
  readonly system: System
  readonly setting: Setting
}

/** What a text looks like, if that is something for which there is no advice. */
export type Guess = 'nomad' | 'scylla' | 'sentinel' | 'alertmanager-file' | 'serf-agent' | 'alloy'

/** Stops the advice, because a value in force is invalid or unknown. */
export type ConfigError =
  | { readonly code: 'too-long'; readonly maximum: number }
  | { readonly code: 'unknown-system' | 'log' | 'no-profile' | Guess }
  | {
      readonly code: 'syntax' | 'tabs' | 'include' | 'detector' | 'operator' | 'grep' | 'official-image'
      readonly line: number
    }
  | {
      readonly code:
        | 'variable-block'
        | 'hidden'
        | 'loki-or-tempo'
        | 'unnamed-memberlist'
        | 'serf-profile'
        | 'tcp-pings'
      readonly line: number
    }
  /** `pool` is the `id` of the only system that it affects. */
  | { readonly code: 'template'; readonly line: number; readonly pool?: string }
  | { readonly code: 'two-clusters'; readonly line: number; readonly otherLine: number }
  | AtSetting<
      'bad-value' | 'out-of-range' | 'placeholder' | 'unread' | 'script' | 'mentioned' | 'replaced' | 'edited'
    >
  | (AtSetting<'conditional'> & { readonly isInScript?: boolean })
  | (AtSetting<'conflict' | 'some-nodes'> & { readonly otherLine: number })
  | (AtSetting<'misspelt'> & { readonly name: string })

/** Explains how the text was read. Whatever would make the advice wrong is an error instead. */
export type ConfigWarning =
  | { readonly code: 'syntax' | 'tabs' | 'assumed'; readonly line: number }
  | AtSetting<'overridden' | 'ignored' | 'chart'>
  | { readonly code: 'outside'; readonly line: number; readonly wrapper: string }

/** The lists to which the steps of reading add. */
export interface Problems {
  readonly errors: ConfigError[]
  readonly warnings: ConfigWarning[]
}
