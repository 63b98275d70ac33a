import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { Zip, ZipDeflate } from 'fflate'
import { expect, test } from 'vitest'
import { decodeFileName } from '../../../src/cli/class/file-name.ts'
import { readZip } from '../../../src/cli/class/zip.ts'
import { CliError } from '../../../src/cli/errors.ts'
import { share } from '../../support/sample.ts'
import { declaring, type Files, zipOf } from '../../support/zip.ts'

const TEXT = Array.from({ length: 9000 }, (_, i) => i * i).join()
const ZIP = zipOf({ 'a.js': TEXT })
/** Written by Python's zipfile, with its Zip64 thresholds lowered. */
const ZIP64 = Buffer.from(
  [
    'UEsDBC0AAAAAABE+IV6GphA2//////////8EABQAYS5qcwEAEAAFAAAAAAAAAAUAAAAAAAAAaGVsbG9QSwECLQMtAAAAAAARPiFe',
    'hqYQNv//////////BAAUAAAAAAAAAAAAgAEAAAAAYS5qcwEAEAAFAAAAAAAAAAUAAAAAAAAAUEsGBiwAAAAAAAAALQAtAAAAAAAA',
    'AAAAAQAAAAAAAAABAAAAAAAAAEYAAAAAAAAAOwAAAAAAAABQSwYHAAAAAIEAAAAAAAAAAQAAAFBLBQYAAAAAAQABAEYAAAA7AAAA',
    'AAA=',
  ].join(''),
  'base64',
)

const contentsOf = (zip: Uint8Array) =>
  Object.fromEntries(readZip(zip).map(({ name, read }) => [name, Buffer.from(read()).toString()]))

test.each([0, 6] as const)('a zip file of level %i gives back its files', (level) => {
  const files = { 'a.js': TEXT, 'empty.txt': '', '王芳/é.js': 'x' }
  expect(contentsOf(zipOf(files, level))).toEqual(files)
})

test('a streamed zip file has its sizes only after the data', () => {
  const chunks: Uint8Array[] = []
  const zip = new Zip((_, chunk) => chunks.push(chunk))
  const file = new ZipDeflate('lab\\a.js')
  zip.add(file)
  file.push(Buffer.from(TEXT), true)
  zip.end()
  expect(contentsOf(Buffer.concat(chunks))).toEqual({ 'lab/a.js': TEXT })
})

test('Zip64 is read', () => {
  expect(contentsOf(ZIP64)).toEqual({ 'a.js': 'hello' })
})

test.each([
  ['a size that is too small', declaring(ZIP, 'size', 10), /damaged/],
  ['a size that is too large', declaring(ZIP, 'size', 4e9), /damaged/],
  ['more data than it has', declaring(ZIP, 'packedSize', ZIP.length + 1), /damaged/],
  ['a wrong checksum', declaring(ZIP, 'checksum', crc32('other')), /damaged/],
  ['an offset beyond its end', declaring(ZIP, 'offset', 1e9), /damaged/],
  ['no end', ZIP.subarray(0, -30), /damaged/],
  ['a password', declaring(ZIP, 'flags', 1), /encrypted/],
  ['LZMA', declaring(ZIP, 'method', 14), /other than Deflate/],
])('a zip file with %s is refused', (_, zip, cause) => {
  expect(() => contentsOf(zip)).toThrow(cause)
})

test('the number of entries is checked before any is read', () => {
  const zip = Buffer.from(ZIP64)
  zip.writeBigUInt64LE(100_001n, zip.indexOf('PK\x06\x06') + 32)
  expect(() => readZip(zip)).toThrow('limit of 100,000 entries')
})

test('a changed byte never gives other contents, or an unexplained error', async () => {
  const text = TEXT.slice(0, 300)
  const zip = zipOf({ 'a.js': text })
  const change = (at: number, byte: number): void => {
    const copy = Buffer.from(zip).fill(byte, at, at + 1)
    try {
      for (const content of Object.values(contentsOf(copy))) if (content !== text) throw new Error(content)
    } catch (error) {
      expect(error).toBeInstanceOf(CliError)
    }
  }
  await fc.assert(fc.property(fc.nat(zip.length - 1), fc.nat(255), change), { numRuns: share(5000) })
})

test.each([
  ['UTF-8 from macOS', Buffer.from('Zoe\u0308'), 'Zoë'],
  ['code page 437', Buffer.from('M\x81ller Pe\xa4a', 'latin1'), 'Müller Peña'],
  ['code page 850', Buffer.from('Concei\x87\xc6o \xb5vila', 'latin1'), 'Conceição Ávila'],
  ['GBK', Buffer.from('\xcd\xf5\xb7\xbc/a.js', 'latin1'), '王芳/a.js'],
])('a name in %s is read', (_, bytes, name) => {
  expect(decodeFileName(bytes)).toBe(name)
})

/** Returns a zip file with these bytes as the names of its entries, none of which has the UTF-8 flag. */
function zipWithRawNames(names: readonly Buffer[], flagged: Files = {}): Buffer {
  const placeholders = names.map((name, index) => `${index}`.padEnd(name.length, '~'))
  const zip = zipOf({ ...Object.fromEntries(placeholders.map((name) => [name, ''])), ...flagged })
  for (const [index, name] of names.entries())
    while (zip.includes(placeholders[index])) name.copy(zip, zip.indexOf(placeholders[index]))
  return zip
}

const GBK = {
  张三: 'd5c5c8fd',
  郑伟: 'd6a3ceb0',
  谢英: 'd0bbd3a2',
  谢喆: 'd0bb86b4',
  谢芯: 'd0bbd0be',
  谢小小: 'd0bbd0a1d0a1',
}
const inGbk = (name: string): Buffer => Buffer.concat([Buffer.from(GBK[name], 'hex'), Buffer.from('/a.js')])
const inUtf8 = (name: string): Buffer => Buffer.from(`${name.normalize('NFD')}/a.js`)
const namesIn = (zip: Buffer): string[] => readZip(zip).map(({ name }) => name.replace('/a.js', ''))

test.each([
  [['张三', '郑伟', '谢英'], inGbk],
  [['郑伟', '谢英'], inGbk],
  [['谢喆', '郑伟'], inGbk],
  [['张三', '郑伟'], inUtf8],
  [['Conceição', 'Søren'], inUtf8],
  [['谢芯'], inGbk],
  [['谢小小'], inGbk],
  [['анна', 'иван'], inUtf8],
  [['ελενη'], inUtf8],
  [['Иван', 'лев'], inUtf8],
])('the unflagged names %j share one encoding', (names, encode) => {
  expect(namesIn(zipWithRawNames(names.map(encode)))).toEqual(names)
})

test('a name with the UTF-8 flag is UTF-8, whatever the others are', () => {
  const zip = zipWithRawNames([inGbk('张三')], { 'лев/a.js': '', 'José/a.js': '' })
  expect(namesIn(zip)).toEqual(['张三', 'лев', 'José'])
})
