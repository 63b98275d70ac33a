/** Masks the credentials that a name or a shape gives away. redact.ts would keep one that is a common word or a number. */

export const MASK = '***'

/** The end of a name whose value is secret. `token` is singular, because Cassandra's and Loki's `tokens` are ring positions. */
const SECRET_NAME = [
  'pass(?:word|wd|phrase|code)s?|(?<![a-z])pass(?!: \\d+\\b)|(?:require|store|key|db|admin|root|user)pass|passkey|pwd(?!=/)|(?<![a-z])(?:root|bind)?pw',
  '(?:password|secret|token)(?:\\d+|_(?!file|path|dir|name|ttl|type|count|length|url|expir|accessor|range|metadata)\\w{1,32})',
  'secrets?(?:[_-]?(?:id|string|value))?|credentials?|creds',
  'token|jwt|(?<![a-z])auth(?!:)|(?:master|basic)auth|(?<![a-z])psk|initial_management|signature|session[_-]?id',
  'encrypt|(?:api|access|account|app|auth|client|encrypt(?:ion)?|gossip|hmac|licen[cs]e|master|private|routing|secret|service|shared|signing|ssh|tls|unseal)[_. -]?keys?(?:[_-]?(?:id|data|base))?',
].join('|')

const CHINESE_NAME = /密码|密碼|口令|密钥|秘钥|密鑰|金鑰|私钥|令牌|凭证|凭据/.source
const CHINESE_ASSIGN = /[=:：是为]+/.source

/** A quote, which is escaped once for each JSON or logfmt string that the line is nested in. */
const QUOTE = String.raw`\\{0,7}["']`
/** The text inside the quotes that `open` matched, or the rest of the line if they are never closed. */
const QUOTED = String.raw`(?<open>${QUOTE})(?:(?!\k<open>)(?:\\.|.))*`
/** Punctuation belongs to an unquoted value, unless the value ends there or another pair begins. */
const BARE = String.raw`(?:(?![,;&][\w.-]+=|[,;)\]}]+(?:\s|$|\\*")|\\*"(?:[\s,}\]]|$))\S)+`
const VALUE = String.raw`(?:${QUOTED}|\[[^\]]*\]|${BARE})`
const ASSIGN = String.raw`(?:${QUOTE})?\s*(?:=>|:=|[=:])\s*`
/** What follows a name in prose, as in "invalid token: not found", or stands for no value. */
const NO_SECRET = String.raw`(?!(?:true|false|null|none|nil|yes|no|not|failed|error|invalid|missing|expired|permission|unable|cannot|<\w+>)(?:[\s,;}]|$)|${QUOTE}${QUOTE}(?![^\s,;}])|\{[\s"\\]|\d{4}[-/]\d\d[-/]|\s)`
const RANDOM = String.raw`(?=[^\s\d]{0,64}\d)(?=[^\sa-z]{0,64}[a-z])`

