import { expect, test } from 'vitest'
import { notificationWith, sampleAlert } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import type { Silence } from '../../model/silence.ts'
import { zeroTimestamp } from '../../model/time/instant.ts'
import { Logger, type LogLevel } from '../../platform/telemetry/logger.ts'
import { logEvents } from './log-events.ts'

function invalidAlert(labels: Record<string, string>, times = {}): TocsinEvent {
  const alert = sampleAlert({ labels: LabelSet.fromRecord(labels), ...times })
  return { type: 'alert invalid', apiVersion: 'v2', alert, reason: 'wrong' }
}

const labels = LabelSet.fromRecord({ alertname: 'Down', job: 'db' })
const alert = sampleAlert({ labels })
const notification = notificationWith({ flush: 3, alerts: [alert] })
const silence: Silence = {
  id: 'id-1',
  matchers: [new Matcher('=', 'a', 'b'), new Matcher('=~', 'c', 'd|e')],
  startsAt: zeroTimestamp,
  endsAt: zeroTimestamp,
  updatedAt: zeroTimestamp,
  createdBy: 'me',
  comment: 'later',
  annotations: LabelSet.empty,
}
const integration = { receiver: 'team', name: 'webhook', index: 0 }
const loaded: TocsinEvent = {
  type: 'config loaded',
  file: 'x.yml',
  hash: 1,
  receivers: ['team', 'other'],
  integrations: [{ receiver: 'team', name: 'webhook', index: 0 }],
  inhibitRules: 0,
  warnings: ['careful'],
  at: 0,
}
const refused: TocsinEvent = { type: 'config refused', file: 'x.yml', error: 'no route', at: 0 }
const failedAttempt = (error: string, attempt: number): TocsinEvent => {
  return {
    type: 'notification attempted',
    integration,
    groupKey: '{}:{}',
    alerts: [alert],
    attempt,
    took: 1,
    error,
    retry: true,
  }
}
const sent = (attempts: number): TocsinEvent => {
  return {
    type: 'notification sent',
    integration,
    notification,
    reason: 'first notification',
    alerts: [alert],
    attempts,
    took: 1,
    leftOut: [],
  }
}

interface Settings {
  readonly level?: LogLevel
  readonly silences?: boolean
}

/** Returns the log lines for the events, without the time. */
function linesOf(
  events: readonly TocsinEvent[],
  { level = 'info', silences = false }: Settings = {},
): readonly string[] {
  const clock = new ManualClock()
  const bus = new EventBus((error) => {
    throw error
  })
  const lines: string[] = []
  const sink = { write: (line: string) => lines.push(line.replace(/^time=\S+ /, '')) }
  logEvents({ bus, silences, logger: new Logger({ level, format: 'logfmt', clock, sink }) })
  for (const event of events) bus.emit(event)
  return lines
}

