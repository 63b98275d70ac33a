/** Time zones: their abbreviations, and offsets from UTC as users write them. */

/** Hours east of UTC. */
// biome-ignore format: one line for each region.
const HOURS: Readonly<Record<string, number>> = {
  WET: 0, WEST: 1, BST: 1, CET: 1, CEST: 2, MET: 1, MEST: 2, EET: 2, EEST: 3, MSK: 3,
  WAT: 1, CAT: 2, SAST: 2, EAT: 3, IDT: 3, PKT: 5, NPT: 5.75,
  NST: -3.5, NDT: -2.5, EST: -5, EDT: -4, MST: -7, MDT: -6, PDT: -7, AKST: -9, AKDT: -8, HST: -10, BRT: -3, ART: -3,
  ICT: 7, WIB: 7, WITA: 8, WIT: 9, SGT: 8, MYT: 8, PHT: 8, HKT: 8, JST: 9, KST: 9,
  AWST: 8, ACST: 9.5, ACDT: 10.5, AEST: 10, AEDT: 11, NZST: 12, NZDT: 13,
}

/** Several zones share each of the first few. The rest are rare, and many have changed their offsets. */
const UNSETTLED = `CST CDT PST IST AST ADT GST SST AMT ECT
  AFT ALMT AMST AZOT AZOST AZT BDT BNT BOT BRST BTT CCT CHADT CHAST ChST CLST CLT COT CVT FET FJT GET GFT GYT HDT IRDT
  IRKT IRST KGT KRAT LHDT LHST MAGT MMT MSD MUT MVT NCT NOVT OMST PET PETT PGT PYST PYT RET SAMT SBT SCT SLST SRT TAHT
  TJT TMT TOT TRT ULAT UYT UZT VET VLAT VUT WAST WGST WGT WST YAKT YEKT`.split(/\s+/)

export const ZONE_NAMES: readonly string[] = [...Object.keys(HOURS), ...UNSETTLED]

/** Minutes east of UTC, by a zone's abbreviation or by a host's `id`. */
export type Zones = ReadonlyMap<string, number>

/** Undefined if the abbreviation is ambiguous or its offset is unknown. */
export const minutesOfName = (name: string): number | undefined =>
  HOURS[name] === undefined ? undefined : HOURS[name] * 60

/** The offsets that are in use, in minutes. */
export const ZONE_OFFSETS: readonly number[] = [
  ...Array.from({ length: 27 }, (_, index) => index - 12),
  ...[-9.5, -3.5, -2.5, 3.5, 4.5, 5.5, 5.75, 6.5, 8.75, 9.5, 10.5, 12.75, 13.75],
]
  .map((hours) => hours * 60)
  .sort((a, b) => a - b)

/** Reads `+08:00`, `-0600`, `+8`, `UTC+8` or `UTC`. Undefined for anything else, and for an offset that no zone has. */
export function parseZoneOffset(text: string): number | undefined {
  const match = /^(?=.)(?:UTC|GMT|Z)?(?:([+-])(\d\d?):?(\d\d)?)?$/i.exec(text)
  const [, sign, hours = 0, minutes = 0] = match ?? []
  const offset = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))
  return match && ZONE_OFFSETS.includes(offset) ? offset : undefined
}

/** Such as `+08:00`. */
export function spellZoneOffset(minutes: number): string {
  const parts = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60]
  return (minutes < 0 ? '-' : '+') + parts.map((part) => String(part).padStart(2, '0')).join(':')
}
