import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'

/** Model-written. Its `seed-nodes` are joined from strings and variables. */
const PROGRAM = readFileSync(join(import.meta.dirname, 'akka-in-fsharp.txt'), 'utf8')
const HOCON = PROGRAM.slice(PROGRAM.indexOf('akka {'), PROGRAM.lastIndexOf('"""'))

const withLine = (text, line) => text.replace(/seed-nodes.*/, () => line)

function expectSettingsIn(text) {
  const lineOf = (key) => text.slice(0, text.indexOf(key)).split('\n').length
  const { systems, errors, warnings, wrapper } = readConfig(text)
  expect([...errors, ...warnings]).toEqual([])
  expect([systems.length, wrapper, systems[0].forms.threshold.within]).toEqual([1, '', undefined])
  expect(systems[0].found.map(({ setting, value, line }) => [setting.key, value, line])).toEqual([
    ['threshold', 10, lineOf('threshold')],
    ['acceptable-heartbeat-pause', 20_000, lineOf('acceptable')],
  ])
}

test('the settings after a line of joined strings are read, as they are without that line', () => {
  expectSettingsIn(withLine(PROGRAM, ''))
  expectSettingsIn(PROGRAM)
})

test.each([
  'seed-nodes = ["""" + address + """"]',
  'seed-nodes = [""" + String.Join(",", seeds) + """]',
  'seed-nodes = ["akka.tcp://Shop@""" + hosts.[0] + """:""" + (string port) + """"]',
  'seed-nodes = ["akka.tcp://Shop@""" +\n  host + """"]',
  'tcp { hostname = """" + host + """" }',
])('a program may join %j', (line) => {
  expectSettingsIn(withLine(PROGRAM, line))
  expectSettingsIn(withLine(HOCON, line))
})

test('an excerpt may begin inside the string', () => {
  expectSettingsIn(HOCON)
})

test('a setting whose own value is joined in counts as a template’s', () => {
  const problemsWith = (value) => {
    const { errors, warnings } = readConfig(PROGRAM.replace('10.0', value))
    return [...errors, ...warnings].map(({ code, line }) => [code, line])
  }
  expect(problemsWith('""" + threshold + """')).toEqual(problemsWith('{{ threshold }}'))
  expect(problemsWith('""" + threshold + """')).toHaveLength(1)
})

test.each([
  'seed-nodes = ["akka://Shop@a:1]',
  'seed-nodes = [akka://Shop@a:1"]',
  'seed-nodes = ["akka://Shop@a:1, "akka://Shop@b:1"]',
  'seed-nodes = ["akka://Shop@[::1]:1] # the first',
  'seed-nodes = ["a",\n  "b]',
  'tcp { hostname = "a }',
  'tcp" {\n  port = 1\n}',
  'title = "a {b',
  'title = "a } b',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is HOCON's substitution.
  'name = "${base}',
])('the broken quotation in %j spoils only its own line', (line) => {
  expectSettingsIn(withLine(HOCON, line))
  expectSettingsIn(withLine(PROGRAM, line))
})

test('an unclosed multi-line string spoils only its own line', () => {
  expectSettingsIn(withLine(HOCON, 'title = """a"'))
})

test('C# doubles the quotes in a verbatim string', () => {
  const hocon = withLine(HOCON, 'seed-nodes = [""akka.tcp://Shop@a:1""]')
  expectSettingsIn(`var config = ConfigurationFactory.ParseString(@"\n${hocon}");`)
})

test.each(['akka {\n  cluster {', 'akka.cluster {'])('C# may begin its string with %j', (opening) => {
  const hocon = `${opening}${HOCON.slice(HOCON.indexOf('\n    failure-detector'))}`
  expectSettingsIn(`var config = ConfigurationFactory.ParseString(@"${hocon}");`)
})

test.each(['path = akka://*/user', 'roles:// a { b\n["x"]'])('%j still has a comment', (line) => {
  expectSettingsIn(withLine(HOCON, line))
})

test.each([
  '"""akka.actor.provider = cluster""" +\n  "akka.cluster.failure-detector.threshold = 12\\n" +\n  """akka.loglevel = INFO"""',
  '"""\nakka.actor.provider = cluster\n""" + common + """akka.cluster.failure-detector.threshold = 12\n"""',
])('whole settings may be joined: %j', (strings) => {
  const { systems, wrapper } = readConfig(`let config = ${strings}`)
  expect([systems[0].found.map(({ value }) => value), wrapper]).toEqual([[12], ''])
})

const PLAIN = withLine(HOCON, 'seed-nodes = ["akka://Shop@a:1"]')
const VERBATIM = PLAIN.replaceAll('"', '""')
const lineByLine = (joint) =>
  PLAIN.trim()
    .replaceAll('"', '\\"')
    .replaceAll('\n', () => joint)
