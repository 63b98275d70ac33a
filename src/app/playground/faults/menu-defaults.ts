/** Values that replace the fault menu's defaults while a challenge is open, so that one click does not solve it. */
import type { Params } from '../../../sim/core/parameters/parameter.ts'

/** By kind of fault. */
export type MenuDefaults = Readonly<Record<string, Params>>

/** For `page.feature`. */
export const createMenuDefaults = (): { current: MenuDefaults | undefined } => ({ current: undefined })
