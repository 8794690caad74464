import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { editRoutes, lineEdit } from './edit-routes.ts'

const child = { matchers: ['alertname="A"', 'instance=~"a|b"'], repeat_interval: '24h' }
const addChild = 'routes:\n  - matchers: [alertname="A", instance=~"a|b"]\n    repeat_interval: 24h'

test.each([
  ['without routes', 2, 'route:\n  receiver: a # own\n\n# next\nreceivers: []\n', []],
  [
    'with routes',
    2,
    'route:\n    routes:\n        - receiver: b\n          matchers:\n            - x=y\n    receiver: a\n',
    [{}],
  ],
  ['with a list that is not indented', 2, '"route":\n  "routes":\n  - "receiver": "b"', [{}]],
  ['with an empty list', 2, 'route:\n  routes: []\n', []],
  ['with a list in one line', 2, 'route:\n  receiver: a\n  routes: [{ receiver: b }, ]\n', [{}]],
  ['in one line', 1, 'route: { receiver: a }\r\nreceivers: []\r\n', []],
  ['that ends with a block of text', 2, 'route:\n  receiver: >-\n    a\nreceivers: []\n', []],
])('the lines for a route %s load where they say', (_, line, text, others) => {
  const { after = 0, replaces = 0, lines = '' } = lineEdit(text, { line, yaml: addChild }) ?? {}
  const pasted = parse(text.split('\n').toSpliced(after, replaces, lines).join('\n'))
  expect(pasted.route.routes).toMatchObject([...others, child])
  expect(pasted).toMatchObject({ ...parse(text), route: { ...parse(text).route, routes: expect.anything() } })
})

test.each([
  ['  - group_by:\n    - a\n    - b\n    receiver: b\n', '  - group_by: [c]\n    receiver: b\n'],
  ['  - { group_by: [a], receiver: b }\n', '  - { group_by: [c], receiver: b }\n'],
  ['  - receiver: b\n  - receiver: c\n', '  - receiver: b\n    group_by: [c]\n  - receiver: c\n'],
])('a key is set in %j', (before, after) => {
  const start = 'route:\n  routes:\n'
  expect(editRoutes(start + before, [{ line: 3, yaml: 'group_by: [c]' }])).toBe(start + after)
})
