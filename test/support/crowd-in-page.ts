import type { Scenario } from '../../src/sim/core/scenario.ts'

export interface CrowdWish {
  readonly nodes: number
  readonly shards: number
  readonly rounds: number
}

export interface CrowdHeard {
  readonly scenario: Scenario
  readonly member: number
  /** Each worker's report of the last round, as JSON with the rows as arrays. */
  readonly told: readonly string[]
}

/**
 * Starts a large cluster through the UI and listens to its workers. Runs in the page, so it cannot use
 * anything else in this file.
 */
export async function hearCrowd({ nodes, shards, rounds }: CrowdWish): Promise<CrowdHeard> {
  const turn = () => new Promise((resolve) => setTimeout(resolve, 20))
  while (!document.querySelector('.crowd-form')) {
    if (!document.querySelector('dialog[open]'))
      [...document.querySelectorAll('button')]
        .find((one) => (one.ariaLabel ?? one.textContent)?.trim() === 'Scale')
        ?.click()
    await turn()
  }
  for (const [name, value] of Object.entries({ nodes, shards })) {
    const select = document.querySelector(`.crowd-form [name=${name}]`) as HTMLSelectElement
    select.value = String(value)
    select.dispatchEvent(new Event('change', { bubbles: true }))
    await turn()
  }
  const post = Worker.prototype.postMessage
  const answers: Promise<string>[] = []
  const plain = (_: string, value: unknown) => (ArrayBuffer.isView(value) ? Object.values(value) : value)
  const order = await new Promise<Omit<CrowdHeard, 'told'>>((resolve) => {
    Worker.prototype.postMessage = function postMessage(message, ...rest: unknown[]) {
      if (message.rounds === rounds && 'member' in message) {
        answers.push(
          new Promise((tell) =>
            this.addEventListener('message', ({ data }) => tell(JSON.stringify(data, plain)), { once: true }),
          ),
        )
        resolve(message)
      }
      Reflect.apply(post, this, [message, ...rest])
    }
    document.querySelector<HTMLElement>('.crowd-form button')?.click()
  })
  Worker.prototype.postMessage = post
  return { ...order, told: await Promise.all(answers) }
}
