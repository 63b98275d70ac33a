import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { customDeclarationOf } from '../../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { PROTOCOL_LISTINGS } from '../../../src/sim/script/listings/registry.ts'
import { TEMPLATES } from '../../../src/sim/script/templates.ts'
import { findWarnings } from '../../../src/sim/script/warnings.ts'
import { submission } from '../../features/lab/grading/submissions.ts'

const OWN = customDeclarationOf({ stamp: 'timestamp', settings: [], messages: ['push', 'ack'] })
const HEAD = "let memberList = {}\nfunction onRound() { send(0, 'push', memberList) }\n"
const warningsOf = (text: string) => findWarnings(text, OWN).map(en.codeWarning)
const onMessage = (body: string) => `function onMessage(from, kind, body) { ${body} }`

test.each([
  ['function onMesage() {}', '`onMesage` is never called. Did you mean `onMessage`?'],
  ['const on_message = () => {}', 'Did you mean `onMessage`?'],
  ['function onRounds() {}', /is never called\.$/],
  ['function start() { function onMessage() {} }', 'Move it to the top level'],
  ["function start() { seeds.forEach((id) => send(id, 'push', 0)) }", 'cannot send while it starts'],
  ["send(0, 'push', 0)", 'cannot send while it starts'],
  [onMessage('if (!(from in body)) body.push(from)'), '`body.includes(…)`'],
  [onMessage('memberList.push(from)'), 'not a list of ids'],
  [onMessage('memberList = Object.keys(body).map(Number)'), 'not a list of ids'],
  [onMessage('memberList = [...seeds]'), 'not a list of ids'],
  [
    `const State = { UP: 0 }, beliefs = new Map(); ${onMessage('beliefs.set(from, body ? State.UP : DEAD)')}`,
    'built-in constants',
  ],
  [`let beliefs = {}; ${onMessage('beliefs[from] = 2')}`, 'built-in constants'],
  [onMessage('memberList[from] = { time: 1 }'), 'Keep the objects in another variable'],
  [
    `class A {} ${onMessage('const a = new A(); memberList.set(from, a)')}`,
    'Keep the objects in another variable',
  ],
  ['class Node { onMessage() {} }', 'Add a top-level `function onMessage(…)`'],
  [
    'class Node { onMessage() {} }; const node = new Node(), onMessage = node.onMessage.bind(node)',
    '`function onMessage(…) { node.onMessage(…) }`',
  ],
  [
    'const create = () => ({ start() {} }); const { start } = create()',
    '`function start() { node.start() }`',
  ],
  ['let onMessage = null; onMessage = () => {}', 'because it is a variable'],
  ['let timer = 0', 'when to call `onTimer`'],
  [onMessage('seeds.push(from)'), 'Changes to `seeds` are lost'],
  ['function onTimer() {}', 'variable `timer`'],
  [onMessage("if (kind !== 'psuh') return"), "`'psuh'` is sent. Did you mean `'push'`?"],
  [onMessage("switch (kind) { case 'push': case 'posh': }"), /`'posh'` is sent\.$/],
  [`${onMessage('read(kind)')} function read(type) { if ('ack' == type) read(type) }`, "`'ack'` is sent"],
  [onMessage('if (body[0] > memberList[0]) memberList[0] === body[0]'), 'To assign, write `=`'],
  [onMessage('memberList[from] == now()'), 'To assign, write `=`'],
  [onMessage('onRound'), 'does not store or use it'],
  [onMessage('body.count + 1'), 'does not store or use it'],
  [onMessage('body.filter((id) => id !== self)'), 'does not store or use it'],
  [onMessage("if (kind = 'push') return"), 'To compare, write `===`'],
  [onMessage('const memberList = body'), 'a second `memberList`'],
  [onMessage('const { memberList } = body'), 'a second `memberList`'],
  ['function onMessage(from, kind, memberList) {}', 'a second `memberList`'],
])('%s gets one warning, on its line', (line, sentence) => {
  const warnings = warningsOf(HEAD + line)
  expect(warnings).toEqual([expect.stringMatching(/^Warning, line 3: /)])
  expect(warnings[0]).toMatch(sentence)
})

test.each([
  'const start = Date.now()',
  onMessage('body && body.list?.push(1); delete memberList[from]; from++'),
  onMessage('const { memberList: theirs } = body; let timer = 0'),
  onMessage("if (kind !== 'ack') send(from, body.replyKind, null)"),
  onMessage("for (const { kind } of body) if (kind === 'dead') return"),
  `${onMessage('body.forEach(merge)')} function merge() {}`,
  onMessage('if (from in memberList) return'),
  onMessage('const seeds = []; seeds.push(from)'),
  onMessage('memberList = range(nodes).map(() => ABSENT); memberList.push(ABSENT)'),
  onMessage('let last; if (last === undefined) last = from'),
  `const UP = LIVE, beliefs = {}; ${onMessage('beliefs[from] = UP')}`,
  'class Node { onRound() {} start() {} a = () => send(0, 1) }; new Node(); new Node().start()',
  'let timer = 5; function onTimer() {}',
])('%s gets none', (line) => {
  expect(warningsOf(HEAD + line)).toEqual([])
})

test('the listings and the starting scripts get none', () => {
  expect(Object.values(TEMPLATES).flatMap(warningsOf)).toEqual([])
  for (const listing of PROTOCOL_LISTINGS)
    expect(findWarnings(listing.text, findProtocol(listing, LOCAL_REGISTRY))).toEqual([])
})

test.each([
  ['unset-variable', '', /line 3: Give `lastSent` a value.* it is `undefined`, not `null`/],
  ['unset-variable', 'const unused = Math.PI', /line 3: Give `lastSent` a value/],
  ['list-of-ids', '', /line 2: .*\{ 0: 1250/],
  ['own-constants', '', /line 1: .*LIVE, SUSPECT/],
])('%s %s gets its warning', (name, added, sentence) => {
  expect(warningsOf(submission(name) + added)).toEqual([expect.stringMatching(sentence)])
})

test('only a legacy script is warned of every variable without a value, because an edit changes it', () => {
  const text = `let memberList = perMember(0), beliefs = perMember(LIVE), best
    function onRound() { best = 1; memberList[self] = best }`
  expect(warningsOf(text)).toEqual([])
  expect(findWarnings(text, { ...OWN, allowsLegacy: true }).map(en.codeWarning)).toEqual([
    expect.stringContaining('after any edit as `undefined`'),
  ])
})
