import { expect, test } from 'vitest'
import { correctMatcher } from './correct-matcher.ts'
import { parseMatcher } from './matcher-parser.ts'

const known = new Map([
  ['alertname', ['DiskFull']],
  ['pod', ['checkout-7d9f8']],
  ['instance', ['db-1:9100', 'db-10:9100', 'db-2:9100', 'db-2:9187']],
  ['node', ['web-1']],
  ['address', ['10.0.12.5', '110.0.1.5']],
])

test.each([
  ['alertnmae="DiskFull"', 'alertname="DiskFull"'],
  ['alertname="diskfull"', 'alertname="DiskFull"'],
  ['alertnmae="DsikFull"', 'alertname="DiskFull"'],
  ['pod="checkout-.*"', 'pod=~"checkout-.*"'],
  ['pod="checkout-*"', 'pod=~"checkout-.*"'],
  ['instance="db-1*"', 'instance=~"db-1.*"'],
  ['instance="cache-*"', 'instance=~"cache-.*"'],
  ['instance!="db-1*"', 'instance!~"db-1.*"'],
  ['instance=~"db-1*:9100"', 'instance=~"db-1.*:9100"'],
  ['instance=~"db-[0-9]*:9100"', undefined],
  ['node=~"web-1*"', undefined],
  ['alertname="DiskFull|Lag"', 'alertname=~"DiskFull|Lag"'],
  ['pod=~"checkout"', 'pod=~"checkout.*"'],
  ['pod="orders("', undefined],
  ['instance="db-1"', 'instance="db-1:9100"'],
  ['instance="db-2"', 'instance=~"db-2:9100|db-2:9187"'],
  ['instance=~"db-1|db-10:9100"', 'instance=~"db-10:9100|db-1:9100"'],
  ['instance=~"db.1|db.2"', 'instance=~"(db.1|db.2):.*"'],
  ['pod=~"check.ut|orders"', 'pod=~"(check.ut|orders).*"'],
  ['node="web-1:9100"', 'node="web-1"'],
  ['host="web-1"', 'node="web-1"'],
  ['alertname="db-1"', 'instance="db-1:9100"'],
  ['instance="db-9"', 'instance=~"db-9([.:].+)?"'],
  ['instance="db-1:9100"', undefined],
  ['instance="db-3:9100"', undefined],
  ['node="web-2"', undefined],
  ['node!="web-1"', undefined],
  ['address="10.0.1.*"', 'address=~"10\\\\.0\\\\.1\\\\..*"'],
  ['address=~"10.0.1.*"', 'address=~"10\\\\.0\\\\.1\\\\..*"'],
  ['address=~"10\\\\.0\\\\.1\\\\..*"', undefined],
  ['instance=~"db-1"', 'instance=~"db-1:.*"'],
  ['alertname=~"DiskFull|DiskFill"', undefined],
  ['customer="acme"', undefined],
])('%s', (typed, meant) => {
  expect(correctMatcher(parseMatcher(typed, 'fallback'), known)?.toString()).toBe(meant)
})
