/** Generates programs from the supported syntax, by expanding each `#symbol` of a grammar at random. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code.
import type { Rng } from '../../../src/sim/core/math/rng.ts'

const choices = (text: string) => text.trim().split(/\s*(?:¦|\n)\s*/)

/** The first three choices of each symbol end the recursion. */
const GRAMMAR: Record<string, string[]> = {
  digit: choices('0 ¦ 1 ¦ 2 ¦ 3 ¦ 7'),
  arithmetic: choices('+ ¦ - ¦ * ¦ & ¦ | ¦ ^ ¦ << ¦ >> ¦ >>>'),
  comparison: choices('< ¦ == ¦ === ¦ <= ¦ > ¦ >= ¦ != ¦ !=='),
  logical: choices('&& ¦ || ¦ ??'),
  key: choices("'a' ¦ #digit ¦ '1' ¦ #string"),
  number:
    choices(`#digit ¦ n ¦ x ¦ 2.5 ¦ (#number #arithmetic #number) ¦ (#number % 3) ¦ (#number / 4) ¦ (- #number)
    (~#primitive) ¦ ((#digit - 2) ** #digit) ¦ (n++) ¦ (--n) ¦ (n #arithmetic= #number) ¦ ('3' * #boolean)
    Math.floor(#number) ¦ Math.round(#number) ¦ Math.max(0, ...#list) ¦ Math.abs(#number) ¦ parseInt(#number + 'px')
    #list.length ¦ #map.size ¦ #string.length ¦ #list.indexOf(#number) ¦ #list.findIndex(#predicate) ¦ list.push(#number)
    list.unshift(#number, 1) ¦ #list.reduce((n, x) => n + #number, 0) ¦ (#object[#key] ?? #number) ¦ #function(#number)
    (#any ? #number : #number) ¦ (#any, #number) ¦ (object[#key] ??= #number) ¦ #list[0] ¦ twice(#function, #number)
    #box.value ¦ #box.add(#number) ¦ (#box.value #arithmetic= #number) ¦ (#box.value++) ¦ Box.count ¦ Crate.count ¦ #box.later(#number)
    #box.add.call(box, #number) ¦ counter.next() ¦ Box.same(#box, #box)
    ({ f(x = #digit, ...list) { return #number } }).f(...#list) ¦ (function f(x) { return x ? x * f(x - 1) : 1 })(#digit)`),
  boolean:
    choices(`true ¦ false ¦ (x > 1) ¦ (#primitive #comparison #primitive) ¦ (!#any) ¦ (#any == null) ¦ (#key in #object)
    #list.includes(#any) ¦ #list.some(#predicate) ¦ #list.every(#predicate) ¦ #map.has(#key) ¦ set.delete(#number)
    (#any instanceof Point) ¦ (#box instanceof Crate) ¦ (#box instanceof Box) ¦ (#any instanceof Array) ¦ Object.prototype.hasOwnProperty.call(#object, #key)
    (delete object[#key]) ¦ map.delete(#key) ¦ Array.isArray(#any) ¦ #object.hasOwnProperty(#key) ¦ #string.startsWith(#string)`),
  string: [
    ...choices(`'' ¦ 'b' ¦ '2' ¦ (typeof #any) ¦ (typeof #function) ¦ (#string + #any) ¦ String(#any) ¦ #list.join(#string)
      #string.slice(#number) ¦ #string.toUpperCase() ¦ #string.padStart(3, '0') ¦ (#number).toFixed(1) ¦ JSON.stringify([#any])`),
    '`${#any}:${#any}`',
  ],
  primitive:
    choices(`undefined ¦ null ¦ #number ¦ #number ¦ #string ¦ #boolean ¦ #object.a ¦ #map.get(#key) ¦ #list.at(#number)
    #list.find(#predicate) ¦ #list.pop() ¦ #list.shift() ¦ #object.b?.toFixed(1).length ¦ object.f?.(#number)`),
  list: choices(`list ¦ [10, 9, x] ¦ [n] ¦ [#number, ...#list] ¦ #list.map(#function) ¦ #list.filter(#predicate)
    #list.slice(#number) ¦ #list.splice(#number, #number, #number) ¦ #list.concat(#list, #number) ¦ #list.sort()
    #list.sort((a, b) => b % 3 - a % 3) ¦ #list.reverse() ¦ #list.flatMap((x) => #list) ¦ [[#list], 1].flat(2) ¦ [...#set]
    [...#map.values()] ¦ Object.values(#object) ¦ Array.from({ length: #digit }, (_, x) => #number)
    new Array(#digit).fill(#number) ¦ '1,2'.split(',').map(Number) ¦ #list.filter(Boolean)`),
  object:
    choices(`object ¦ ({ n, x }) ¦ ({}) ¦ ({ b: #number, ...#object, [#key]: #number }) ¦ Object.fromEntries(#map)
    new Point(#number) ¦ Object.assign(#object, #object) ¦ structuredClone(#object)`),
  map: choices(
    'map ¦ map ¦ new Map() ¦ #map.set(#key, #number) ¦ new Map(#map) ¦ new Map(Object.entries(#object))',
  ),
  box: choices(
    'box ¦ box ¦ Box.first ¦ new Box(#number) ¦ (box = new Box(#number)) ¦ (box = new Crate(#number))',
  ),
  set: choices('set ¦ set ¦ new Set() ¦ #set.add(#number) ¦ new Set(#list)'),
  function: choices(
    '((x) => #number) ¦ Math.sign ¦ (() => x) ¦ (function (x) { #statement; return #number }) ¦ #box.add.bind(box)',
  ),
  predicate: choices('((x) => #boolean) ¦ ((x, n) => #any) ¦ Boolean'),
  any: choices(`#primitive ¦ #number ¦ #string ¦ #boolean ¦ #list ¦ #object ¦ #map ¦ #set ¦ (#any #logical #any)
    Object.keys(#object) ¦ (() => { #statement })()`),
  body: choices(
    '#statement; out.push(x) ¦ if (#boolean) break; #statement ¦ if (#boolean) continue; #statement',
  ),
  statement:
    choices(`out.push(#any) ¦ later.push(() => x++) ¦ x += #digit ¦ out.push(#any, #any) ¦ object[#key] = #number
    list[list.length] = #number ¦ list = #list ¦ [n, object.a = 4] = [#number] ¦ n #logical= #number
    if (#any) { #statement } else { #statement } ¦ { let x = #digit, y; #statement; out.push(x, y) }
    for (let x = 0; x < 3; x++) { later.push(() => x); #body } ¦ for (var v = 0; v < 2; v++) later.push(() => v)
    { const all = [...#list]; for (let x of all) { #body } } ¦ for (const key in { ...#object }) { out.push(key); #body }
    for (let [key, x] of new Map(map)) { out.push(key); #body } ¦ new Set(#set).forEach((x) => { #statement })
    for (const key of map.keys()) out.push(key, map.delete(#digit)) ¦ for (const key in object) out.push(key, delete object.a)
    (() => { outer: for (const a of [1, 2]) for (let x = 0; x < 2; x++) { if (#boolean) continue outer; if (#boolean) break outer; #body } })()
    { class Local { y = x; get z() { #statement; return this.y } } out.push(new Local().z) }
    { let i = 0; while (i++ < 2) { #body } } ¦ { let i = 0; do { #body } while (++i < #digit) }
    switch (#number) { case 0: #statement; case 1: #statement; break; default: #statement; case #number: #statement }
    { const { a = #number, 1: b, ...rest } = #object; out.push(a, b, rest) }
    { const [a, , [b] = [5], ...rest] = [#any, 1, undefined, ...#list]; out.push(a, b, rest) }
    { const y = #number; out.push(f()); function f() { #statement; return y } }`),
}

