import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { Zip, ZipDeflate, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { CliError } from '../../../../../src/cli/errors.ts'
import { readZip } from '../../../../../src/features/lab/cli/class/zip.ts'
import { slowTest } from '../../../../support/cases.ts'
import { share } from '../../../../support/sample.ts'
import { declaring, withRawNames, zipOf } from '../../../../support/zip.ts'

const TEXT = Array.from({ length: 9000 }, (_, i) => i * i).join()
const UNICODE_PATH_FIELD = 0x7075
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

const contentsOf = async (zip: Uint8Array) =>
  Object.fromEntries(
    await Array.fromAsync(await readZip(zip), async ({ name, read }) => [
      name,
      Buffer.from(await read()).toString(),
    ]),
  )

test.each([0, 6] as const)('a zip file of level %i gives back its files', async (level) => {
  const files = { 'a.js': TEXT, 'empty.txt': '', '王芳/é.js': 'x' }
  expect(await contentsOf(zipOf(files, level))).toEqual(files)
})

test('a streamed zip file has its sizes only after the data', async () => {
  const chunks: Uint8Array[] = []
  const zip = new Zip((_, chunk) => chunks.push(chunk))
  const file = new ZipDeflate('lab\\a.js')
  zip.add(file)
  file.push(Buffer.from(TEXT), true)
  zip.end()
  expect(await contentsOf(Buffer.concat(chunks))).toEqual({ 'lab/a.js': TEXT })
})

test('Zip64 is read', async () => {
  expect(await contentsOf(ZIP64)).toEqual({ 'a.js': 'hello' })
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
])('a zip file with %s is refused', async (_, zip, cause) => {
  await expect(contentsOf(zip)).rejects.toThrow(cause)
})

slowTest('the number of entries is limited', async () => {
  const zip = zipOf(Object.fromEntries(Array.from({ length: 100_001 }, (_, index) => [index, ''])), 0)
  await expect(readZip(zip)).rejects.toThrow('limit of 100,000 entries')
})

test('a changed byte never gives other contents, or an unexplained error', async () => {
  const text = TEXT.slice(0, 300)
  const zip = zipOf({ 'a.js': text })
  const change = async (at: number, byte: number): Promise<void> => {
    const copy = Buffer.from(zip).fill(byte, at, at + 1)
    try {
      for (const content of Object.values(await contentsOf(copy)))
        if (content !== text) throw new Error(content)
    } catch (error) {
      expect(error).toBeInstanceOf(CliError)
    }
  }
  await fc.assert(fc.asyncProperty(fc.nat(zip.length - 1), fc.nat(255), change), { numRuns: share(5000) })
})

test.each([
  ['UTF-8 from macOS', 'Zoe\xcc\x88/a.js', 'Zoë/a.js', false],
  ['code page 437', 'M\x81ller Pe\xa4a\\a.js', 'Müller Peña/a.js', true],
  ['code page 850, whose folder ends in an accent,', 'Jos\x82\\a.js', 'José/a.js', true],
  ['GBK, with backslashes,', '\xd5\xc5\xc8\xfd\\\xd7\xf7.js', '╒┼╚²/╫≈.js', true],
  ['Shift JIS, with forward slashes,', 'ada/\x95\\1.js', 'ada/ò\\1.js', true],
  ['Shift JIS that ends in the byte of a backslash', 'ada\\\x95\\.js', 'ada/ò\\.js', true],
])('an unflagged name in %s is read', async (_, bytes, name, hasLegacyName) => {
  expect(await readZip(withRawNames({ [bytes]: '' }))).toMatchObject([{ name, hasLegacyName }])
})

test('a name that is wrongly flagged as UTF-8 keeps a character for each byte', async () => {
  const zip = declaring(withRawNames({ 'Zo\xeb.js': '' }), 'flags', 0x800)
  expect(await readZip(zip)).toMatchObject([{ name: 'Zoë.js', hasLegacyName: true }])
})

test('the Unicode path beside a name in a code page is used', async () => {
  const bytes = '\xcd\xf5\xb7\xbc.js'
  const field = Buffer.from('\x01....王芳.js')
  field.writeUInt32LE(crc32(Buffer.from(bytes, 'latin1')), 1)
  const zip = Buffer.from(
    zipSync({ '~~~~.js': [new Uint8Array(), { extra: { [UNICODE_PATH_FIELD]: field } }] }),
  )
  const renamed = Buffer.from(zip.toString('latin1').replaceAll('~~~~.js', bytes), 'latin1')
  expect(await readZip(renamed)).toMatchObject([{ name: '王芳.js', hasLegacyName: false }])
})
