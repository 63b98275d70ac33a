/** Decodes a file's name. A zip file from Windows has its names in the system's code page, and does not say which. */
import { isUtf8 } from 'node:buffer'

/** The upper half of code page 850, which has the accented letters of 437 in the same places. `TextDecoder` knows neither. */
const CODE_PAGE_850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

/** A common Chinese character in GBK. In code page 850, hardly any letter has such a byte after it. */
const CHINESE = /[\xb0-\xf7][\xa1-\xfe]/

/** Reads UTF-8, GBK or code page 850. */
export function decodeFileName(bytes: Buffer): string {
  // macOS stores accents as characters of their own.
  if (isUtf8(bytes)) return bytes.toString().normalize()
  // Part by part, so that a folder has the same name whatever is in it.
  return bytes.toString('latin1').split('/').map(decodeLegacy).join('/')
}

function decodeLegacy(binary: string): string {
  const chinese = CHINESE.test(binary) && new TextDecoder('gb18030').decode(Buffer.from(binary, 'latin1'))
  if (chinese && !chinese.includes('\ufffd')) return chinese
  return binary.replace(/[\x80-\xff]/g, (byte) => CODE_PAGE_850.charAt(byte.charCodeAt(0) - 0x80))
}
