/** A user's action on the run. It takes effect at tick `at`, before anything else in that tick. */
export interface Action {
  readonly at: number
  readonly kind: string
  readonly [field: string]: number | string | boolean
}

/** An action and the ticks in which it is active. The interval is empty for an instantaneous action. */
export interface ActionInterval<Asked = Action> {
  readonly action: Asked
  readonly from: number
  /** Exclusive. */
  readonly until: number
  /**
   * The action's RNG key. It depends only on the target and the start tick, not on list position, duration or
   * intensity. Adding another action therefore leaves its draws unchanged, and raising a loss from 10 to 20 %
   * drops the same messages plus some more.
   */
  readonly key: number
}
