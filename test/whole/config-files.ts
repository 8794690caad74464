// Writes the configuration of a scenario as the files that Tocsin reads.

import {
  configuredName,
  type Integration,
  people,
  quietTimes,
  type Receiver,
  type Route,
  type Scenario,
  type Setup,
} from './scenario.ts'

/** Returns the text of the main file, and that of the part if there is one. JSON is YAML. */
export function configFiles(setup: Setup, { lifetime }: Scenario): { main: string; part: string | undefined } {
  const { routes = [], receivers, heartbeat, remindBefore } = setup
  const inPart = routes.filter(({ isPart }) => isPart)
  const isInPart = ({ name }: Receiver) => inPart.some(({ receiver }) => receiver === name)
  const linked = (receiver: Receiver): readonly object[] => {
    const { name, rota } = receiver
    if (rota === undefined) return [{ ...receiverOf(receiver), ...(setup.hasLinks && { acknowledge_links: true }) }]
    const receivers = rota.members.map((person) => `${name}-${person}`)
    const rotations = [{ from: '1970-01-01 00:00', every: `${rota.every}s`, receivers }]
    const { rota: _, ...options } = receiver
    return [
      ...(rota.form === 'removed' ? [] : [{ name: configuredName(setup, name), rota: { rotations } }]),
      ...people.flatMap((person) => linked({ ...options, name: `${name}-${person}` })),
    ]
  }
  const main = {
    global: { resolve_timeout: `${lifetime}s` },
    include: 'conf.d/*.yml',
    route: {
      receiver: receivers[0]?.name,
      group_by: [setup.groupBy],
      group_wait: `${setup.groupWait}s`,
      group_interval: `${setup.groupInterval}s`,
      repeat_interval: `${setup.repeatInterval}s`,
      ...stepsOf(setup),
      notify_resolved_when_muted: setup.notifyResolvedWhenMuted,
      routes: [
        ...(heartbeat ? [{ receiver: 'discard', matchers: ['alertname=Watchdog'], group_interval: '1d' }] : []),
        ...routes.filter(({ isPart }) => !isPart).map(routeOf),
      ],
    },
    receivers: [
      ...receivers.filter((receiver) => !isInPart(receiver)).flatMap(linked),
      { name: 'discard' },
      ...(remindBefore
        ? [receiverOf({ name: 'notices', integrations: [{ kind: 'webhook', sendResolved: true }] })]
        : []),
    ],
    time_intervals: [
      { name: 'quiet', time_intervals: setup.hasRota ? quietTimes.map(shiftOf) : [{ times: quietTimes.map(timesOf) }] },
    ],
    ...(setup.inhibits && {
      inhibit_rules: [{ source_matchers: ['alertname=DatabaseDown'], target_matchers: ['alertname=DiskFull'] }],
    }),
    ...(heartbeat && {
      heartbeats: [
        { name: 'one', matchers: ['alertname=Watchdog'], expect_every: `${heartbeat}s`, labels: { team: 'web' } },
      ],
    }),
    ...(setup.renotifies && { silence_defaults: { renotify: true } }),
    ...(remindBefore && {
      silence_events: [{ receiver: 'notices', events: ['expiring'], remind_before: `${remindBefore}s` }],
    }),
  }
  const part = { routes: inPart.map(routeOf), receivers: receivers.filter(isInPart).flatMap(linked) }
  const write = (file: object): string =>
    JSON.stringify(file, (key, value) =>
      key === 'receiver' || key === 'fallback' ? configuredName(setup, value) : value,
    )
  return { main: write(main), part: inPart.length === 0 ? undefined : write(part) }
}

function routeOf(route: Route): object {
  const { team, receiver, isMuted, isNight, spelling = 0 } = route
  return {
    receiver,
    matchers: [[`team=${team}`], [`team=~${team}|ops`], [`team=${team}`, 'env!=test']][spelling],
    continue: true,
    ...(isMuted && { mute_time_intervals: ['quiet'] }),
    ...(isNight && { active_time_intervals: ['quiet'] }),
    ...stepsOf(route),
  }
}

function stepsOf({ escalate }: Route | Setup): object | undefined {
  return escalate && { escalate: escalate.map(({ after, receiver }) => ({ after: `${after}s`, receiver })) }
}

function receiverOf({ name, integrations, fallback, limit, sendAcknowledged }: Receiver): object {
  return {
    name,
    ...Object.groupBy(
      integrations.map((each) => integrationOf(name, each)),
      (_, index) => `${integrations[index]?.kind.replace('2', '')}_configs`,
    ),
    ...(fallback && { fallback: fallback.receiver, fallback_after: `${fallback.after}s` }),
    ...(limit && { rate_limit: { notifications: limit.notifications, per: `${limit.per}s` } }),
    ...(sendAcknowledged && { send_acknowledged: true }),
  }
}

function integrationOf(receiver: string, { kind, sendResolved, maxAlerts }: Integration): object {
  const url = `http://receiver.test/${receiver}/${kind}`
  const webhook = { url, ...(maxAlerts && { max_alerts: maxAlerts }) }
  // The default texts of a resolution do not say that it goes to a step, which the oracle must know.
  const step = '{{ with .CommonAnnotations.tocsin_escalated_from }}ESCALATED from {{ . }}{{ end }}'
  const email = {
    to: `${receiver}@receiver.test`,
    from: `${receiver}@tocsin.test`,
    smarthost: 'receiver.test:25',
    threading: { enabled: true, thread_by_date: 'none' },
    headers: { 'X-Step': step },
  }
  const own = {
    webhook,
    webhook2: webhook,
    email,
    slack: { api_url: url, footer: step },
    pagerduty: { url, routing_key: 'key' },
  }
  return { ...own[kind], send_resolved: sendResolved }
}

function shiftOf([from, to]: readonly [number, number]): object {
  const start = new Date(Date.UTC(2026, 0, 1, 0, from)).toISOString().slice(0, 16)
  return { location: 'UTC', recurrence: { rrule: 'FREQ=DAILY', start, duration: `${to - from}m` } }
}

function timesOf([from, to]: readonly [number, number]): object {
  const text = (minutes: number) => new Date(minutes * 60_000).toISOString().slice(11, 16)
  return { start_time: text(from), end_time: text(to) }
}