test.each<[what: string, events: readonly TocsinEvent[], lines: readonly string[], settings?: Settings]>([
  [
    'a configuration and its warnings',
    [loaded],
    [
      'level=WARN msg="Configuration warning" file=x.yml warning=careful',
      'level=INFO msg="Configuration loaded" file=x.yml receivers=2 integrations=1 inhibitRules=0',
    ],
  ],
  [
    'a bug that repeats, and another one',
    ['a', 'a', 'b'].map((name) => ({ type: 'bug reported', where: 'delivery', stack: `TypeError\nat ${name}` })),
    ['a', 'b'].map(
      (name) =>
        `level=ERROR msg="Unexpected exception. Please report this bug" where=delivery stack="TypeError\\nat ${name}"`,
    ),
  ],
  [
    'a broken assertion',
    [{ type: 'assertion failed', claim: 'it holds' }],
    ['level=ERROR msg="Assertion failed. Please report this bug" claim="it holds"'],
  ],
  [
    'a configuration refused at the start',
    [refused],
    ['level=ERROR msg="Configuration refused" file=x.yml err="no route"'],
  ],
  [
    'a configuration refused later: one line for each line of the report',
    [loaded, { ...refused, error: 'x.yml:1:2: bad\n  1 | a: b\n    | ^\n' }],
    [
      'level=ERROR msg="Configuration refused, keeping the previous one" file=x.yml',
      'level=ERROR msg="x.yml:1:2: bad"',
      'level=ERROR msg="  1 | a: b"',
      'level=ERROR msg="    | ^"',
    ],
    { level: 'error' },
  ],
  [
    'failed attempts: one line for each error',
    [failedAttempt('refused', 1), failedAttempt('refused', 2), failedAttempt('timeout', 3)],
    [
      'level=WARN msg="Notification attempt failed, will retry" receiver=team integration=webhook[0] group={}:{} attempts=1 err=refused',
      'level=WARN msg="Notification attempt failed, will retry" receiver=team integration=webhook[0] group={}:{} attempts=3 err=timeout',
    ],
  ],
  [
    'sent after retries, then the same error again',
    [failedAttempt('refused', 1), sent(2), failedAttempt('refused', 1)],
    [
      'level=WARN msg="Notification attempt failed, will retry" receiver=team integration=webhook[0] group={}:{} attempts=1 err=refused',
      'level=INFO msg="Notification sent" receiver=team integration=webhook[0] group={}:{} alerts=1 attempts=2 reason="first notification"',
      'level=WARN msg="Notification attempt failed, will retry" receiver=team integration=webhook[0] group={}:{} attempts=1 err=refused',
    ],
  ],
  ['sent at once: not at info', [sent(1)], []],
  [
    'sent at once: at debug',
    [sent(1)],
    [
      'level=DEBUG msg="Notification sent" receiver=team integration=webhook[0] group={}:{} alerts=1 attempts=1 reason="first notification"',
    ],
    { level: 'debug' },
  ],
  [
    'a failed notification',
    [
      {
        type: 'notification failed',
        integration,
        groupKey: '{}:{}',
        alerts: [alert],
        reason: 'serverError',
        error: 'status 503',
        lastError: 'status 503',
        attempts: 4,
      },
    ],
    [
      'level=ERROR msg="Notification failed" receiver=team integration=webhook[0] group={}:{} attempts=4 reason=serverError err="status 503"',
    ],
  ],
  [
    'errors of clients: at most one line in ten seconds',
    [invalidAlert({}), invalidAlert({}), { type: 'alert limited', alertname: 'Down' }],
    [
      'level=WARN msg="Invalid alert refused" err=wrong alertname="" labels={}',
      'level=WARN msg="Alert dropped, --alerts.per-alertname-limit is reached" alertname=Down',
    ],
  ],
  [
    'an invalid alert: its name, the start of its labels, and times in the wrong order',
    [
      invalidAlert(
        { alertname: 'Down', path: 'x'.repeat(300) },
        { startsAt: { at: 2, text: 'two' }, endsAt: { at: 1, text: 'one' } },
      ),
    ],
    [
      `level=WARN msg="Invalid alert refused" err=wrong alertname=Down labels="{path=\\"${'x'.repeat(200)}\\"}" startsAt=two endsAt=one`,
    ],
  ],
  ['silences: not at info', [{ type: 'silence set', silence, previous: undefined }], []],
  [
    'silences: with --log.silences',
    [
      { type: 'silence set', silence, previous: undefined },
      { type: 'silence set', silence, previous: silence },
      { type: 'silence expired', silence },
      { type: 'silence removed', id: 'id-1' },
    ],
    ['Silence created', 'Silence changed', 'Silence expired'].map(
      (message) =>
        `level=INFO msg="${message}" id=id-1 createdBy=me comment=later startsAt=0001-01-01T00:00:00Z endsAt=0001-01-01T00:00:00Z matchers="{a=\\"b\\",c=~\\"d|e\\"}"`,
    ),
    { silences: true },
  ],
  [
    'storage',
    [
      { type: 'storage opening', directory: 'data/', bytes: 31_420_000 },
      { type: 'storage failed', file: 'a.db', tables: ['silences', 'log'], error: 'disk full' },
      { type: 'storage failed', file: 'a.db', tables: ['silences'], error: 'disk full' },
      { type: 'storage failed', file: 'b.db', tables: [], error: 'disk full' },
      { type: 'storage recovered', file: 'a.db' },
      { type: 'storage failed', file: 'a.db', tables: ['silences'], error: 'disk full' },
      { type: 'storage quarantined', file: 'a.db', to: 'a.db.damaged', error: 'not a database', recoveredRows: 7 },
      { type: 'quarantined file deleted', file: 'a.db.damaged', bytes: 5 },
      { type: 'state maintained', of: 'silences', took: 1, removed: 0, error: 'disk full' },
    ],
    [
      'level=INFO msg="Reading the stored state" directory=data/ megabytes=32',
      'level=ERROR msg="Storage failed" file=a.db tables="silences log" err="disk full"',
      'level=ERROR msg="Storage failed" file=b.db err="disk full"',
      'level=INFO msg="Storage recovered" file=a.db',
      'level=ERROR msg="Damaged data quarantined" file=a.db to=a.db.damaged err="not a database" recoveredRows=7',
      'level=INFO msg="Old quarantined file deleted" file=a.db.damaged bytes=5',
      'level=ERROR msg="Garbage collection failed" of=silences err="disk full"',
    ],
  ],
  [
    'the life of an alert, at debug',
    [
      { type: 'alert changed', alert, previous: undefined, now: 0 },
      { type: 'group opened', groupKey: '{}:{}', receiver: 'team', groups: 1 },
      { type: 'group flushed', notification },
      {
        type: 'notification stopped',
        reason: 'silenced',
        notification,
        alerts: [{ fingerprint: '1', by: ['id-1'] }],
      },
    ],
    [
      'level=DEBUG msg="Alert received" alert="{alertname=\\"Down\\", job=\\"db\\"}" startsAt=0001-01-01T00:00:00Z endsAt=0001-01-01T00:00:00Z',
      'level=DEBUG msg="Group opened" group={}:{} receiver=team',
      'level=DEBUG msg="Group flushed" group={}:{} receiver=team flush=3 alerts=1',
      'level=DEBUG msg="Notification stopped" reason=silenced group={}:{} receiver=team alerts=1 by=[id-1]',
    ],
    { level: 'debug' },
  ],
])('the log lines for %s', (_, events, lines, settings) => {
  expect(linesOf(events, settings)).toEqual(lines)
})

test('suppressed lines are counted on the next line', async () => {
  const clock = new ManualClock()
  const bus = new EventBus()
  const lines: string[] = []
  const sink = { write: (line: string) => lines.push(line.replace(/^time=\S+ /, '')) }
  logEvents({ bus, silences: false, logger: new Logger({ level: 'info', format: 'logfmt', clock, sink }) })
  for (let i = 0; i < 5; i++) bus.emit({ type: 'alert limited', alertname: 'Down' })
  await clock.advance(10_000)
  bus.emit({ type: 'alert limited', alertname: 'Down' })
  expect(lines.map((line) => line.replace(/^.* alertname/, 'alertname'))).toEqual([
    'alertname=Down',
    'alertname=Down suppressed=4',
  ])
})

test('at level info there is no listener for events of every alert', () => {
  const clock = new ManualClock()
  const bus = new EventBus()
  const logger = new Logger({ level: 'info', format: 'logfmt', clock, sink: { write: () => {} } })
  const stop = logEvents({ bus, silences: false, logger })
  expect(bus.hasListeners('alert changed')).toBe(false)
  stop()
  expect(bus.hasListeners('config loaded')).toBe(false)
})
