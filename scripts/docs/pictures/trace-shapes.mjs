// Runs in the browser, so it can use nothing from outside its function.

/**
 * Returns what an element shows as a flat list of SVG shapes, with the box around them and without any text.
 * @param {any} root
 * @param {boolean} showsWords Whether each word becomes a bar. Otherwise it is left out, with the plate behind it.
 * @returns {{ box: [number, number, number, number], shapes: Record<string, string>[] }}
 */
export function traceShapes(root, showsWords) {
  const GEOMETRY = 'd points x y x1 y1 x2 y2 cx cy r rx width height'.split(' ')
  const LOOK = 'fill-opacity stroke stroke-width stroke-dasharray stroke-linecap'.split(' ')
  const document = root.ownerDocument
  const { getComputedStyle, NodeFilter } = document.defaultView
  const frame = root.getBoundingClientRect()
  /** @type {(outer: any, inner: any) => boolean} */
  const holds = (outer, { left, right, top, bottom }) =>
    outer.left <= left + 2 && outer.right >= right - 2 && outer.top <= top + 4 && outer.bottom >= bottom - 4

  /** @type {{ box: any, fill: string }[]} */
  const words = []
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const { data, parentElement } = texts.currentNode
    const style = getComputedStyle(parentElement)
    for (const { 0: word, index } of data.matchAll(/\S+/g)) {
      const range = document.createRange()
      range.setStart(texts.currentNode, index)
      range.setEnd(texts.currentNode, index + word.length)
      const box = range.getBoundingClientRect()
      if (holds(frame, box))
        words.push({ box, fill: parentElement.ownerSVGElement ? style.fill : style.color })
    }
  }

  const elements = [...root.querySelectorAll('path, circle, line, polygon, rect:not([width="100%"])')]
  const plates = elements
    .filter((element) => !showsWords && element.matches('rect[rx], rect[fill-opacity="0.8"]'))
    .map((element) => element.getBoundingClientRect())
    .filter((plate) => words.some(({ box }) => holds(plate, box)))

  const boxes = []
  const shapes = []
  for (const element of elements) {
    const box = element.getBoundingClientRect()
    if (box.width + box.height === 0 || plates.some((plate) => holds(plate, box))) continue
    const style = getComputedStyle(element)
    const { a, b, c, d, e, f } = element.getScreenCTM()
    boxes.push(box)
    shapes.push({
      tag: element.localName,
      ...Object.fromEntries(GEOMETRY.map((name) => [name, element.getAttribute(name) ?? ''])),
      ...Object.fromEntries(LOOK.map((name) => [name, style.getPropertyValue(name).replaceAll('px', '')])),
      fill: element.localName === 'line' ? 'none' : style.fill,
      opacity: getComputedStyle(element.closest('.faint') ?? element).opacity,
      transform: `matrix(${[a, b, c, d, e - frame.x, f - frame.y].join(' ')})`,
    })
  }
  for (const { box, fill } of showsWords ? words : []) {
    const [x, y, thickness] = [box.x - frame.x, box.y - frame.y + box.height / 2, box.height * 0.4]
    const d = `M${x + thickness / 2},${y}h${Math.max(0, box.width - thickness)}`
    boxes.push(box)
    shapes.push({
      tag: 'path',
      d,
      fill: 'none',
      stroke: fill,
      'stroke-width': `${thickness}`,
      'stroke-linecap': 'round',
      opacity: '0.6',
    })
  }

  const left = Math.max(frame.left, Math.min(...boxes.map((box) => box.left)))
  const top = Math.max(frame.top, Math.min(...boxes.map((box) => box.top)))
  const right = Math.min(frame.right, Math.max(...boxes.map((box) => box.right)))
  const bottom = Math.min(frame.bottom, Math.max(...boxes.map((box) => box.bottom)))
  return { box: [left - frame.x, top - frame.y, right - left, bottom - top], shapes }
}
