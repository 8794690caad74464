import { expect, test } from 'vitest'
import { type BodyPart, ChunkBuffer } from './chunk-buffer.ts'

test.each([1, 32_767, 32_768, 65_533, 65_534, 65_535, 65_536, 200_000])(
  'the chunks have all %i bytes that were added',
  (length) => {
    const buffer = new ChunkBuffer()
    const chunks: BodyPart[] = []
    for (let left = length; left > 0; left -= 1000) chunks.push(...buffer.add(Buffer.alloc(Math.min(left, 1000), 'a')))
    chunks.push(buffer.flush(Buffer.from(']')))
    expect(chunks.join('')).toBe(`${'a'.repeat(length)}]`)
    expect(chunks.every(Buffer.isBuffer)).toBe(true)
  },
)

test('a chunk with text in it is text', () => {
  const buffer = new ChunkBuffer()
  buffer.add(Buffer.from('["警报",'))
  buffer.add('"🔥"')
  expect(buffer.flush(Buffer.from(']'))).toBe('["警报","🔥"]')
})