const inClass = (body) =>
  `namespace Shop {\nclass Program {\n  static void Main(string[] args) {\n${body}\n}}}`

const PROGRAMS = {
  'F#, with the call on its own line': `let config =\n  Configuration.parse ("""\n${PLAIN}""")`,
  'F#, line by line': `let hocon =\n  "${lineByLine('\\n" +\n  "')}"`,
  'C#, in a class': inClass(`var config = ConfigurationFactory.ParseString(@"${VERBATIM}");`),
  'C#, interpolated': inClass(`var hocon = $@"${VERBATIM.replace(/[{}]/g, '$&$&').replace('a:1', '{a}')}";`),
  'C#, with Environment.NewLine': inClass(`string hocon = "${lineByLine('" + Environment.NewLine +\n"')}";`),
  'C#, among other strings': inClass(
    `Log("{ starting", '"'); // "akka {\nbuilder.AddHocon(@"${VERBATIM}");\nLog("stopped {0}", "a://b");`,
  ),
  'C#, with a string in a joined expression': inClass(
    `var hocon = @"${VERBATIM.replace('a:1', '" + Settings["host"] + @"')}";`,
  ),
  'C#, with a string in an interpolated expression': inClass(
    `var hocon = $@"${VERBATIM.replace(/[{}]/g, '$&$&').replace('a:1', '{Settings["host"]}')}";`,
  ),
  'C#, with +=': inClass(`var hocon = @"${VERBATIM.replace('threshold', '";\nhocon += @"threshold')}";`),
  'C#, after a fragment': inClass(
    `var seeds = nodes.Aggregate("akka.cluster.seed-nodes = [", Append);\nvar hocon = @"${VERBATIM}";`,
  ),
  'C#, which reads a setting back': inClass(
    `var hocon = @"${VERBATIM}";\nconfig.GetDouble("akka.cluster.failure-detector.threshold");`,
  ),
  'Scala, with a margin': `object Main {\n  val hocon = """${PLAIN.replaceAll('\n', '\n  |')}""".stripMargin\n}`,
  'Java, in a text block': `class Main {\n  Config c = ConfigFactory.parseString("""\n${PLAIN}""");\n}`,
}

test.each(Object.keys(PROGRAMS))('the program around the HOCON is no part of it: %s', (name) => {
  expectSettingsIn(PROGRAMS[name])
})

test('a wrapper inside the string is kept', () => {
  expect(readConfig(inClass(`var hocon = @"billing { ${VERBATIM} }";`)).wrapper).toBe('billing')
})

test.each([
  `var hocon = @"${VERBATIM.replace('20 s', '" + pause + @"s')}";`,
  'var hocon = $"akka.cluster.failure-detector.acceptable-heartbeat-pause = {pause}s";',
  'var hocon = "akka.cluster.failure-detector.acceptable-heartbeat-pause = " + pause;',
])('a value from a variable in C# is refused as one: %#', (program) => {
  expect(readConfig(inClass(program)).errors.map(({ code }) => code)).toEqual(['placeholder'])
})

test('a setting that a program gives outside its HOCON is refused', () => {
  const { errors } = readConfig('let detector = "threshold = 12"\nlet hocon = "akka { cluster { " + detector')
  expect(errors.map(({ code, line }) => [code, line])).toEqual([['unread', 1]])
})

test('a file that is pasted beside a program is still read', () => {
  expectSettingsIn(`${PLAIN}\nval port = ConfigFactory.parseString("akka.remote.port = 0")`)
})

test('a shell script’s variable is read, although the script has let and HOCON', () => {
  const script =
    'let PORT=1\nexport AKKA_CLUSTER_FAILURE_DETECTOR_THRESHOLD=12\necho "akka.remote.port = $PORT"'
  expect(readConfig(script).systems[0].found.map(({ value }) => value)).toEqual([12])
})

test('an include in another string is refused', () => {
  const { errors } = readConfig(`val base = """\ninclude "a.conf"\n"""\nval own = """${PLAIN}"""`)
  expect(errors).toEqual([{ code: 'include', line: 2 }])
})

test('a quoted class name is no wrapper', () => {
  const hocon = 'pekko.actor.serialization-bindings {\n  "org.apache.pekko.cluster.Member" = json\n}'
  expect(readConfig(hocon).wrapper).toBe('')
})

test('a message that names a setting is no HOCON', () => {
  const message = 'println("set akka.cluster.failure-detector.threshold = " + x)'
  const { errors, systems } = readConfig(withLine(PROGRAM, '') + message)
  expect([errors, systems[0].found.map(({ value }) => value)]).toEqual([[], [10, 20_000]])
})
