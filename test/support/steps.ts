/** Presses Next step without a page. */
import { en } from '../../src/locales/en.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'

/** Steps once, and returns the caption when the details that it needs have arrived. */
export async function pressStep(run, direction = 1, t = en) {
  await run.player.stepMessage(direction)
  run.player.draw(0, false)
  for (;;) {
    const { version } = run.details
    const { text } = readTracedCluster(run, t).caption()
    await run.details.idle()
    if (run.details.version === version) return text.replaceAll('\u00a0', ' ')
  }
}

/** Steps until a caption matches, and returns all captions on the way. */
export async function stepUntil(run, wanted, t = en) {
  const captions = []
  while (!wanted.test(captions.at(-1) ?? '')) {
    if (captions.length === 400) throw new Error(`no caption matches ${wanted}:\n${captions.join('\n')}`)
    captions.push(await pressStep(run, 1, t))
  }
  return captions
}
