import { expect, test, vi } from 'vitest'
import { KubernetesError } from './kubernetes-api.ts'
import { ResourceParts } from './resource-parts.ts'

const spec = {
  route: { receiver: 'r' },
  receivers: [{ name: 'r', slackConfigs: [{ apiURL: { name: 's', key: 'k' } }] }],
}
const snapshot = {
  resources: [{ metadata: { namespace: 'db', name: 'a' }, spec }],
  isPending: (namespace: string) => namespace === 'web',
}

async function converted() {
  const get = vi.fn().mockResolvedValue({ data: { k: btoa('http://x/') } })
  const parts = new ResourceParts({ namespace: 'monitoring', get }, 'OnNamespace')
  await parts.update(snapshot, false)
  return { get, parts, first: parts.list([])[0] }
}

test('only a resync reads secrets again, and unchanged ones cause no load', async () => {
  const { get, parts, first } = await converted()
  await parts.update(snapshot, false)
  await parts.update(snapshot, true)
  expect(get.mock.calls).toEqual(Array(2).fill(['/api/v1/namespaces/db/secrets/s']))
  expect(parts.list([])[0]).toBe(first)
})

test("a failure of the server is not the resource's fault", async () => {
  const { get, parts, first } = await converted()
  get.mockRejectedValue(new KubernetesError(503, 'busy'))
  expect(await parts.update(snapshot, true)).toBe('cannot read the secrets of AlertmanagerConfig db/a: busy')
  expect(parts.list([])[0]).toBe(first)
})

test('a stored resource stays only until its namespace has been listed', async () => {
  const { parts } = await converted()
  expect(parts.list(['AlertmanagerConfig web/a', 'AlertmanagerConfig db/deleted', 'web/a.yml'])).toMatchObject([
    { name: 'AlertmanagerConfig db/a' },
    { name: 'AlertmanagerConfig web/a', text: undefined, problems: [] },
  ])
})
