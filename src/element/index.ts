/** `<gossip-playground>`: the page in a frame, with the calls of `window.playground` as methods. */
import type { Playground } from '../app/api/types.ts'
import { EMBED_HEIGHT } from '../app/embed/height.ts'
import { writeLink } from '../session/share/link.ts'
import { type Connection, connect } from './connection.ts'

export interface GossipPlaygroundElement extends HTMLElement, Playground {
  /** The `scenario` attribute, parsed. It can be set to an object or to JSON. */
  scenario: object | string | null
  src: string | null
  hide: string | null
  locale: string | null
  theme: string | null
}

declare global {
  interface HTMLElementTagNameMap {
    'gossip-playground': GossipPlaygroundElement
  }
}

const TAG = 'gossip-playground'

/** The attributes that become the page's URL parameters. */
const PARAMETERS = ['hide', 'locale', 'theme']

/** Each is also a property, which is how React and Vue pass values. */
const ATTRIBUTES = ['scenario', 'src', ...PARAMETERS]

// A record, so that the compiler notices a method that is missing here.
const METHODS: Record<keyof Playground, true> = {
  load: true,
  step: true,
  play: true,
  pause: true,
  seek: true,
  act: true,
  edit: true,
  undo: true,
  redo: true,
  follow: true,
  select: true,
  state: true,
  frame: true,
  twin: true,
  digest: true,
  link: true,
}

const { share, min, max, narrowBelow, narrow } = EMBED_HEIGHT

/**
 * An empty box behind the frame gives the element its height, unless the host sets one. That needs no answer from the
 * page, so it is right when a deck measures its slides, and for the width of the paper.
 */
const STYLE = `
  :host { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); break-inside: avoid }
  :host([hidden]) { display: none }
  .box { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); height: 100%; max-height: inherit; min-height: inherit; overflow: clip }
  .box > * { grid-area: 1 / 1 }
  .sizer { container-type: inline-size; visibility: hidden }
  .sizer::before { content: ''; display: block; height: clamp(${min}px, ${share} * 100cqw, ${max}px) }
  @container (width < ${narrowBelow}px) { .sizer::before { height: ${narrow}px } }
  iframe { width: 100%; height: 100%; border: 0 }
`

/**
 * This script is served next to the page. A bundled copy does not know where that is, and needs the `src`
 * attribute.
 */
