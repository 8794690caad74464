// All scenarios, in the order in which they run. Each of them has rows in docs/performance.md.

import { month } from './month/month-scenario.ts'
import { openPage } from './page/open-page-scenario.ts'
import { pageInBrowser } from './page/page-scenario.ts'
import type { Scenario } from './scenario.ts'
import { checkConfig } from './scenarios/check-config.ts'
import { day } from './scenarios/day.ts'
import { hostLists } from './scenarios/host-lists.ts'
import { ingest } from './scenarios/ingest.ts'
import { largeConfigurations } from './scenarios/large-configurations.ts'
import { memory } from './scenarios/memory.ts'
import { noiseReport } from './scenarios/noise-report.ts'
import { notificationLatency, notificationsDue, notificationsSustained } from './scenarios/notifications.ts'
import { ordinary } from './scenarios/ordinary.ts'
import { reads } from './scenarios/reads.ts'
import { ready } from './scenarios/ready.ts'
import { reload } from './scenarios/reload.ts'
import { schedulesStart } from './scenarios/schedules-start.ts'
import { silencesMade } from './scenarios/silences-made.ts'
import { storms } from './scenarios/storm.ts'

export const scenarios: readonly Scenario[] = [
  day(1000),
  ready,
  ...ordinary,
  ...hostLists,
  ingest,
  reads,
  notificationsDue,
  notificationsSustained,
  notificationLatency,
  ...storms,
  silencesMade,
  reload,
  checkConfig,
  ...largeConfigurations,
  memory,
  pageInBrowser,
  openPage,
  noiseReport,
  schedulesStart,
  month('month-ordinary', 1000),
  month('month-large', 10_000),
]
