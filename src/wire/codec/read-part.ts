import { type FieldReader, readFields } from './fields.ts'
import {
  ACK,
  type Accusation,
  ALIVE,
  DEAD,
  ENCRYPTED,
  INDIRECT_PING,
  LABEL,
  MAX_UINT32,
  NACK,
  type Part,
  PING,
  type Profile,
  type Source,
  SUSPECT,
  USER,
} from './part.ts'
import { type Decoded, decodeErr, decodeOk } from './refusal.ts'

/** memberlist's limit on metadata. It has no limit on names. */
const MAX_META_BYTES = 512
const MAX_NAME_BYTES = 255
const VERSIONS = 6

/** Decodes a single message that is neither compound nor compressed. */
export function readPart(bytes: Uint8Array): Decoded<Part> {
  const [type] = bytes
  if (type === undefined) return decodeErr('truncated')
  const rest = bytes.subarray(1)
  if (type === USER) return decodeOk({ kind: 'user', bytes: rest })
  const read = READERS[type]
  if (read === undefined) return decodeErr(errorForType(type))
  const fields = readFields(rest)
  if (!fields.ok) return fields
  const part = read(fields.value)
  return part !== null && fields.value.isValid ? decodeOk(part) : decodeErr('malformed')
}

/** Returns the error for a message type that has no decoder. */
export function errorForType(type: number): 'encrypted' | 'labelled' | 'unknown-type' {
  return type === ENCRYPTED ? 'encrypted' : type === LABEL ? 'labelled' : 'unknown-type'
}

const READERS: Readonly<Record<number, (fields: FieldReader) => Part | null>> = {
  [PING]: (fields) => ({
    kind: 'ping',
    ...seqOf(fields),
    node: readMemberName(fields),
    source: sourceOf(fields),
  }),
  [INDIRECT_PING](fields) {
    const target = fields.address('Target', 'Port')
    if (target === null) return null
    const nack = fields.flag('Nack')
    const asked = { node: readMemberName(fields), target, nack, source: sourceOf(fields) }
    return { kind: 'indirect-ping', ...seqOf(fields), ...asked }
  },
  [ACK]: (fields) => ({ kind: 'ack', ...seqOf(fields) }),
  [NACK]: (fields) => ({ kind: 'nack', ...seqOf(fields) }),
  [SUSPECT]: (fields) => accusationIn(fields, 'suspect'),
  [DEAD]: (fields) => accusationIn(fields, 'dead'),
  [ALIVE](fields) {
    const node = readMemberName(fields)
    const address = fields.address('Addr', 'Port')
    if (node === '' || address === null) return null
    return { kind: 'alive', node, ...readIncarnation(fields), address, profile: readProfile(fields) }
  },
}

/** Reads a member name. An empty name is no member's. */
export function readMemberName(fields: FieldReader, field = 'Node'): string {
  return fields.text(field, MAX_NAME_BYTES)
}

export function readIncarnation(fields: FieldReader): { readonly incarnation: number } {
  return { incarnation: fields.uint('Incarnation', MAX_UINT32) }
}

/** Reads a member's metadata and versions. An incomplete version list counts as empty. */
export function readProfile(fields: FieldReader): Profile {
  const versions = fields.bytes('Vsn', MAX_NAME_BYTES)
  const meta = fields.bytes('Meta', MAX_META_BYTES)
  return { meta, versions: versions.subarray(0, versions.length < VERSIONS ? 0 : VERSIONS) }
}

function seqOf(fields: FieldReader): { readonly seq: number } {
  return { seq: fields.uint('SeqNo', MAX_UINT32) }
}

function accusationIn(fields: FieldReader, kind: Accusation['kind']): Accusation | null {
  const node = readMemberName(fields)
  const from = readMemberName(fields, 'From')
  return node === '' || from === '' ? null : { kind, node, ...readIncarnation(fields), from }
}

function sourceOf(fields: FieldReader): Source | null {
  const address = fields.address('SourceAddr', 'SourcePort')
  return address === null ? null : { ...address, name: readMemberName(fields, 'SourceNode') }
}
