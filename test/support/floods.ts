/** Scripts that send very many messages. */
import { ALWAYS_RELAY } from '../../src/sim/script/listings/always-relay.ts'

const ballast = [...'abcdefghijklmno'].map((letter) => letter.repeat(1000))

/** The original's endless rule, with bodies so large that few messages reach the limit. */
export const QUICK_STORM = `const BALLAST = ${JSON.stringify(ballast)}
${ALWAYS_RELAY.replace("liveMembers(exchange === 'pull'))", '[liveMembers(false), BALLAST], 8)')
  .replace("'reply', liveMembers(false)", "'reply', [liveMembers(false)]")
  .replace(') Receive(list)', ') Receive(list[0])')}`

const own = (nodes, handlers) => ({
  protocol: 'own',
  nodes,
  code: {
    text: `let memberList = perMember(ABSENT)\nlet beliefs = perMember(UNKNOWN)${handlers}`,
    declares: { stamp: 'heartbeat', messages: ['hello'] },
  },
})

const ONCE = `
function learn(member) {
  if (beliefs[member] === LIVE) return
  memberList[member] = 1
  beliefs[member] = LIVE
  for (const to of range(nodes)) if (to !== self) send(to, 'hello', member)
}
function onRound() { learn(self) }
function onMessage(from, kind, member) { learn(member) }`

const WITH_LISTS = ONCE.replace("'hello', member)", "'hello', [member, memberList], 8)").replace(
  'member) { learn(member) }',
  'body) { learn(body[0]) }',
)

const hops = (count) => `
let started = false
function pass(hops) { for (const to of range(nodes)) if (to !== self) send(to, 'hello', hops) }
function onRound() { if (!started) pass(${count}); started = true }
function onMessage(from, kind, hops) { if (hops > 1) pass(hops - 1) }`

/** One node of five answers one message with many. */
export const fanOut = (count: number) =>
  own(
    5,
    `
function onRound() { if (self === 1 && round() === 1) send(0, 'hello', 0) }
function onMessage() { if (self === 0) for (const i of range(${count})) send(1, 'hello', i) }`,
  )

/** Every message is answered with one. They multiply only because the network duplicates them. */
export const DUPLICATED_ECHO = {
  ...own(
    2,
    `
function onRound() { send(1 - self, 'hello', 0) }
function onMessage(from) { send(from, 'hello', 0) }`,
  ),
  actions: [{ at: 0, kind: 'duplicates', percent: 100, forTicks: 0 }],
}

const HUB = `
function onRound() { if (self !== 0 && round() === 1) send(0, 'hello', self) }
function onMessage(from, kind, member) { if (self === 0) for (const to of range(nodes - 1)) send(to + 1, 'hello', member) }`

/** The digests are those of release 1.2.0 after 10 rounds. */
export const FLOODS = [
  { name: 'a flood of 32 nodes', scenario: own(32, ONCE), digest: 'd306ebf50b7302e1' },
  { name: 'a flood of 7 hops among 5 nodes', scenario: own(5, hops(7)), digest: 'c231d42335e6a5a0' },
  { name: 'a flood of 4 hops among 12 nodes', scenario: own(12, hops(4)), digest: 'f59d0890993d5601' },
  { name: 'a hub that relays for 256 nodes', scenario: own(256, HUB), digest: 'f645d3f92d597ff7' },
  { name: 'a flood of 64 member lists', scenario: own(64, WITH_LISTS), digest: 'c0d1dad7d46fe49b' },
]
