// A lesson on a learning platform: the page in a frame, and what SCORM 1.2 wants to be told of it.
const STATUS = 'cmi.core.lesson_status'
const PING_EVERY_MS = 100

/**
 * The platform's own object, which is on one of the windows around this one, or around the one that opened it; null where
 * there is none. Windows of other hosts may not be looked into.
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

/** A length of time as SCORM writes it: hours, minutes, seconds. */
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
// Who was through once stays so, also when he looks at it again.
if (platform && !/completed|passed/.test(platform.LMSGetValue(STATUS)))
  platform.LMSSetValue(STATUS, 'incomplete')
addEventListener('pagehide', () => {
  platform?.LMSSetValue('cmi.core.session_time', spoken(Date.now() - began))
  platform?.LMSFinish('')
})

const frame = document.querySelector('iframe')
frame.src = `gossip-playground.html${location.search}`
// The page answers as soon as it is there: to each question, but one answer is enough.
const asking = setInterval(() => frame.contentWindow.postMessage('PING', '*'), PING_EVERY_MS)
addEventListener('message', function meet({ source, data, ports: [port] }) {
  if (source !== frame.contentWindow || data !== 'PONG') return
  clearInterval(asking)
  removeEventListener('message', meet)
  port.onmessage = hear
})
