// What the Status page says about each way in which the server can be broken (src/model/conditions.ts).

import { t } from '@lingui/core/macro'
import type { ConditionName } from '../../../model/conditions.ts'

interface ConditionText {
  readonly title: string
  readonly advice: string
}

/** Returns the texts by condition. A condition has none if `Problems` shows it with details of its own. */
export function conditionTexts(): Readonly<Record<ConditionName, ConditionText | undefined>> {
  return {
    TocsinAlertsRefused: {
      title: t`Alerts are being refused`,
      advice: t`No one is notified of the alerts of these clients. Correct their address, scheme or credentials, or the web configuration. Alerts that were firing stay so meanwhile.`,
    },
    TocsinWebConfigurationRefused: {
      title: t`The web configuration is invalid`,
      advice: t`The last valid one is still in effect, but the next start would fail. Correct the file. It needs no reload.`,
    },
    TocsinNotificationsFailing: {
      title: t`Notifications fail`,
      advice: t`Correct the errors that the table of receivers shows.`,
    },
    TocsinDeadLetters: {
      title: t`Notifications were not delivered`,
      advice: t`Correct the cause. Then send the dead letters again, or discard them.`,
    },
    TocsinFallbackActive: {
      title: t`A fallback stands in`,
      advice: t`Correct the errors that the table of receivers shows.`,
    },
    TocsinScheduleFailing: {
      title: t`Schedules cannot create their silences`,
      advice: t`The calendar of silences has the reasons.`,
    },
    TocsinConfigurationsDiffer: {
      title: t`These replicas have another configuration`,
      advice: t`One alert may open two incidents. Give all replicas the same file, and reload each.`,
    },
    TocsinInternalErrors: {
      title: t`Tocsin has hit a bug`,
      advice: t`Check that notifications arrive, and report the bug with its stack trace from the log. This warning ends 15 minutes after the last error.`,
    },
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
