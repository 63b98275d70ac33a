/** Listing of push-sum (Kempe, Dobra and Gehrke 2003). */
export const PUSH_SUM = `const MIN_WEIGHT = 1e-100 // Endless halving would reach zero.
let sum = 0 // sum / weight estimates the cluster's average.
let weight = 0

function start() {
  sum = ownValue()
  weight = 1
}

function ownValue() { // This node's input to the average.
  return (10 + 11 * self) % 19
}

function onRound() { // Keep one half, and send the other.
  if (weight < MIN_WEIGHT) return
  for (const partner of pick(neighbours(), 1, 'partner')) {
    sum = sum / 2
    weight = weight / 2
    send(partner, 'share', [sum, weight])
  }
}

function onMessage(from, kind, share) { // Add the half received.
  sum += share[0]
  weight += share[1]
}
`
