/** Rounds to one decimal place, for display. */
export function oneDecimal(value: number): number {
  return Math.round(value * 10) / 10
}
