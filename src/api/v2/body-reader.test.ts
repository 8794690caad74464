import { PassThrough } from 'node:stream'
import type { FastifyRequest } from 'fastify'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { ApiDeps } from '../api-deps.ts'
import { emptyResponse } from '../response/api-response.ts'
import { BodyReader } from './body-reader.ts'

const mebibyte = 1_048_576

/** A reader, a function that begins a body, and the sizes of the handled bodies by their names. */
function setUp() {
  const options = { maxBodySize: 32 * mebibyte } as ApiDeps['options']
  const reader = new BodyReader({ clock: new ManualClock(), options })
  const handled: string[] = []
  const begin = (name: string, announced?: number) => {
    const raw = new PassThrough({ highWaterMark: 64 * mebibyte })
    const headers = announced === undefined ? {} : { 'content-length': `${announced * mebibyte}` }
    const response = reader.withBody({ headers, raw } as unknown as FastifyRequest, (body) => {
      handled.push(`${name}: ${body.length / mebibyte}`)
      return emptyResponse
    })
    const write = (size: number) => raw.write(Buffer.alloc(size * mebibyte))
    return { response, write, end: () => raw.end() }
  }
  return { begin, handled }
}

test('large bodies are read one after another, and small ones meanwhile', async () => {
  const { begin, handled } = setUp()
  const first = begin('first', 3)
  const second = begin('second', 2)
  const small = begin('small', 1)
  const chunked = begin('chunked')
  for (const body of [second, small, chunked]) {
    body.write(1)
    body.end()
  }
  await Promise.all([small.response, chunked.response])
  expect(handled.splice(0)).toEqual(['small: 1', 'chunked: 1'])
  first.write(3)
  first.end()
  await second.response
  expect(handled).toEqual(['first: 3', 'second: 1'])
})

test('a body of unknown size waits when it becomes large', async () => {
  const { begin, handled } = setUp()
  const first = begin('first', 3)
  const chunked = begin('chunked')
  const last = begin('last', 2)
  chunked.write(1.5)
  chunked.write(1.5)
  chunked.end()
  last.write(2)
  last.end()
  for (let i = 0; i < 3; i++) await new Promise(setImmediate)
  expect(handled).toEqual([])
  first.end()
  await chunked.response
  expect(handled).toEqual(['first: 0', 'last: 2', 'chunked: 3'])
})
