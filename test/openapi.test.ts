// What a generator of clients needs from the OpenAPI document. generated.test.ts checks that the file is up to date.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const document = JSON.parse(readFileSync(new URL('../docs/reference/openapi.gen.json', import.meta.url), 'utf8'))
const operations = Object.values<object>(document.paths).flatMap((methods) => Object.values(methods))

test('each operation has an id of its own, and the responses of a server with logins', () => {
  expect(new Set(operations.map(({ operationId }) => operationId)).size).toBe(operations.length)
  for (const { operationId, responses } of operations) {
    expect(operationId).toMatch(/^[a-z]+[A-Z]\w+$/)
    expect(responses, operationId).toMatchObject({ 401: {}, 403: {} })
  }
})

test('the operations that read the version have it as a parameter', () => {
  const versioned = operations.filter(({ parameters = [] }) =>
    parameters.some(({ name }: { name: string }) => name === 'X-Tocsin-Based-On'),
  )
  expect(versioned.map(({ operationId }) => operationId).sort()).toEqual([
    'deleteAcknowledgements',
    'deleteSchedule',
    'deleteSilence',
    'postAcknowledgements',
    'postSchedules',
    'postSilences',
  ])
})
