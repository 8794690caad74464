import { expect, test } from 'vitest'
import { apiFixture } from '../../../../test/support/api-fixture.ts'
import { settle } from '../../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../../test/support/storage/faulty-storage.ts'

const request = { method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { alertname: 'DiskFull' } }] } as const

const withAnnotations = (annotations: object) => ({ ...request, payload: [{ ...request.payload[0], annotations }] })

test.each([
  ['a new alert', []],
  ['a changed annotation', [withAnnotations({ summary: '91 % full' })]],
])('the response waits until %s is on disk', async (_, earlier) => {
  const { storage, disk } = faultyStorage()
  const { server, alerts } = apiFixture({ storage })
  for (const each of earlier) await server.inject(each)
  const write = Promise.withResolvers<void>()
  disk.hold = write.promise
  let status: number | undefined
  const received = new Promise((resolve) => alerts.subscribe(resolve))
  const response = server
    .inject(withAnnotations({ summary: '99 % full' }))
    .then(({ statusCode }) => (status = statusCode))
  await received
  for (let turn = 0; turn < 10; turn++) await settle()
  expect(status).toBeUndefined()
  write.resolve()
  expect(await response).toBe(200)
  expect(apiFixture({ storage }).alerts.size).toBe(1)
})

test('an alert that cannot be written gets an error', async () => {
  const { storage, disk } = faultyStorage()
  disk.isFull = true
  const response = await apiFixture({ storage }).server.inject(request)
  expect([response.statusCode, response.body]).toEqual([500, expect.stringContaining('no space left')])
})

test('an invalid annotation name is rejected after a valid alert with the same label names', async () => {
  const { server, alerts } = apiFixture()
  const payload = [
    { labels: { alertname: 'Valid' }, annotations: { summary: 'a' } },
    { labels: { alertname: 'Invalid' }, annotations: { '': 'a' } },
  ]
  const response = await server.inject({ ...request, payload })
  expect([response.statusCode, response.body]).toEqual([400, expect.stringContaining('invalid annotations')])
  expect(alerts.size).toBe(1)
})
