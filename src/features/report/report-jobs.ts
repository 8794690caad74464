// The job of the child process that makes a report: it counts, and then replays the advice. ReportWorkers starts it,
// and answers its calls.

import { Matcher } from '../../model/matchers/matcher.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { serverOf } from '../simulation/server-calls.ts'
import { decodeUpload, withPartsInForce } from '../simulation/uploaded-config.ts'
import { replayAdvice } from './advice/replay-advice.ts'
import { countHistory } from './count-history.ts'
import { scanPages } from './counts/scan-entries.ts'
import type { ReportSource } from './report-source.ts'
import type { ReportJobs } from './report-workers.ts'
import type { WireReportMessage } from './schema.ts'

const progressInterval: Duration = 200

/** @param clock the real time */
export function reportJobs(clock: Pick<Clock, 'now'>): ReportJobs {
  return {
    async makeReport({ upload, request, timeout }, callBack) {
      const deadline = clock.now() + timeout
      const { history, current, send } = serverOf<WireReportMessage>(callBack)
      const source: ReportSource = {
        config: withPartsInForce(decodeUpload(upload), upload),
        history,
        historyStart: await findStart(history, request.now),
        current: { [Symbol.asyncIterator]: current },
      }
      const query = {
        ...request,
        matchers: request.matchers.map(({ type, name, value }) => new Matcher(type, name, value)),
      }
      const counted = await countHistory(source, query)
      const chosen = [...counted.advice].slice(0, query.replays)
      let { report } = counted
      let reportedAt = 0
      for (const [index, [alertname, advice]] of chosen.entries()) {
        const onStep = (fraction: number): boolean => {
          const now = clock.now()
          if (now - reportedAt >= progressInterval) {
            reportedAt = now
            void send({ progress: (index + fraction) / chosen.length })
          }
          return now >= deadline
        }
        await send({ partial: report })
        if (onStep(0)) break
        const findings = await replayAdvice(source, {
          query,
          advice,
          names: counted.reach.relatedTo(alertname),
          onStep,
        })
        report = {
          ...report,
          alerts: report.alerts.map((alert) => (alert.alertname === alertname ? { ...alert, findings } : alert)),
        }
      }
      return report
    },
  }
}

/**
 * Only asks for kinds that are never repeated, because a repeated entry is retained for longer than the others of its
 * time.
 */
async function findStart(history: ReportSource['history'], to: Instant): Promise<Instant> {
  const kinds = ['server started', 'alert firing', 'alert resolved', 'notification sent'] as const
  for await (const { at } of scanPages(history, { kinds, after: { at: 0, id: 0 }, to }))
    if (at[0] !== undefined) return at[0]
  return to
}