function expand(text: string, depth: number, rng: Rng): string {
  return text.replace(/#([a-z]+)/g, (_, symbol) => {
    const all = GRAMMAR[symbol] ?? []
    return expand(all[rng.below(depth > 0 ? all.length : 3)] ?? '', depth - 1, rng)
  })
}

/** Returns a program that leaves all that it has computed in the variable `result`, at its start and in each round. */
export function generateProgram(rng: Rng): string {
  return `let n = 1, list = [3, 1, 2]
const out = [], later = [], object = { a: 1, 2: 5 }, map = new Map([[0, 4], [1, 2]]), set = new Set([1])
const twice = (f, x) => f(f(x))
class Point { constructor(a) { this.a = a } toString() { return 'at ' + this.a } }
class Box {
  static count = 0
  static first = new Box(5)
  #Value
  later = (x) => this.add(x) + 1
  constructor(value) { this.#Value = value; Box.count++ }
  get value() { return this.#Value }
  set value(value) { this.#Value = value % 100 }
  add(x) { return (this.value += x) }
  static same(a, b) { return a === b ? 1 : 0 }
}
class Crate extends Box {
  extra = this.value + 1
  constructor(value) { super(value + 1) }
  add(x) { return super.add(x) + this.extra++ }
}
let box = new Box(1)
const counter = { count: 0, next() { return ++this.count } }
function main(x) {
  ${expand('#statement;\n'.repeat(5), 4, rng)}
  return [...later].map((f) => f())
}
const run = () => [main(2), out, n, list, Object.entries(object), [...map], [...set], box.value]
let result = run()
function onRound() { result = run() }`
}
