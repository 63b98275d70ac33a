// Explains why the page did not start. index.html has a message for each cause, and this script shows the right one.
// It is a classic script in old syntax, so that it also runs in browsers that cannot run the page.
;(() => {
  const root = document.documentElement
  const messages = document.querySelectorAll('#start [data-why]')
  const selectMessage = (cause) => {
    for (const message of messages) message.hidden = message.dataset.why !== cause
  }
  const stop = (cause) => {
    selectMessage(cause)
    root.dataset.stopped = cause
  }
  // Array.prototype.with, from 2023, is the newest feature that the page needs.
  const isOld = !('noModule' in document.createElement('script')) || !('with' in Array.prototype)
  // The single-file build has this script inline. It downloads nothing, so a sandbox cannot be why it fails.
  const isSingleFile = document.currentScript.src === ''
  // Browsers refuse to load modules from file: URLs, and in a sandboxed frame, whose origin is "null".
  // Anywhere else, the download of a part must have failed.
  const whyNotLoaded = () => {
    if (location.protocol === 'file:') return 'file'
    return self.origin === 'null' ? 'frame' : 'part'
  }
  // A browser runs this script only after the style sheet has loaded or failed. If it failed, #start still has its
  // default display. The development server has no link to a style sheet, so the check does not apply there.
  const lacksStyles =
    document.querySelector('link[rel=stylesheet]') !== null &&
    getComputedStyle(document.querySelector('#start')).display === 'block'

  const storedLanguage = () => {
    try {
      return JSON.parse(localStorage.getItem('gossip-playground')).language
    } catch (_error) {
      return null
    }
  }
  const wantedLanguages = [new URLSearchParams(location.search).get('locale'), storedLanguage()]
    .concat(navigator.languages, 'en')
    .map((tag) => String(tag).slice(0, 2))
  const selectLanguage = () => {
    const texts = Array.from(document.querySelectorAll('#start [lang]'))
    const language = wantedLanguages.find((wanted) => texts.some(({ lang }) => lang.slice(0, 2) === wanted))
    for (const text of texts) text.hidden = text.lang.slice(0, 2) !== language
  }
  // The page would ask for its language only once the entry has arrived. A wrong guess merely costs a download.
  const preloadLanguage = () => {
    const list = wantedLanguages
      .map((language) => document.getElementsByName(`scripts-${language}`)[0])
      .find(Boolean)
    for (const href of list ? list.content.split(' ') : [])
      document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href }))
  }

  selectLanguage()
  document.querySelector('#start button').addEventListener('click', () => location.reload())
  if (isOld) stop('old')
  else if (!('Worker' in self)) stop('workers')
  else if (lacksStyles) stop(whyNotLoaded())
  else {
    preloadLanguage()
    // The style sheet reveals this message if the start takes too long.
    selectMessage('part')
    addEventListener(
      'error',
      ({ target, error }) => {
        if (target.localName === 'script') stop(whyNotLoaded())
        else if (error instanceof SyntaxError) stop('old')
      },
      true,
    )
    addEventListener('unhandledrejection', ({ reason }) => {
      if (!isSingleFile && self.origin === 'null') stop(whyNotLoaded())
      else stop(/worker|SecurityError/i.test(String(reason)) ? 'workers' : 'part')
    })
  }

  // The browser would navigate to a dropped file. Keep the last drop until the page can open it.
  const isFile = ({ dataTransfer }) => dataTransfer.types.includes('Files')
  addEventListener('dragover', (event) => isFile(event) && event.preventDefault())
  addEventListener('drop', (event) => {
    if (!isFile(event)) return
    event.preventDefault()
    self.droppedEarly = Array.from(event.dataTransfer.files)
  })
})()
