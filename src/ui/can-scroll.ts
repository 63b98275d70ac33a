/**
 * Whether the wheel could scroll something: an ancestor that overflows, or the host page of an embedded
 * view.
 */
export function canScroll(element: HTMLElement | null): boolean {
  if (element === null) return window.parent !== window
  const isScroller =
    element === document.scrollingElement || /auto|scroll/.test(getComputedStyle(element).overflowY)
  return (isScroller && element.scrollHeight > element.clientHeight + 1) || canScroll(element.parentElement)
}
