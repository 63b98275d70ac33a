/** Locale-aware formatting of numbers and units, built on Intl. Times are in ms. */
export interface Format {
  number(value: number): string
  /** Compact, for chart axes: 20K, 0.0001. */
  brief(value: number): string
  /** Whole percent. A share that would round to none or all is written "<1%" or ">99%". */
  percent(share: number): string
  /** One decimal. */
  tenths(value: number): string
  /** Two decimals and no digit grouping, for seconds in a narrow column. */
  hundredths(value: number): string
  /** Seconds with two decimals, so that columns line up. */
  seconds(ms: number): string
  /** Seconds with one decimal, for sentences that change while they are read. */
  roughly(ms: number): string
  /** Like `roughly`, but not rounded, for a result that must add up with the figures beside it. */
  precisely(ms: number): string
  /** Like `roughly`, but rounded up, so that it reads zero only when the time has run out. */
  countdown(ms: number): string
  /** Seconds with up to three decimals. */
  exactSeconds(ms: number): string
  /** A parameter's value, in ms or s, whichever is shorter. Chinese has only seconds. */
  duration(ms: number): string
  /** Hours, minutes and seconds, without the parts that are zero. */
  longDuration(ms: number): string
  list(items: readonly string[]): string
  plural(count: number, one: string, other: string): string
}

/** Creates the formatters for a language tag such as "en" or "zh-CN". */
export function createFormat(tag: string): Format {
  const number = new Intl.NumberFormat(tag, { maximumFractionDigits: 3 })
  const brief = new Intl.NumberFormat(tag, { notation: 'compact', maximumSignificantDigits: 3 })
  const tenths = new Intl.NumberFormat(tag, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
  const hundredths = new Intl.NumberFormat(tag, {
    minimumFractionDigits: 2,
    maximumFractionDigits: 2,
    useGrouping: false,
  })
  const percent = new Intl.NumberFormat(tag, { style: 'percent', maximumFractionDigits: 0 })
  const seconds = unitFormat(tag, 'second', 2, 2)
  const roughly = unitFormat(tag, 'second', 1, 1)
  const precisely = unitFormat(tag, 'second', 1, 3)
  const exactly = unitFormat(tag, 'second', 0, 3)
  const milliseconds = unitFormat(tag, 'millisecond', 0, 0)
  // Intl leaves "ms" in Latin letters, which would stand beside 秒.
  const hasMilliseconds = !tag.startsWith('zh')
  const [hours, minutes] = [unitFormat(tag, 'hour', 0, 0), unitFormat(tag, 'minute', 0, 0)]
  const list = new Intl.ListFormat(tag, { type: 'conjunction' })
  const plurals = new Intl.PluralRules(tag)
  return {
    number: (value) => number.format(value),
    tenths: (value) => tenths.format(value),
    hundredths: (value) => hundredths.format(value),
    brief: (value) => brief.format(value),
    percent(share) {
      if (isNearly(0, share)) return `<${percent.format(0.01)}`
      return isNearly(1, share) ? `>${percent.format(0.99)}` : percent.format(share)
    },
    seconds: (ms) => seconds(ms / 1000),
    roughly: (ms) => roughly(ms / 1000),
    precisely: (ms) => precisely(ms / 1000),
    countdown: (ms) => roughly(Math.ceil(ms / 100) / 10),
    exactSeconds: (ms) => exactly(ms / 1000),
    duration: (ms) => (ms < 1000 && hasMilliseconds ? milliseconds(ms) : exactly(ms / 1000)),
    longDuration: (ms) =>
      [
        ms >= 3_600_000 && hours(Math.floor(ms / 3_600_000)),
        ms % 3_600_000 >= 60_000 && minutes(Math.floor(ms / 60_000) % 60),
        (ms === 0 || ms % 60_000 > 0) && exactly((ms % 60_000) / 1000),
      ]
        .filter(Boolean)
        .join(' '),
    list: (items) => joinWithSpaces(list.formatToParts(items).map((part) => part.value)),
    plural: (count, one, other) => (plurals.select(count) === 'one' ? one : other),
  }
}

/** Whether whole percent would round a share to `end`, which it is not. A sum of shares may miss it by a binary error. */
function isNearly(end: 0 | 1, share: number): boolean {
  const distance = end === 0 ? share : 1 - share
  return distance > 1e-12 && Math.round(100 * share) === 100 * end
}

/** Whether `roughly` would write a time as 0.0 s. */
export function roundsToZero(ms: number): boolean {
  return ms < 50
}

const MAX_CACHED_TEXTS = 500

/** Returns a formatter for one unit. It caches its texts, because every frame asks for many of the same ones. */
function unitFormat(
  tag: string,
  unit: string,
  minDigits: number,
  maxDigits: number,
): (value: number) => string {
  const format = new Intl.NumberFormat(tag, {
    style: 'unit',
    unit,
    // The narrow minute is "m", which reads as metres.
    unitDisplay: unit === 'minute' ? 'short' : 'narrow',
    minimumFractionDigits: minDigits,
    maximumFractionDigits: maxDigits,
  })
  const cache = new Map<number, string>()
  return (value) => {
    if (cache.size >= MAX_CACHED_TEXTS) cache.clear()
    if (!cache.has(value)) cache.set(value, spaced(format, value))
    return cache.get(value) as string
  }
}

/** Intl's narrow units touch the number; this puts a no-break space between them. */
function spaced(format: Intl.NumberFormat, value: number): string {
  const parts = format.formatToParts(value).filter((part) => part.type !== 'literal')
  return parts.map((part) => (part.type === 'unit' ? `\u00a0${part.value}` : part.value)).join('')
}

const HAN_BESIDE_LATIN = /\p{Script=Han}[\wφ]|[\wφ]\p{Script=Han}/u

/** Joins texts, with a space wherever a Chinese character would touch a letter or a digit. */
function joinWithSpaces(pieces: readonly string[]): string {
  return pieces.reduce((text, piece) => {
    const seam = text.slice(-1) + piece.slice(0, 1)
    return HAN_BESIDE_LATIN.test(seam) ? `${text} ${piece}` : text + piece
  }, '')
}

/** A template tag for Chinese sentences whose values may be Chinese or Latin, such as 心跳 and incarnation. */
export function withSpaces(texts: TemplateStringsArray, ...values: readonly string[]): string {
  return joinWithSpaces(texts.flatMap((text, index) => [text, values[index] ?? '']))
}

/** A logged duration, to tenths of a second, or to whole seconds from a minute up. */
export function roughDuration(longDuration: Format['longDuration'], ms: number): string {
  const stepMs = ms < 60_000 ? 100 : 1000
  const rounded = Math.round(ms / stepMs) * stepMs
  return rounded > 0 ? longDuration(rounded) : `<\u00a0${longDuration(1000)}`
}

const SUPERSCRIPTS = '⁰¹²³⁴⁵⁶⁷⁸⁹'
/** Smaller probabilities are easier to read as a power of ten. */
const MIN_PERCENT = 0.001

/** Formats a probability as a percentage, or as a power of ten if it is tiny: "12 %", "0.46 %", "3·10⁻⁵". */
export function formatProbability({ number }: Format, probability: number): string {
  if (probability >= MIN_PERCENT) return `${number(Number((100 * probability).toPrecision(2)))}\u00a0%`
  const [digits, power] = probability.toExponential(0).split('e-') as [string, string]
  return `${digits}·10⁻${[...power].map((digit) => SUPERSCRIPTS[Number(digit)]).join('')}`
}
