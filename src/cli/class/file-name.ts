/** Decodes a file's name. A zip file from Windows has its names in the system's code page, and does not say which. */
import { isUtf8 } from 'node:buffer'

/** The upper half of code page 850, which has the accented letters of 437 in the same places. `TextDecoder` knows neither. */
const CODE_PAGE_850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

/** A common Chinese character in GBK. In code page 850, hardly any letter has such a byte after it. */
const CHINESE = /[\xb0-\xf7][\xa1-\xfe]/

/** Words of GBK's most common characters. Some, such as 郑伟, are valid UTF-8 too. */
const CHINESE_WORDS = /(?<![A-Za-z])([\xb0-\xd7][\xa1-\xfe]){2,}(?![A-Za-z])/g

/** A Cyrillic, Greek or Armenian word. Read as UTF-8, a Chinese name mixes alphabets or cases. */
const ALPHABETIC_WORD = /^([А-Я]?[а-я]+|[Α-Ω]?[ά-ία-ω]+|[Ա-Ֆ]?[ա-ֆ]+)$/
/** Two letters fit by chance, as those of 谢芯 do. */
const MIN_DIFFERENT_LETTERS = 3

type Decoder = (bytes: Buffer) => string

/** Reads UTF-8, GBK or code page 850. */
export function decodeFileName(bytes: Buffer): string {
  return isUtf8(bytes) ? decodeUtf8(bytes) : legacyDecoderFor(bytes)(bytes)
}

/** Finds the one encoding of names that do not declare any. macOS writes UTF-8 without saying so. */
export function decoderFor(names: readonly Buffer[]): Decoder {
  const binary = names.map((name) => name.toString('latin1')).join('/')
  const bytes = Buffer.from(binary, 'latin1')
  const isAllChinese = !/[\x80-\xff]/.test(binary.replace(CHINESE_WORDS, ''))
  return isUtf8(bytes) && (!isAllChinese || isAlphabetic(bytes.toString()))
    ? decodeUtf8
    : legacyDecoderFor(bytes)
}

function isAlphabetic(text: string): boolean {
  const words = text.match(/\P{ASCII}+/gu) ?? []
  return (
    words.every((word) => ALPHABETIC_WORD.test(word)) &&
    words.some((word) => new Set(word).size >= MIN_DIFFERENT_LETTERS)
  )
}

function legacyDecoderFor(bytes: Buffer): Decoder {
  const isChinese = CHINESE.test(bytes.toString('latin1')) && !decodeGbk(bytes).includes('\ufffd')
  return isChinese ? decodeGbk : decodeCodePage850
}

function decodeUtf8(bytes: Buffer): string {
  // macOS stores accents as characters of their own.
  return bytes.toString().normalize()
}

function decodeGbk(bytes: Buffer): string {
  return new TextDecoder('gb18030').decode(bytes)
}

function decodeCodePage850(bytes: Buffer): string {
  return bytes
    .toString('latin1')
    .replace(/[\x80-\xff]/g, (byte) => CODE_PAGE_850.charAt(byte.charCodeAt(0) - 0x80))
}
