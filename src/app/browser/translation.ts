/**
 * Keeps the page alive under a browser's translation. Chrome and Edge replace each text node with a `<font>` element.
 * React then writes to text nodes that are no longer on the page, and throws when it removes one or inserts before one.
 * So an element gets its own children back before React changes them, and the browser translates the new text.
 */

const CHILD_METHODS = ['appendChild', 'insertBefore', 'removeChild'] as const

/** By translated element: the function that stops guarding it. */
const releases = new WeakMap<Node, () => void>()

const isTranslation = (node: Node): boolean => node.nodeName === 'FONT'

export function surviveTranslation(root: Element): void {
  new MutationObserver((records) => {
    const translated = records.filter(({ addedNodes }) => [...addedNodes].some(isTranslation))
    for (const parent of new Set(translated.map(({ target }) => target))) {
      if (isTranslation(parent)) continue
      const changes = records.filter(({ target }) => target === parent)
      const before = childrenBefore(parent, changes)
      // The browser may work on an element in several goes, and only the first saw all of React's children.
      if (!before.some(isTranslation)) guard(parent, before)
    }
  }).observe(root, { childList: true, subtree: true })
}

/** Returns the children that a node had before the changes. */
function childrenBefore(parent: Node, changes: readonly MutationRecord[]): readonly Node[] {
  const children: Node[] = [...parent.childNodes]
  for (const { previousSibling, addedNodes, removedNodes } of changes.toReversed())
    children.splice(
      previousSibling ? children.indexOf(previousSibling) + 1 : 0,
      addedNodes.length,
      ...removedNodes,
    )
  return children
}

/** Puts `children` back as soon as one of their texts changes, or a child is about to be added or removed. */
function guard(parent: Node, children: readonly Node[]): void {
  releases.get(parent)?.()
  const texts = new MutationObserver(() => restore())
  const release = (): void => {
    texts.disconnect()
    for (const method of CHILD_METHODS) Reflect.deleteProperty(parent, method)
  }
  const restore = (): void => {
    release()
    const translations = [...parent.childNodes].filter(isTranslation)
    // React replaces an element's only text as a whole, which has removed the translation already.
    if (translations.length === 0) return
    for (const translation of translations) translation.remove()
    let next: Node | null = null
    for (const child of children.toReversed()) {
      if (child.parentNode !== parent || child.nextSibling !== next) parent.insertBefore(child, next)
      next = child
    }
  }
  for (const child of children) texts.observe(child, { characterData: true })
  for (const method of CHILD_METHODS)
    Object.assign(parent, {
      [method]: (...nodes: Node[]) => {
        restore()
        return Reflect.apply(parent[method], parent, nodes)
      },
    })
  releases.set(parent, release)
}
