// The limits of Alertmanager's experimental Connect API (cmd/alertmanager/main.go of 0.35). Tocsin accepts them, so
// that it starts with the same command line.

import { duration, number } from '../../platform/command-line/flag-kinds.ts'

const unused = { default: '0', noEffect: 'Tocsin has no Connect API' }

const limit = number({ ...unused, whole: true })
const timeout = duration(unused)

export const connectFlags = {
  'api.connect.unary-concurrency': limit,
  'api.connect.stream-concurrency': limit,
  'api.connect.unary-timeout': timeout,
  'api.connect.stream-idle-timeout': timeout,
  'api.connect.stream-lifetime': timeout,
  'api.connect.read-max-bytes': limit,
  'api.connect.send-max-bytes': limit,
  'api.connect.max-request-body-bytes': limit,
}
