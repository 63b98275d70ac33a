// Runs a lesson on a learning platform: embeds the page in a frame and reports progress through SCORM 1.2.
const STATUS = 'cmi.core.lesson_status'
const PING_EVERY_MS = 100

/**
 * Finds the SCORM API object on an ancestor of this window or of its opener. Returns null if there is none.
 * Cross-origin windows cannot be inspected.
 */
const findPlatform = (from) => {
  try {
    for (let here = from; here; here = here.parent) {
      if (here.API) return here.API
      if (here === here.parent) return findPlatform(here.opener)
    }
  } catch {}
  return null
}

const platform = findPlatform(window)
const began = Date.now()
const wanted = new URLSearchParams(location.search).get('lesson')

/** Formats a duration as SCORM's hours, minutes and seconds. */
const spoken = (ms) => {
  const parts = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60]
  return parts.map((part, at) => String(Math.floor(part)).padStart(at === 0 ? 4 : 2, '0')).join(':')
}

const hear = ({ data: { event, lesson } }) => {
  if (event !== 'lesson' || lesson !== wanted) return
  platform?.LMSSetValue(STATUS, 'completed')
  platform?.LMSCommit('')
}

platform?.LMSInitialize('')
// A completed lesson stays completed when it is reopened.
if (platform && !/completed|passed/.test(platform.LMSGetValue(STATUS)))
  platform.LMSSetValue(STATUS, 'incomplete')
addEventListener('pagehide', () => {
  platform?.LMSSetValue('cmi.core.session_time', spoken(Date.now() - began))
  platform?.LMSFinish('')
})

const frame = document.querySelector('iframe')
frame.src = `gossip-playground.html${location.search}`
// Poll until the page has loaded. It replies to every ping, but one reply is enough.
const asking = setInterval(() => frame.contentWindow.postMessage('PING', '*'), PING_EVERY_MS)
addEventListener('message', function meet({ source, data, ports: [port] }) {
  if (source !== frame.contentWindow || data !== 'PONG') return
  clearInterval(asking)
  removeEventListener('message', meet)
  port.onmessage = hear
})
