/** Reads the name of a month, which journalctl prints in the language of the host. */

const ENGLISH = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
export const MONTH = `(?:${ENGLISH.join('|')})`

/** The abbreviations in Dutch, French, German, Italian, Portuguese, Russian, Spanish and Swedish, and in English. */
const ABBREVIATIONS = [
  'jan janv jän ene gen янв',
  'feb fev fév févr фев',
  'mar mars mär mrt мар',
  'apr abr avr avril апр',
  'may mag mai maj mei май мая',
  'jun juin giu июн',
  'jul juil lug июл',
  'aug ago aoû août авг',
  'sep sept set сен',
  'oct okt ott out окт',
  'nov ноя',
  'dec déc dez dic дек',
]
const MONTHS = new Map(
  ABBREVIATIONS.flatMap((names, index) => names.split(' ').map((name) => [name, index + 1] as const)),
)

/** Returns the number of a month from its abbreviation, or from a number as in `12` and `12月`. Otherwise it is NaN. */
export const monthOf = (written: string): number =>
  MONTHS.get(written.toLowerCase()) ?? Number.parseInt(written, 10)
