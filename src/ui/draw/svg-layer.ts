/** Keeps SVG on the page in step with a scene, so that its labels are real text. */
import { THEME_INKS } from './palette.ts'
import type { Scene } from './shape.ts'
import { attributeText, type SvgElement, svgElements } from './svg.ts'

/** Shapes that belong together, such as one table. */
export interface Group {
  /** The element's class. */
  readonly kind: string
  /** What a screen reader announces before the group's text; null hides the group from it. */
  readonly label: string | null
  readonly shapes: Scene
}

const SVG = 'http://www.w3.org/2000/svg'

/** What each element was last given, because reading attributes back from the DOM is slow. */
const applied = new WeakMap<Element, SvgElement>()

/**
 * Makes the children of `parent` draw the shapes. Elements are reused, so a text selection survives a
 * repaint.
 */
export function patchShapes(parent: Element, shapes: Scene): void {
  patchChildren(
    parent,
    shapes.flatMap((shape) => svgElements(shape, THEME_INKS)),
  )
}

/** Makes the children of `parent` draw the groups. */
export function patchGroups(parent: Element, groups: readonly Group[]): void {
  const elements = patchChildren(
    parent,
    groups.map(({ kind, label }) => ({
      tag: 'g',
      attributes: {
        class: kind,
        ...(label === null ? { 'aria-hidden': 'true' } : { role: 'group', 'aria-label': label }),
      },
    })),
  )
  for (const [i, { shapes }] of groups.entries()) patchShapes(elements[i] as Element, shapes)
}

function patchChildren(parent: Element, wanted: readonly SvgElement[]): Element[] {
  let child = parent.firstElementChild
  const elements = wanted.map((next) => {
    const old = child
    child = old?.nextElementSibling ?? null
    if (old?.localName === next.tag) return patch(old, next)
    const element = patch(document.createElementNS(SVG, next.tag), next)
    if (old) old.replaceWith(element)
    else parent.append(element)
    return element
  })
  while (parent.lastElementChild !== (elements.at(-1) ?? null)) parent.lastElementChild?.remove()
  return elements
}

function patch(element: Element, next: SvgElement): Element {
  const old = applied.get(element)
  for (const name in { ...old?.attributes, ...next.attributes }) {
    const value = next.attributes[name]
    if (value === old?.attributes[name]) continue
    if (value === undefined) element.removeAttribute(name)
    else element.setAttribute(name, attributeText(value))
  }
  if (next.text !== old?.text) element.textContent = next.text ?? ''
  applied.set(element, next)
  return element
}
