import { expect, test } from 'vitest'
import { apiFixture } from '../../../../test/support/api-fixture.ts'
import { settle } from '../../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../../test/support/storage/faulty-storage.ts'

const request = { method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { alertname: 'DiskFull' } }] } as const

test('the response waits until a new alert is on disk', async () => {
  const { storage, disk } = faultyStorage()
  const { server, alerts } = apiFixture({ storage })
  const write = Promise.withResolvers<void>()
  disk.hold = write.promise
  let status: number | undefined
  const response = server.inject(request).then(({ statusCode }) => (status = statusCode))
  while (alerts.size === 0) await settle()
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
