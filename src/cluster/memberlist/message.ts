// The messages of the memberlist protocol (https://github.com/hashicorp/memberlist, net.go). A message is a byte with
// its type, followed by a map in MessagePack. The names of the fields are those of the protocol.

import { isIPv4 } from 'node:net'
import { encodeMsgpack, type MsgpackField, type MsgpackMap, MsgpackReader, maxInteger } from './msgpack.ts'

export const messageType = {
  ping: 0,
  indirectPing: 1,
  ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  pushPull: 6,
  compound: 7,
  user: 8,
  compressed: 9,
  encrypted: 10,
  nack: 11,
  checksummed: 12,
  error: 13,
  /** Opens a persistent connection. Not a part of memberlist: only Tocsins send it, and only to each other. */
  persistent: 200,
  /** Marks the label of the cluster, which comes before everything else. */
  labelled: 244,
} as const

/** A message that breaks the protocol. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError'
}

/** The address of a member. The port is the same for UDP and TCP. */
export interface MemberAddress {
  /** IPv4 or IPv6. */
  readonly ip: string
  readonly port: number
}

/**
 * A member as others know it. Information with a higher incarnation replaces information with a lower one. Only the
 * member itself raises its incarnation.
 */
export interface MemberInfo extends MemberAddress {
  readonly name: string
  readonly incarnation: number
  /** Data that the application chooses, at most 512 bytes. Alertmanager leaves it empty. */
  readonly meta: Buffer
  /**
   * The versions of memberlist's protocol that the member speaks: minimum, maximum, current. Then those of the
   * application's protocol.
   */
  readonly versions: Buffer
}

export type MemberStatus = 'alive' | 'suspect' | 'dead' | 'left'

/** A member, with the status that another member has recorded for it. */
export interface KnownMember extends MemberInfo {
  readonly status: MemberStatus
}

/** The versions that Alertmanager announces. It ignores members that announce fewer than six numbers. */
export const protocolVersions = Buffer.of(1, 5, 2, 0, 0, 0)

/** One member doubts that another one is alive, or declares it dead. A member that leaves declares itself dead. */
export interface Accusation {
  readonly name: string
  readonly incarnation: number
  /** The name of the accusing member. */
  readonly from: string
}

export interface Ping {
  readonly sequence: number
  /** The member that the ping is for. Any other member that gets it must not answer. */
  readonly target: string
  /** Where to send the answer. If undefined, the answer goes to the address that the ping came from. */
  readonly replyTo: MemberAddress | undefined
}

/** Asks a member to ping another one. */
export interface IndirectPing extends Ping {
  readonly address: MemberAddress
  /** Whether the member that is asked should report it if the other one does not answer. */
  readonly wantsNack: boolean
}

/** Encodes a message with its type. */
export function encodeMessage(type: number, fields: Readonly<Record<string, MsgpackField | undefined>>): Buffer {
  return Buffer.concat([Buffer.of(type), encodeMsgpack(fields)])
}

export function encodeAlive(member: MemberInfo): Buffer {
  const { name, ip, port, incarnation, meta, versions } = member
  return encodeMessage(messageType.alive, {
    Incarnation: incarnation,
    Node: name,
    Addr: encodeIp(ip),
    Port: port,
    Meta: meta,
    Vsn: versions,
  })
}

export function encodeAccusation(type: 'suspect' | 'dead', { name, incarnation, from }: Accusation): Buffer {
  return encodeMessage(messageType[type], { Incarnation: incarnation, Node: name, From: from })
}

export function encodePing({ sequence, target, replyTo }: Ping, from: string): Buffer {
  return encodeMessage(messageType.ping, { SeqNo: sequence, Node: target, ...replyFields(replyTo, from) })
}

export function encodeIndirectPing(
  { sequence, target, address, wantsNack, replyTo }: IndirectPing,
  from: string,
): Buffer {
  return encodeMessage(messageType.indirectPing, {
    SeqNo: sequence,
    Target: encodeIp(address.ip),
    Port: address.port,
    Node: target,
    Nack: wantsNack,
    ...replyFields(replyTo, from),
  })
}

function replyFields(
  replyTo: MemberAddress | undefined,
  from: string,
): Readonly<Record<string, MsgpackField | undefined>> {
  return replyTo === undefined ? {} : { SourceAddr: encodeIp(replyTo.ip), SourcePort: replyTo.port, SourceNode: from }
}

/** Reads the fields of a message. An absent field has the zero value of its type, as in Go. */
export class MessageFields {
  readonly #fields: MsgpackMap

