/** Pages for unit tests. Each has a window of its own, so nothing needs to be reset between tests. */
import { createPage } from '../../src/app/create-page.ts'
import { createRouter } from '../../src/app/route.ts'
import { en } from '../../src/locales/en.ts'
import { createStore } from '../../src/session/store.ts'

/** Returns a window with an address and a history of one entry. */
export function fakeWindow(address = 'http://localhost/') {
  const location = new URL(address)
  const write = (state, _title, url) => {
    history.state = state
    location.href = new URL(url, location).href
  }
  const history = { state: null, pushState: write, replaceState: write }
  const browser = { location, history, addEventListener() {}, scrollTo() {} }
  return Object.assign(browser, { parent: browser })
}

export function openPage(run, { t = en, browser = fakeWindow() } = {}) {
  return createPage({
    run,
    route: createRouter(browser),
    preferences: createStore({ language: t.language, theme: 'light' }),
    language: createStore({ t }),
  })
}
