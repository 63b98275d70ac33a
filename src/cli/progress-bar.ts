/** The terminal progress bar of long commands. */
import type { OnProgress } from '../analysis/progress.ts'
import type { Context } from './context.ts'

/** Quick commands finish before the bar first appears. */
const DELAY_MS = 1000
const REDRAW_MS = 200
const WIDTH = 24
const CLEAR_LINE = '\r\u001b[K'

/**
 * Runs `work` with a progress bar on standard error, if that is a terminal, and erases the bar afterwards.
 */
export async function withProgress<T>(
  context: Pick<Context, 'isTerminal' | 'stderr' | 'rawStderr'>,
  work: (onProgress?: OnProgress) => T | Promise<T>,
): Promise<T> {
  if (!context.isTerminal) return work()
  const draw = context.rawStderr ?? context.stderr
  const startMs = performance.now()
  let nextDrawMs = DELAY_MS
  try {
    return await work((done, total) => {
      const elapsedMs = performance.now() - startMs
      if (elapsedMs < nextDrawMs) return
      nextDrawMs = elapsedMs + REDRAW_MS
      draw(CLEAR_LINE + formatBar(done / total, elapsedMs))
    })
  } finally {
    if (nextDrawMs > DELAY_MS) draw(CLEAR_LINE)
  }
}

function formatBar(fraction: number, elapsedMs: number): string {
  const bar = '#'.repeat(Math.floor(fraction * WIDTH)).padEnd(WIDTH, '-')
  const secondsLeft = Math.ceil((elapsedMs / fraction - elapsedMs) / 1000)
  return `[${bar}] ${Math.floor(fraction * 100)}%, about ${formatDuration(secondsLeft)} left`
}

function formatDuration(seconds: number): string {
  if (seconds < 100) return `${seconds} s`
  return seconds < 6000 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`
}
