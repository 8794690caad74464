import { expect, test } from 'vitest'
import { ProtobufMessage } from './delimited-protobuf.ts'
import { bytesField, doubleField, messageField, numberField, packedField } from './protobuf-writer.ts'

test('the reader reads what was written', () => {
  const largest = 2n ** 64n - 1n
  const written = new ProtobufMessage(
    Buffer.concat([
      numberField(1, 300),
      bytesField(2, 'größer'),
      doubleField(3, -1.5),
      packedField(4, [0n, 127n, 128n, largest]),
      messageField(20, [numberField(1, largest)]),
      messageField(21, []),
    ]),
  )
  expect(written.number(1)).toBe(300)
  expect(written.text(2)).toBe('größer')
  expect(written.number(3)).toBe(-1.5)
  expect(written.unsigned64(4)).toEqual([0n, 127n, 128n, largest])
  expect(written.message(20)?.unsigned64(1)).toEqual([largest])
  expect(written.has(21)).toBe(true)
})

test('empty texts and lists are left out', () => {
  expect(Buffer.concat([bytesField(1, ''), packedField(2, [])])).toHaveLength(0)
})
