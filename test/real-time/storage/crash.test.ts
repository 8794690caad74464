// Kills the process at random instants under load, and checks what it had acknowledged.

import { expect, test } from 'vitest'
import { crashRun } from '../../support/crash/crash-run.ts'

test('everything that was answered with 200 survives kill -9, and is notified once and in time', async () => {
  const { kills, alerts, silences, notifications, ...report } = await crashRun({ seconds: 45 })
  expect(report).toMatchObject({
    failedStarts: [],
    complaints: [],
    lostAlerts: [],
    lostSilences: [],
    lostLogEntries: [],
    lostNotifications: [],
    repeats: [],
    earlyFlushes: [],
    oversizedDirectories: [],
  })
  expect(report.uncertainRepeats).toBeLessThanOrEqual(report.openAtKills)
  expect(kills).toBeGreaterThan(8)
  expect(alerts).toBeGreaterThan(100)
  expect(silences).toBeGreaterThan(10)
  expect(notifications).toBeGreaterThan(100)
})