/** In each pattern, `before` is kept and the rest of the match is masked. */
const PATTERNS = [
  // A private key on one line, with escaped line breaks.
  String.raw`(?<before>-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----)[^"]+?(?=-----END|\\*"|$)`,
  // A password may itself contain an @ or a slash. Akka's addresses have a user but no password.
  String.raw`(?<before>:(?:\\?/){2}[^\s:/@"]{0,128}:)(?!\d{1,5}(?:[/,;)\]]|$))[^\s"]{1,256}(?=@[\w\[])`,
  // The user may be an email address, which is not followed by a port.
  String.raw`(?<before>://[\w.+-]{1,64}@[\w.-]{1,128}:)(?!\d{1,5}\b(?!@))[^\s"]{1,256}(?=@[\w\[])`,
  // The same without a scheme, as Go's MySQL driver and Oracle's write it.
  String.raw`(?<before>\w:)[^\s:"]{1,256}(?=@(?:tcp|unix)\()`,
  String.raw`(?<before>:(?:thin|oci):\w{1,64}/)[^\s"]{1,256}(?=@)`,
  String.raw`(?<before>https?://)\w{20,256}(?=@)`,
  String.raw`(?<before>hooks\.slack\.com/services/|discord(?:app)?\.com/api/webhooks/|api\.telegram\.org/bot|[?&](?:key|sig)=)[\w/:%+=-]+`,
  `(?<before>(?:authorization|cookie)${ASSIGN}(?=${QUOTE}))${QUOTED}`,
  String.raw`(?<before>authorization${ASSIGN}\[?(?:(?:basic|bearer|token|apikey|negotiate|ntlm) )?)${NO_SECRET}(?!${QUOTE}|\[)(?:(?:digest|aws4\S+) .*|${BARE})`,
  String.raw`(?<before>cookie${ASSIGN})[\w.-]+=[^\s"';]*(?:; ?[\w.-]+=[^\s"';]*)*`,
  // Without a sign between them, only a letter with a digit tells a value from the next word.
  String.raw`(?<before>(?<![a-z])(?:passw(?:or)?d|passphrase|token|(?:api|access|secret)[_ -]?key|client_secret|bindpw)\s(?:is )?)${RANDOM}[\w+/=!@#$%^*-]{6,}`,
  // In prose, as in "the password for root is admin", the rest of the clause.
  String.raw`(?<before>(?<![a-z])(?:passw(?:or)?d|passphrase|secret|token)(?: (?:[^\s,;]{0,63}[^\s,;.])){0,4}? (?:is|was|(?<!due )to):? )${NO_SECRET}(?:${QUOTED}|${BARE}(?: ${BARE})*)`,
  // Consul's block of ACL tokens, whose keys are only roles.
  String.raw`(?<before>\btokens(?:${QUOTE})?\s*[=:]?\s*\{)(?=\s*(?:${QUOTE})?[a-z])[^}]+`,
  // A plain `key` is usually a cache's or a KV store's.
  String.raw`(?<before>(?<![\w-])key${ASSIGN}(?=(?:${QUOTE})?${RANDOM}[a-z\d+/]{20}))(?![\w-]+/[a-z]+/)${VALUE}`,
  // The same inside a URL's query.
  String.raw`(?<before>%3A%2F%2F[\w.-]{0,128}%3A)[^\s&"]{1,256}(?=%40)`,
  String.raw`(?<before>(?:${SECRET_NAME})%3D)(?:(?!%26)[^\s&"])+`,
  // In YAML, an unquoted value may have spaces.
  `(?<before>^[\\w.-]*?(?:${SECRET_NAME}): +)${NO_SECRET}[^"'].*`,
  `(?<before>(?:${SECRET_NAME})${ASSIGN})${NO_SECRET}${VALUE}`,
  String.raw`(?<before>(?<![\w-])--?[\w.-]{0,64}?(?:${SECRET_NAME})(?: +|${QUOTE}, ?(?=${QUOTE})))(?!(?:${QUOTE})?-)${VALUE}`,
  // A Chinese name needs no space or sign before its value.
  String.raw`(?<before>(?:${CHINESE_NAME})(?:(?:${QUOTE})?\s*${CHINESE_ASSIGN}\s*|\s*(?=[!-~])(?![,;)"'])))(?:${QUOTED}|[^\s，。；"]+)`,
  // The rules of Redis's ACL that add or remove a password.
  String.raw`(?<before>[\s"'][<>](?<=(?:\bsetuser\b|\buser \S{1,64} o(?:n|ff)\b).{0,300}))[^\s"]+`,
  // Redis's settings, SQL and CQL, and XML.
  String.raw`(?<before>\b(?:requirepass|masterauth) +|\b(?:password|secret|token|identified by) +(?=${QUOTE}))${VALUE}`,
  String.raw`(?<before><[\w.-]{0,64}?(?:${SECRET_NAME})>)[^<]+(?=</)`,
  String.raw`(?<before>\bcurl\b.{0,300}? (?:-u ?|--user[ =])["']?[^\s:]{1,128}:)[^\s"']+`,
  String.raw`(?<before>\b(?:redis|valkey)-cli\b.{0,300}? -a +|\b(?:cqlsh|sshpass|docker login)\b.{0,300}? -p +|\bnodetool\b.{0,300}? -pw +)${VALUE}`,
]
const CASE_SENSITIVE_PATTERNS = [
  // The digit or the capital tells a token from a word, as in "bearer token" or "Basic authentication".
  String.raw`(?<before>\b(?:[Bb]earer|Basic) )(?=[\w.~+/-]+[\dA-Z=_-])[\w.~+/=-]{7,}`,
  // An environment variable. In lower case, a key is usually a cache's or a KV store's.
  `(?<before>_KEY${ASSIGN})${NO_SECRET}${VALUE}`,
  `(?<before>"(?:AUTH|auth)"(?: "[^"]*"(?= "))? )${QUOTED}`, // Redis's MONITOR
  // Redis's AUTH, also inside HELLO and MIGRATE, with or without a user. Its error messages are about no password.
  String.raw`(?<before>(?:\bAUTH2?|\b(?:hello|HELLO) \d auth) +)(?!(?:failed|command|error|called|required|<password>)(?!\w))[^\s"]+(?: [^\s"]+)?`,
  String.raw`(?<before>\b(?:mysql|mariadb)\w*\b.{0,300}? -p)${VALUE}`,
]
const RULES = [
  ...PATTERNS.map((source) => new RegExp(source, 'gi')),
  ...CASE_SENSITIVE_PATTERNS.map((source) => new RegExp(source, 'g')),
]

