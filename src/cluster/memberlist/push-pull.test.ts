import { expect, test } from 'vitest'
import { compressLzw } from '../../../test/support/cluster/lzw-writer.ts'
import { recordedPushPull } from '../../../test/support/cluster/recorded-gossip.ts'
import { ProtobufMessage } from '../../formats/delimited-protobuf.ts'
import { encodeMessage, type KnownMember, messageType, protocolVersions } from './message.ts'
import { encodeMsgpack } from './msgpack.ts'
import { encodePushPull, type PushPull, readPushPull } from './push-pull.ts'
import { readStreamMessage, StreamReader } from './stream-reader.ts'

async function* chunksOf(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

async function read(bytes: Buffer, chunkSize = 64): Promise<PushPull> {
  const { type, reader } = await readStreamMessage(new StreamReader(chunksOf(bytes, chunkSize)), async () => undefined)
  expect(type).toBe(messageType.pushPull)
  return readPushPull(reader)
}

const member: KnownMember = {
  name: 'a',
  ip: '10.0.0.1',
  port: 9094,
  incarnation: 7,
  meta: Buffer.from('m'),
  versions: protocolVersions,
  status: 'suspect',
}
const exchange: PushPull = {
  members: [member, { ...member, name: 'b', ip: '2001:db8::1', status: 'left' }],
  state: Buffer.alloc(500, 7),
  isJoin: true,
}

test.each([1, 7, 10_000])('an exchange that arrives in parts of %i bytes is read as it was written', async (size) => {
  expect(await read(encodePushPull(exchange), size)).toEqual(exchange)
})

test.each([1, 10_000])('a recorded exchange is read, in parts of %i bytes', async (size) => {
  const { members, state, isJoin } = await read(recordedPushPull, size)
  const versions = protocolVersions
  expect(members).toMatchObject([
    { name: '01MABG2ZB0SC24VTFJPHGZ4Z75', ip: '127.0.0.1', port: 19_392, incarnation: 1, status: 'alive', versions },
  ])
  expect(new ProtobufMessage(state).messages(1).map((part) => part.text(1))).toEqual(['nfl', 'sil'])
  expect(isJoin).toBe(true)
})

const header = (fields: Record<string, number>): Buffer =>
  Buffer.concat([Buffer.of(messageType.pushPull), encodeMsgpack(fields)])

test.each([
  ['a truncated exchange', encodePushPull(exchange).subarray(0, -1), 'closed in the middle of a message'],
  ['too many members', header({ Nodes: 10_001 }), '10001 members are too many'],
  ['a state that is too large', header({ UserStateLen: 2 ** 31 }), 'a state of 2147483648 bytes is too large'],
  ['a member without a name', Buffer.concat([header({ Nodes: 1 }), Buffer.of(0x80)]), 'without an address'],
  [
    'a huge text',
    Buffer.concat([Buffer.of(messageType.pushPull), Buffer.from('81a161dbffffffff', 'hex')]),
    'too large',
  ],
  [
    'a message that decompresses to a lot',
    encodeMessage(messageType.compressed, { Algo: 0, Buf: compressLzw(Buffer.alloc(41 * 1024 * 1024)) }),
    'larger than 41943040 bytes',
  ],
])('%s is refused', async (_, bytes, error) => {
  await expect(read(bytes, 100_000)).rejects.toThrow(error)
})
