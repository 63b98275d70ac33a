/**
 * So many numbers are asked for at a time; a list alone costs several times what it takes to fill it, and more of them than
 * this would not stay near the processor.
 */
const ROOM = 2048

/**
 * Copies lists into common room. For one thread only: whoever sends such a copy to another thread, or clones it, takes the whole
 * room along.
 */
export function createCopies(): (list: Float64Array) => Float64Array {
  let room = new Float64Array(0)
  let used = 0
  return (list) => {
    if (used + list.length > room.length) {
      room = new Float64Array(Math.max(ROOM, list.length))
      used = 0
    }
    const copy = room.subarray(used, used + list.length)
    used += list.length
    copy.set(list)
    return copy
  }
}
