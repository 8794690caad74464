// The schemas of the sections `heartbeats` and `outbound_heartbeat`.

import { httpConfigMember } from '../../../integrations/entry-members.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { member } from '../../../platform/schema/field.ts'
import { mapOf } from '../../../platform/schema/fields/collection-fields.ts'
import { checkLabelName, matchers } from '../../../platform/schema/fields/label-fields.ts'
import { type Decoded, object } from '../../../platform/schema/fields/object.ts'
import { duration, text, workingDirectoryPath } from '../../../platform/schema/fields/text-fields.ts'
import { secretHttpUrl } from '../../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../../platform/schema/only-one.ts'

const expected = {
  name: member(text, 'A unique name, which becomes the `heartbeat` label on the TocsinHeartbeatMissing alert.'),
  matchers: member(matchers, 'Selects the expected alert. It counts as a heartbeat each time it arrives as firing.'),
  expect_every: member(
    duration,
    'TocsinHeartbeatMissing fires when no heartbeat has arrived for this long. At least 1s.',
  ),
  labels: member(
    mapOf(text, { key: checkLabelName }),
    'Additional labels for TocsinHeartbeatMissing, used to route it.',
  ),
  annotations: member(
    mapOf(text, { key: checkLabelName }),
    'Annotations for TocsinHeartbeatMissing. `summary` and `description` have defaults.',
  ),
}

export type HeartbeatConfig = Decoded<typeof expected>

export const heartbeatConfig = object<typeof expected, HeartbeatConfig>('a heartbeat', expected, {
  finish(value, report) {
    if (value.name === '') report('name', 'this heartbeat has no name', 'Add name.')
    if (value.matchers.length === 0)
      report('matchers', 'this heartbeat has no matchers', 'Add matchers, such as [alertname="Watchdog"].')
    if (value.expectEvery < second)
      report('expect_every', 'expect_every must be at least 1s', 'Set expect_every, such as 5m.')
    for (const name of ['alertname', 'heartbeat']) {
      if (value.labels.has(name)) report('labels', `Tocsin sets the label "${name}" itself`, 'Remove the label.')
    }
    return value
  },
})

const outbound = {
  url: member(secretHttpUrl, 'The URL to request with GET.'),
  url_file: member(
    workingDirectoryPath,
    'A file that contains the URL, read for each request. Relative paths start at the working directory.',
  ),
  interval: member(duration, 'The time between requests. At least 1s.', { initial: minute }),
  http_config: httpConfigMember,
}

export type OutboundHeartbeatConfig = Decoded<typeof outbound>

export const outboundHeartbeatConfig = object<typeof outbound, OutboundHeartbeatConfig>(
  'the outbound heartbeat',
  outbound,
  {
    finish(value, report) {
      if (value.url === undefined && value.urlFile === '')
        report(undefined, 'the outbound heartbeat has no url', 'Add url or url_file.')
      checkOnlyOne(value, ['url', 'url_file'], report)
      if (value.interval < second) report('interval', 'interval must be at least 1s', 'Set interval, such as 1m.')
      return value
    },
  },
)
