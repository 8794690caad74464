// What the Status page says about each way in which the server can be broken (src/model/conditions.ts).

import { t } from '@lingui/core/macro'
import type { ConditionName } from '../../../model/conditions.ts'

interface ConditionText {
  readonly title: string
  readonly advice: string
}

/** Returns the texts by condition. A condition has none if the page shows it with details of its own. */
export function conditionTexts(): Readonly<Record<ConditionName, ConditionText | undefined>> {
  return {
    TocsinAlertsRefused: {
      title: t`Alerts are being rejected`,
      advice: t`No one is notified of these clients' alerts. Fix their address, scheme or credentials, or the web configuration. Until then, alerts that were firing keep firing.`,
    },
    TocsinAlertFlood: {
      title: t`Memory is full, so new alerts of a flood are refused`,
      advice: t`No one is notified of the refused alerts. Fix their alerting rule, or give Tocsin more memory. A silence frees no memory.`,
    },
    TocsinNearCapacity: {
      title: t`The memory for alerts is nearly full`,
      advice: t`New alerts may soon be refused. Fix the alerting rule that sends the most, or give Tocsin more memory.`,
    },
    TocsinViewsRefused: {
      title: t`The views file is invalid`,
      advice: t`The last valid views are still in use, but a start would have none. Fix the file. No reload is needed.`,
    },
    TocsinWebConfigurationRefused: {
      title: t`The web configuration is invalid`,
      advice: t`The last valid one is still in effect, but the next start would fail. Fix the file. No reload is needed.`,
    },
    TocsinFallbackActive: {
      title: t`A fallback is standing in`,
      advice: t`Fix the errors of these receivers:`,
    },
    TocsinScheduleFailing: {
      title: t`Schedules cannot create their silences`,
      advice: t`See the silence calendar for the reasons.`,
    },
    TocsinConfigurationsDiffer: {
      title: t`These replicas have a different configuration`,
      advice: t`One alert may open two incidents. Give all replicas the same file, and reload each.`,
    },
    TocsinInternalErrors: {
      title: t`Tocsin has hit a bug`,
      advice: t`Check that notifications arrive, and report the bug with its stack trace from the log. This warning ends 15 minutes after the last error.`,
    },
    TocsinNotificationsFailing: undefined,
    TocsinDeadLetters: undefined,
    TocsinAlertsArriveEnded: undefined,
    TocsinConfigurationRefused: undefined,
    TocsinConfigurationPartRefused: undefined,
    TocsinKubernetesRequestsFailing: undefined,
    TocsinCannotWrite: undefined,
    TocsinDiskStalled: undefined,
    TocsinStateQuarantined: undefined,
    TocsinClusterDegraded: undefined,
    TocsinEngineDown: undefined,
    TocsinClockWrong: undefined,
  }
}
