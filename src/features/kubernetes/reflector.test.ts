import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { KubernetesError, type WatchEvent } from './kubernetes-api.ts'
import { Reflector } from './reflector.ts'

const object = (name: string, resourceVersion = '', generation = 1) => ({
  metadata: { name, resourceVersion, generation },
})
const page = (resourceVersion: string, name: string, next = '') => ({
  metadata: { resourceVersion, continue: next },
  items: [object(name)],
})
const down = new Error('connection refused')

/** Answers the requests of a reflector for ten minutes. The request after the last answer hangs. */
async function play(answers: readonly unknown[]) {
  const clock = new ManualClock(0)
  const requests: string[] = []
  const answer = async <T>(path: string): Promise<T> => {
    const query = new URLSearchParams(path.split('?')[1])
    const request = query.has('watch') ? `watch ${query.get('resourceVersion')}` : `list ${query.get('continue')}`
    const next = answers[requests.push(`${clock.now() / 1000}s ${request}`.trim()) - 1] ?? new Promise(() => {})
    if (next instanceof Error) throw next
    return next as T
  }
  async function* watch(path: string) {
    yield* await answer<WatchEvent[]>(path)
  }
  let changes = 0
  using reflector = new Reflector({
    api: { get: answer, watch },
    clock,
    path: '/things',
    labelSelector: '',
    onChange: () => changes++,
  })
  await reflector.started
  await clock.advance(600_000)
  const names = reflector.objects && [...reflector.objects.keys()]
  return { requests: requests.join(', '), names, problem: reflector.problem, changes }
}

test.each([
  [
    'a list in pages',
    [page('5', 'a', 'more'), page('5', 'b')],
    { requests: '0s list, 0s list more, 0s watch 5', names: ['a', 'b'], changes: 1 },
  ],
  ['an incomplete list does not count', [page('5', 'a', 'more'), down], { names: undefined }],
  [
    'a watch that ends continues after its last event',
    [
      page('5', 'a'),
      [
        { type: 'ADDED', object: object('b', '6') },
        { type: 'DELETED', object: object('a', '7') },
      ],
    ],
    { requests: '0s list, 0s watch 5, 1s watch 7', names: ['b'] },
  ],
  [
    'a bookmark only moves the version',
    [page('5', 'a'), [{ type: 'BOOKMARK', object: object('', '9') }]],
    { requests: '0s list, 0s watch 5, 1s watch 9', names: ['a'], changes: 1 },
  ],
  ['a new status is no change', [page('5', 'a'), [{ type: 'MODIFIED', object: object('a', '6') }]], { changes: 1 }],
  ['a new spec is a change', [page('5', 'a'), [{ type: 'MODIFIED', object: object('a', '6', 2) }]], { changes: 2 }],
  [
    'after 410 Gone, a list finds what was missed',
    [page('5', 'a'), [{ type: 'ERROR', object: { code: 410 } }], page('9', 'b')],
    { requests: '0s list, 0s watch 5, 1s list, 1s watch 9', names: ['b'] },
  ],
  ['410 Gone is no problem', [page('5', 'a'), new KubernetesError(410, 'gone')], { problem: undefined }],
  [
    'an outage keeps the objects, and backs off',
    [page('5', 'a'), ...Array(6).fill(down)],
    {
      requests: '0s list, 0s watch 5, 1s list, 3s list, 7s list, 15s list, 31s list, 61s list',
      names: ['a'],
      problem: 'cannot watch /things: connection refused',
    },
  ],
  ['an outage ends', [down, page('5', 'a')], { names: ['a'], problem: undefined }],
  [
    'a missing definition',
    [new KubernetesError(404, 'not found')],
    { problem: expect.stringContaining('Install the CustomResourceDefinition') },
  ],
])('%s', async (_, answers, expected) => {
  expect(await play(answers)).toMatchObject(expected)
})
