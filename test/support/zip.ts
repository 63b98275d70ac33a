import { strToU8, zipSync } from 'fflate'

export type Files = Record<string, string | Uint8Array>

export function zipOf(files: Files, level: 0 | 6 = 6): Buffer {
  const entries = Object.entries(files).map(([name, content]) => [
    name,
    typeof content === 'string' ? strToU8(content) : content,
  ])
  return Buffer.from(zipSync(Object.fromEntries(entries), { level }))
}

/** Returns a zip file whose names have one byte for each character, and no UTF-8 flag. */
export function withRawNames(files: Files): Buffer {
  const names = Object.keys(files)
  const placeholders = names.map((name, index) => `${index}`.padEnd(name.length, '~'))
  const zip = zipOf(Object.fromEntries(names.map((name, index) => [placeholders[index], files[name]])))
  for (const [index, placeholder] of placeholders.entries())
    while (zip.includes(placeholder)) zip.write(names[index], zip.indexOf(placeholder), 'latin1')
  return zip
}

/** Where each field is in a header of the central directory. */
const FIELDS = {
  flags: [8, 2],
  method: [10, 2],
  checksum: [16, 4],
  packedSize: [20, 4],
  size: [24, 4],
  offset: [42, 4],
}

/** Returns a copy whose last entry declares something else. */
export function declaring(zip: Buffer, field: keyof typeof FIELDS, value: number): Buffer {
  const copy = Buffer.from(zip)
  const [offset, bytes] = FIELDS[field]
  copy.writeUIntLE(value, copy.lastIndexOf('PK\x01\x02') + offset, bytes)
  return copy
}
