/** Listing of anti-entropy (Demers et al. 1987). A message is the three values, then the three versions. */
export const ANTI_ENTROPY = `const KEYS = 3
const TOMBSTONE = -1 // The value of a deleted key.
const WANTED = -2 // In a reply, asks for the key's value.
const NONE = [ABSENT, ABSENT, ABSENT]
let values = copy(NONE)
let versions = copy(NONE) // When each key was written.

function start() {
  if (self === 0 && tick() === 0) onWrite(0, 1)
}

function onWrite(key, value) { // The node's id breaks ties.
  const time = max(now(), floor(versions[key]) + 1)
  versions[key] = time + self / nodes
  values[key] = value === null ? TOMBSTONE : value
}

function onRound() { // Drop old tombstones, then call a partner.
  for (const key of having(values, TOMBSTONE)) {
    if (versions[key] < now() - tombstoneMs) {
      values[key] = ABSENT
      versions[key] = ABSENT
    }
  }
  for (const id of pick(neighbours(), 1, 'partner')) {
    if (exchange === 'pull') post(id, 'request', NONE, NONE)
    else if (exchange === 'digest') post(id, 'digest', NONE, versions)
    else post(id, 'entries', values, versions)
  }
}

function onMessage(from, kind, body) {
  if (kind === 'digest') {
    replyToDigest(from, body)
    return
  }
  merge(body)
  const isPushPull = kind === 'entries' && exchange === 'push-pull'
  if (kind === 'request' || isPushPull) {
    post(from, 'reply', values, versions)
  } else if (kind === 'reply') {
    sendWanted(from, body)
  }
}

function merge(body) { // For each key, the later write wins.
  for (const key of range(KEYS)) {
    const theirVersion = body[KEYS + key]
    if (theirVersion > versions[key]) {
      values[key] = body[key]
      versions[key] = theirVersion
    }
  }
}

function replyToDigest(id, body) { // Only the keys that differ.
  const someValues = copy(NONE)
  const someVersions = copy(NONE)
  for (const key of range(KEYS)) {
    const theirVersion = body[KEYS + key]
    if (theirVersion > versions[key]) {
      someValues[key] = WANTED
    } else if (theirVersion < versions[key]) {
      someValues[key] = values[key]
      someVersions[key] = versions[key]
    }
  }
  if (!isEmpty(someValues)) post(id, 'reply', someValues, someVersions)
}

function sendWanted(id, body) { // The last step after a digest.
  const someValues = copy(NONE)
  const someVersions = copy(NONE)
  for (const key of range(KEYS)) {
    if (body[key] !== WANTED) continue
    someValues[key] = values[key]
    someVersions[key] = versions[key]
  }
  if (isEmpty(someValues)) return
  post(id, 'entries', someValues, someVersions)
}

function isEmpty(list) {
  return having(list, ABSENT).length === list.length
}

function post(id, kind, someValues, someVersions) {
  const body = someValues.concat(someVersions)
  const numbers = body.length - having(body, ABSENT).length
  send(id, kind, body, 8 + 8 * numbers)
}
`