/** Secrets that are known by their shape, wherever they stand. */
const TOKENS = new RegExp(
  `(?<![\\w+/-])(?:${[
    String.raw`eyJ[\w-]{8,}\.[\w-]{2,}\.[\w-]*`, // JWT
    '(?:AKIA|ASIA)[A-Z\\d]{16}', // AWS
    String.raw`(?:gh[pousr]|github_pat|glsa|glc|npm|[sr]k_(?:live|test))_\w{16,}`, // GitHub, Grafana, npm, Stripe
    String.raw`(?:glpat-|xox[abeprs]-|xapp-|AIza|ya29\.|hv[sbr]\.|SG\.)[\w.-]{16,}`, // GitLab, Slack, Google, Vault, SendGrid
    String.raw`sk-(?=[\w-]*[A-Z])[\w-]{20,}|s\.[A-Za-z\d]{24}(?![\w.])`, // OpenAI and similar, older Vault
    String.raw`(?:[A-Za-z\d+/]{22}==|[A-Za-z\d+/]{43}=)(?![\w=+/])`, // A gossip key of 16 or 32 bytes
  ].join('|')})`,
  'g',
)

/** A fast test that most membership lines fail. Every match of `RULES` contains one of these. */
const HINT =
  /pass|pw|psk|initial_man|%40|secret|cred|token|jwt|auth|sig|session|encrypt|key|cookie|bearer|basic|identified|:(?!\/\/)\S{1,256}@|http|hooks|telegram|curl|-cli|cqlsh|login|nodetool|mysql|mariadb|setuser|user \S+ o[nf]|[密秘私金口令凭]/i

export function maskCredentials(line: string): string {
  const text = line.replace(TOKENS, MASK)
  return HINT.test(text) ? RULES.reduce((masked, rule) => masked.replace(rule, mask), text) : text
}

function mask(...match: unknown[]): string {
  const { before = '', open } = match.at(-1) as Record<string, string | undefined>
  // A JSON record must still parse, since its time and its host are read after it is stored.
  const [, quote = ''] = /(\\*")\s*:\s*$/.exec(before) ?? []
  return before + (open === undefined ? quote + MASK + quote : open + MASK)
}

const KEY_START = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----(?!.*-----END)/
const KEY_HEADER = /^\s*$|(?:Proc-Type|DEK-Info|Version|Comment): /
/** Base64 at the end of a line, or at the end of the message in Docker's JSON. */
const KEY_BODY = /(?<=^|[\s"])(?:[A-Za-z\d+/]{4})*[A-Za-z\d+/=]{4}(?=\s*$|\\n")/

/** Returns a function that takes a file's lines in turn, and masks those inside a private key. */
export function createKeyMasker(isAboutMembers: (line: string) => boolean): (line: string) => string {
  let isInKey = false
  return (line) => {
    if (!isInKey) {
      isInKey = line.includes('PRIVATE KEY') && KEY_START.test(line)
      return line
    }
    if (KEY_HEADER.test(line) || isAboutMembers(line)) return line
    isInKey = KEY_BODY.test(line)
    return line.replace(KEY_BODY, MASK)
  }
}
