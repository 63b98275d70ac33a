import { lazy } from '../lazy.tsx'

/** For the first screen's panels. Only rare ones have such a field, and it brings the whole parser of numbers. */
export const NumberField = lazy(async () => (await import('./number-field.tsx')).NumberField)
