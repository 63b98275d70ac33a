/** The key that takes the focus to the control that the guide, a lesson or a comparison asks for, or to an experiment's answer. */
import { isUsable } from '../../ui/focus.ts'
import type { Page } from '../page.ts'

/** Screen readers keep the letters for their own navigation, and so does a text field. */
export const PROMPT_KEY = 'F2'

/** The controls that the guide names, by the root's `data-next`. `guide.css` puts a ring on the same ones. */
const NAMED: Readonly<Record<string, string>> = {
  message: '.next-message',
  round: '.next-round',
  play: '.round.big',
  kill: '.actions .kill',
  larger: '.sizes button:nth-of-type(2)',
  follow: '.view-actions > :first-child',
  timeout: '[data-setting="tFailMs"] input',
}

/** The controls of the other prompts. A lesson takes an answer, and then has a button that leads on. */
const OWN = [
  '.guide-action',
  '.lesson-place :is(.number-guess, .choice-guess, .nodes-guess, .curve-guess, .lesson-answer) :is(input, button, textarea, [role=slider])',
  '.lesson-foot .prime',
  '.compare-start li button',
  '.comparison-buttons button',
  '.measure-answer',
]

/** Listens for the key. Returns a function that stops. */
export function installPromptKey(page: Page): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event
    if (key !== PROMPT_KEY || altKey || ctrlKey || metaKey || shiftKey) return
    const control = nextControl(page)
    if (!control) return
    event.preventDefault()
    if (control.matches(':focus')) repeatPrompt(page)
    else control.focus()
  }
  window.addEventListener('keydown', onKeyDown)
  return () => window.removeEventListener('keydown', onKeyDown)
}

/** A screen reader on a busy machine may have dropped the announcement. */
function repeatPrompt({ prompt }: Page): void {
  prompt.set({ repeats: prompt.get().repeats + 1 })
}

/** Returns the prompt's first control or, if that has the focus, its next one. */
function nextControl(page: Page): HTMLElement | undefined {
  const groups = promptedSelectors(page)
    .map((selector) => [...document.querySelectorAll<HTMLElement>(selector)].filter(isUsable))
    .filter((controls) => controls.length > 0)
  const current = groups.findIndex((controls) => controls.some((control) => control.matches(':focus')))
  return groups[(current + 1) % groups.length]?.[0]
}

function promptedSelectors(page: Page): readonly string[] {
  const { next = '', nextNode } = document.documentElement.dataset
  const named = next === 'node' ? `.graph-node[data-node="${nextNode}"]` : NAMED[next]
  if (named) return [named]
  const { taskSlider } = page.layout.get()
  return taskSlider ? [`[data-setting="${taskSlider.range.name}"] input`, ...OWN] : OWN
}
