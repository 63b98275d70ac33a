import { type FieldReader, readFields } from './fields.ts'
import {
  ACK,
  type Accusation,
  ALIVE,
  DEAD,
  ENCRYPTED,
  INDIRECT_PING,
  LABEL,
  LARGEST,
  NACK,
  type Part,
  PING,
  type Profile,
  type Source,
  SUSPECT,
  USER,
} from './part.ts'
import { type Decoded, got, refused } from './refusal.ts'

/** memberlist's limit on metadata. It has no limit on names. */
const MOST_META_BYTES = 512
const MOST_NAME_BYTES = 255
const VERSIONS = 6

/** Decodes a single message that is neither compound nor compressed. */
export function readPart(bytes: Uint8Array): Decoded<Part> {
  const [type] = bytes
  if (type === undefined) return refused('truncated')
  const rest = bytes.subarray(1)
  if (type === USER) return got({ kind: 'user', bytes: rest })
  const read = READERS[type]
  if (read === undefined) return refused(refusalOf(type))
  const fields = readFields(rest)
  if (!fields.ok) return fields
  const part = read(fields.value)
  return part !== null && fields.value.isValid ? got(part) : refused('malformed')
}

/** Returns the error for a message type that has no decoder. */
export function refusalOf(type: number): 'encrypted' | 'labelled' | 'unknown-type' {
  return type === ENCRYPTED ? 'encrypted' : type === LABEL ? 'labelled' : 'unknown-type'
}

const READERS: Readonly<Record<number, (fields: FieldReader) => Part | null>> = {
  [PING]: (fields) => ({ kind: 'ping', ...seqOf(fields), node: nameIn(fields), source: sourceOf(fields) }),
  [INDIRECT_PING](fields) {
    const target = fields.address('Target', 'Port')
    if (target === null) return null
    const nack = fields.flag('Nack')
    const asked = { node: nameIn(fields), target, nack, source: sourceOf(fields) }
    return { kind: 'indirect-ping', ...seqOf(fields), ...asked }
  },
  [ACK]: (fields) => ({ kind: 'ack', ...seqOf(fields) }),
  [NACK]: (fields) => ({ kind: 'nack', ...seqOf(fields) }),
  [SUSPECT]: (fields) => accusationIn(fields, 'suspect'),
  [DEAD]: (fields) => accusationIn(fields, 'dead'),
  [ALIVE](fields) {
    const node = nameIn(fields)
    const address = fields.address('Addr', 'Port')
    if (node === '' || address === null) return null
    return { kind: 'alive', node, ...incarnationOf(fields), address, profile: profileIn(fields) }
  },
}

/** Reads a member name. An empty name is no member's. */
export function nameIn(fields: FieldReader, field = 'Node'): string {
  return fields.text(field, MOST_NAME_BYTES)
}

export function incarnationOf(fields: FieldReader): { readonly incarnation: number } {
  return { incarnation: fields.uint('Incarnation', LARGEST) }
}

/** Reads a member's metadata and versions. An incomplete version list counts as empty. */
export function profileIn(fields: FieldReader): Profile {
  const versions = fields.bytes('Vsn', MOST_NAME_BYTES)
  const meta = fields.bytes('Meta', MOST_META_BYTES)
  return { meta, versions: versions.subarray(0, versions.length < VERSIONS ? 0 : VERSIONS) }
}

function seqOf(fields: FieldReader): { readonly seq: number } {
  return { seq: fields.uint('SeqNo', LARGEST) }
}

function accusationIn(fields: FieldReader, kind: Accusation['kind']): Accusation | null {
  const node = nameIn(fields)
  const from = nameIn(fields, 'From')
  return node === '' || from === '' ? null : { kind, node, ...incarnationOf(fields), from }
}

function sourceOf(fields: FieldReader): Source | null {
  const address = fields.address('SourceAddr', 'SourcePort')
  return address === null ? null : { ...address, name: nameIn(fields, 'SourceNode') }
}