  constructor(fields: MsgpackMap) {
    this.#fields = fields
  }

  /** Reads the part of a message after its type byte. Throws a MsgpackError. */
  static in(bytes: Buffer): MessageFields {
    return new MessageFields(new MsgpackReader(bytes).map())
  }

  number(name: string): number {
    const value = this.#fields.get(name)
    if (value === undefined || value === null) return 0
    if (typeof value !== 'number' || value < 0) throw new ProtocolError(`${name} is not a whole number`)
    if (value > maxInteger) throw new ProtocolError(`${name} is too large`)
    return value
  }

  boolean(name: string): boolean {
    return this.#fields.get(name) === true
  }

  bytes(name: string): Buffer {
    const value = this.#fields.get(name)
    if (value === undefined || value === null) return Buffer.alloc(0)
    if (!Buffer.isBuffer(value)) throw new ProtocolError(`${name} is not a text`)
    return value
  }

  text(name: string): string {
    return this.bytes(name).toString()
  }

  /** Reads an IP address and a port. Undefined when the message has none. */
  address(ip: string, port: string): MemberAddress | undefined {
    const bytes = this.bytes(ip)
    const number = this.number(port)
    if (number > 65_535) throw new ProtocolError(`${number} is not a port`)
    return bytes.length === 0 || number === 0 ? undefined : { ip: decodeIp(bytes), port: number }
  }
}

export function decodeAlive(fields: MessageFields, name = 'Node'): MemberInfo {
  const address = fields.address('Addr', 'Port')
  if (address === undefined) throw new ProtocolError('a member without an address')
  const member = {
    name: fields.text(name),
    ...address,
    incarnation: fields.number('Incarnation'),
    meta: fields.bytes('Meta'),
    versions: fields.bytes('Vsn'),
  }
  if (member.name === '') throw new ProtocolError('a member without a name')
  return member
}

export function decodeAccusation(fields: MessageFields): Accusation {
  return { name: fields.text('Node'), incarnation: fields.number('Incarnation'), from: fields.text('From') }
}

export function decodePing(fields: MessageFields): Ping {
  return {
    sequence: fields.number('SeqNo'),
    target: fields.text('Node'),
    replyTo: fields.address('SourceAddr', 'SourcePort'),
  }
}

export function decodeIndirectPing(fields: MessageFields): IndirectPing {
  const address = fields.address('Target', 'Port')
  if (address === undefined) throw new ProtocolError('an indirect ping without a target')
  return { ...decodePing(fields), address, wantsNack: fields.boolean('Nack') }
}

/** Returns the 4 or 16 bytes of an IP address. */
export function encodeIp(ip: string): Buffer {
  if (isIPv4(ip)) return Buffer.from(ip.split('.').map(Number))
  const [head = '', tail] = ip.replace(/%.*$/, '').split('::')
  const groups = (text: string): number[] => (text === '' ? [] : text.split(':').flatMap(groupValues))
  const first = groups(head)
  const last = groups(tail ?? '')
  const zeros = new Array(tail === undefined ? 0 : 8 - first.length - last.length).fill(0)
  const bytes = Buffer.alloc(16)
  for (const [index, group] of [...first, ...zeros, ...last].entries()) bytes.writeUInt16BE(group, 2 * index)
  return bytes
}

/** A group of an IPv6 address has 16 bits. The last 32 bits may be written as an IPv4 address. */
function groupValues(text: string): readonly number[] {
  if (!text.includes('.')) return [Number.parseInt(text, 16)]
  const [a = 0, b = 0, c = 0, d = 0] = text.split('.').map(Number)
  return [a * 256 + b, c * 256 + d]
}

/** Reads an IP address of 4 or 16 bytes. Go writes IPv4 addresses in both forms. */
export function decodeIp(bytes: Buffer): string {
  const isMapped =
    bytes.length === 16 && bytes.readUInt32BE(8) === 0xffff && bytes.subarray(0, 8).every((byte) => byte === 0)
  if (bytes.length === 4 || isMapped) return [...bytes.subarray(-4)].join('.')
  if (bytes.length !== 16) throw new ProtocolError(`an IP address of ${bytes.length} bytes`)
  const groups = Array.from({ length: 8 }, (_, index) => bytes.readUInt16BE(2 * index).toString(16))
  // Node.js normalizes the address: the longest run of zeros becomes `::`.
  return new URL(`http://[${groups.join(':')}]`).hostname.slice(1, -1)
}