const scriptUrl = (globalThis.document?.currentScript as HTMLScriptElement | null)?.src ?? ''
const defaultPage = /\/element\.js([?#]|$)/.test(scriptUrl) ? new URL('.', scriptUrl).href : null

/** Server-side rendering imports this module where there is no DOM. It then defines nothing. */
const BaseElement = globalThis.HTMLElement ?? Object

class PlaygroundElement extends BaseElement {
  static observedAttributes = ATTRIBUTES

  static {
    for (const name of ATTRIBUTES)
      Object.defineProperty(PlaygroundElement.prototype, name, {
        configurable: true,
        get(this: PlaygroundElement) {
          const value = this.getAttribute(name)
          return name === 'scenario' && value !== null ? parseOrKeep(value) : value
        },
        set(this: PlaygroundElement, value: unknown) {
          if (value === null || value === undefined || value === false) this.removeAttribute(name)
          else if (name === 'scenario' && typeof value === 'object')
            this.setAttribute(name, JSON.stringify(value))
          else this.setAttribute(name, String(value))
        },
      })
    for (const name of Object.keys(METHODS))
      Object.defineProperty(PlaygroundElement.prototype, name, {
        configurable: true,
        writable: true,
        value(this: PlaygroundElement, ...args: unknown[]) {
          return this.#call(name, args)
        },
      })
  }

  readonly #root = this.attachShadow({ mode: 'open' })
  #connection: Connection | null = null
  /** Settles once the `scenario` attribute has been loaded or rejected. Calls wait for it. */
  #loaded: Promise<unknown> = Promise.resolve()
  #isOpen = false
  /** The `scenario` attribute when the page first opened. */
  #firstScenario: string | undefined

  constructor() {
    super()
    const style = new CSSStyleSheet()
    style.replaceSync(STYLE)
    this.#root.adoptedStyleSheets = [style]
  }

  connectedCallback(): void {
    // A property that was set before this script ran hides its accessor.
    for (const [name, value] of Object.entries(this)) {
      if (!ATTRIBUTES.includes(name)) continue
      Reflect.deleteProperty(this, name)
      Reflect.set(this, name, value)
    }
    this.#isOpen = true
    this.#open()
  }

  connectedMoveCallback(): void {
    // `moveBefore` keeps the frame running. Without this method, it would disconnect and connect the element.
  }

  disconnectedCallback(): void {
    this.#isOpen = false
    this.#connection?.close(`The <${TAG}> element was removed from the document.`)
    this.#connection = null
    this.#root.replaceChildren()
  }

  attributeChangedCallback(name: string, previous: string | null, value: string | null): void {
    if (!this.#isOpen || previous === value) return
    if (name === 'scenario' && value !== null) this.#loadScenario(value)
    else this.#open()
  }

  #open(): void {
    const src = this.getAttribute('src') ?? defaultPage
    this.#connection?.close('The page was reloaded, because an attribute changed.')
    this.#connection = null
    if (src === null) {
      const notice = document.createElement('p')
      notice.textContent = `<${TAG}> needs a "src" attribute with the address of the page.`
      this.#root.replaceChildren(notice)
      return
    }
    const url = new URL(src, document.baseURI)
    url.searchParams.set('embed', '1')
    for (const name of PARAMETERS) {
      const value = this.getAttribute(name)
      if (value !== null) url.searchParams.set(name, value)
    }
    const scenario = this.getAttribute('scenario')
    // With the scenario in the URL, the page never shows its default one first.
    if (scenario !== null) url.hash = writeLink('run', `{"scenario":${scenario}}`)

    this.#firstScenario ??= scenario ?? ''
    const frame = document.createElement('iframe')
    Object.assign(frame, {
      // The page backs up a reader's changes under this name, which outlasts a change of theme or scenario.
      name: [TAG, location.pathname, src, this.#firstScenario].join(' '),
      src: url.href,
      title: this.title || 'Gossip Playground',
      allow: 'clipboard-write; fullscreen',
    })
    const box = Object.assign(document.createElement('div'), { className: 'box' })
    box.append(Object.assign(document.createElement('div'), { className: 'sizer' }), frame)
    this.#root.replaceChildren(box)
    this.#connect(frame)
    // Every load after the first is the page reloading itself, as it does for a new version.
    const reconnect = (): void => {
      this.#connection?.close('The page was reloaded.')
      this.#connect(frame)
    }
    frame.addEventListener('load', () => frame.addEventListener('load', reconnect), { once: true })
    // Loading it again tells this side whether it is valid.
    if (scenario !== null) this.#loadScenario(scenario)
  }

  #connect(frame: HTMLIFrameElement): void {
    this.#connection = connect(frame, (name, data) => {
      if (name !== 'height') this.dispatchEvent(new CustomEvent(name, { detail: data[name] }))
    })
  }

  #loadScenario(json: string): void {
    const connection = this.#connection
    this.#loaded = this.#loaded
      .then(() => connection?.call('load', [json]))
      .catch((error: Error) => {
        // The element was removed or reopened in the meantime.
        if (connection !== this.#connection) return
        const message = `The scenario of <${TAG}> was not loaded. ${error.message}`
        if (this.dispatchEvent(new ErrorEvent('error', { message, error, cancelable: true })))
          console.error(message)
      })
  }

  async #call(command: string, args: readonly unknown[]): Promise<unknown> {
    const connection = this.#connection
    if (connection === null)
      throw new Error(`The <${TAG}> element must be in the document and know its page ("src").`)
    await this.#loaded
    return connection.call(command, args)
  }
}

function parseOrKeep(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return json
  }
}

if (globalThis.customElements && !customElements.get(TAG)) customElements.define(TAG, PlaygroundElement)
