/** A protocol that keeps and sends a Map, shuffles with a random comparator, and prints. */
const text = `const memberList = new Map()
const heardFrom = new Set()
const isFresh = (time) => Date.now() - time <= 2000

function onRound() {
  memberList.set(self, Date.now())
  memberList.forEach((time, id) => {
    if (isFresh(time)) return
    console.log(id, 'expired')
    memberList.delete(id)
  })
  const peers = [...new Set([...seeds, ...heardFrom])].sort(() => Math.random() - 0.5)
  for (const peer of peers.slice(0, 3)) send(peer, 'push-list', memberList)
}

function onMessage(from, kind, list) {
  heardFrom.add(from)
  for (const [id, time] of list) {
    if (isFresh(time)) memberList.set(id, Math.max(time, memberList.get(id) ?? 0))
  }
}
`

export const MAP_SCENARIO = {
  protocol: 'own',
  nodes: 5,
  code: { text, declares: { messages: ['push-list'] } },
  actions: [{ at: 45, kind: 'kill', node: 3 }],
}
