// PagerDuty's keys in the `global` section.

import { member } from '../../platform/schema/field.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const pagerdutyGlobals = {
  pagerduty_url: member(httpUrl, 'The URL of PagerDuty’s Events API v2.', {
    initial: 'https://events.pagerduty.com/v2/enqueue',
  }),
} as const
