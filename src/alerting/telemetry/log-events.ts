// Writes log lines for events. This file decides the level and the text of each event's line.

import type { ClientRef, EventOf } from '../../model/events/event.ts'
import type { EventBus, Listeners } from '../../model/events/event-bus.ts'
import { type IntegrationRef, integrationFields, integrationName } from '../../model/integration-name.ts'
import { alertNameLabel, LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { second } from '../../model/time/instant.ts'
import type { Logger } from '../../platform/telemetry/logger.ts'
import { logDeliveries } from './log-deliveries.ts'

export interface LogListenerOptions {
  readonly bus: EventBus
  readonly logger: Logger
  /** True to log silences at level info instead of debug (--log.silences). */
  readonly silences: boolean
}

/** Starts to log events. Returns a function that stops the logging. */
export function logEvents(options: LogListenerOptions): () => void {
  const topics = [
    logBugs,
    logConfig,
    logNotifications,
    logDeliveries,
    logRefusals,
    logSilences,
    logAccess,
    logStorage,
    logCluster,
  ]
  // These events occur for every alert and group. Without listeners they cost almost no time, so listen only if they
  // are logged.
  if (options.logger.isEnabled('debug')) topics.push(logDetails)
  return options.bus.listen(...topics.map((topic) => topic(options)))
}

/** Each bug has its own throttle, so that one that occurs with every alert does not hide another. */
function logBugs({ logger }: LogListenerOptions): Listeners {
  const byOrigin = new Map<string, Logger>()
  return {
    'assertion failed': ({ claim }) => logger.error('Assertion failed. Please report this bug', { claim }),
    'bug reported': ({ where, stack }) => {
      // The class and two frames, because the first may be a built-in function such as JSON.parse.
      const origin = [where, ...stack.split('\n', 3)].join()
      const throttled = byOrigin.getOrInsertComputed(origin, () => logger.throttled())
      throttled.error('Unexpected exception. Please report this bug', { where, stack })
    },
  }
}

/** The maximum number of log lines for the error of a refused configuration. Further lines are only counted. */
const maxErrorLines = 200

function logConfig({ logger }: LogListenerOptions): Listeners {
  let isLoaded = false
  let lastWarnings = new Set<string>()
  return {
    'config loaded': ({ file, receivers, integrations, inhibitRules, warnings, isPartial }) => {
      isLoaded = true
      for (const warning of warnings)
        if (!isPartial || !lastWarnings.has(warning)) logger.warn('Configuration warning', { file, warning })
      lastWarnings = new Set(warnings)
      logger.info('Configuration loaded', {
        file,
        receivers: receivers.length,
        integrations: integrations.length,
        inhibitRules,
      })
    },
    'config part refused': ({ part: { name, inForce, error } }) => {
      const consequence = inForce === 'none' ? 'leaving it out' : 'keeping its last good version'
      logger.error(`Part of the configuration refused, ${consequence}`, { part: name, err: error })
    },
    'config refused': ({ file, error }) => {
      const message = isLoaded ? 'Configuration refused, keeping the previous one' : 'Configuration refused'
      const lines = error.split('\n')
      if (lines.length === 1) {
        logger.error(message, { file, err: error })
        return
      }
      // Each line of the error is logged separately. In a single value, the carets (^) would not be below the text that
      // they point to.
      logger.error(message, { file })
      for (const line of lines.slice(0, maxErrorLines)) if (line.trim() !== '') logger.error(line)
      if (lines.length > maxErrorLines) logger.error(`… and ${lines.length - maxErrorLines} more lines`)
    },
  }
}

function logNotifications({ logger }: LogListenerOptions): Listeners {
  // The last logged error of each integration and group. If a retry fails with the same error, the error is not logged
  // again. Alertmanager does the same (notify/retry_stage.go).
  const lastErrors = new Map<string, string>()
  const keyOf = (groupKey: string, ref: IntegrationRef): string =>
    `${ref.receiver}\0${integrationName(ref)}\0${groupKey}`
  return {
    'route label failed': ({ groupKey, label, error }) =>
      logger.error('Rendering a route label failed', { group: groupKey, label, err: error }),
    'notification attempted': ({ integration, groupKey, attempt, error, retry }) => {
      if (error === undefined || retry !== true) return
      const key = keyOf(groupKey, integration)
      if (lastErrors.get(key) === error) return
      lastErrors.set(key, error)
      const fields = { ...integrationFields(integration), group: groupKey, attempts: attempt, err: error }
      logger.warn('Notification attempt failed, will retry', fields)
    },
    'attempt unanswered': ({ integration, notification, isFirst }) => {
      if (!isFirst) return
      const message = 'A service has not answered for 10 s: check that it runs, and the network on the way'
      logger.warn(message, { ...integrationFields(integration), group: notification.groupKey })
    },
    'notification sent': ({ integration, notification, alerts, attempts, reason, problem }) => {
      const hasFailed = lastErrors.size > 0 && lastErrors.delete(keyOf(notification.groupKey, integration))
      const isRecovery = hasFailed || attempts > 1
      if (problem !== undefined) {
        const fields = { ...integrationFields(integration), group: notification.groupKey, reason: problem.reason }
        logger.error('Notification sent only in part', { ...fields, err: problem.error })
      }
      if (!isRecovery && !logger.isEnabled('debug')) return
      const fields = {
        ...integrationFields(integration),
        group: notification.groupKey,
        alerts: alerts.length,
        attempts,
        reason,
      }
      logger.log(isRecovery ? 'info' : 'debug', 'Notification sent', fields)
    },
    'remainder sent': ({ integration, notification: { groupKey }, problem }) => {
      lastErrors.delete(keyOf(groupKey, integration))
      const fields = { ...integrationFields(integration), group: groupKey, err: problem?.error }
      logger.info('A deferred mail was delivered', fields)
    },
    'notification failed': ({ integration, groupKey, reason, error, attempts, isRetried }) => {
      lastErrors.delete(keyOf(groupKey, integration))
      logger.error('Notification failed', {
        ...integrationFields(integration),
        group: groupKey,
        attempts,
        reason,
        err: error,
        next: isRetried && 'the retries go on while there is something to send',
      })
    },
  }
}

/**
 * Logs alerts that are refused or have no effect. The log lines are throttled, because clients can cause any number of
 * them.
 */
function logRefusals({ logger }: LogListenerOptions): Listeners {
  const invalid = logger.throttled()
  const limited = logger.throttled()
  const ended = logger.throttled()
  return {
    'alert received ended': ({ behind, isExtended }) => {
      if (!isExtended) return
      const message = 'Firing alerts arrive after their end: the clock of this server or of a client is wrong'
      ended.warn(message, { difference: `${behind / second}s` })
    },
    'alert invalid': ({ alert: { labels, startsAt, endsAt }, reason }) => {
      const times = endsAt.at < startsAt.at ? { startsAt: startsAt.text, endsAt: endsAt.text } : {}
      invalid.warn('Invalid alert refused', { err: reason, ...describeLabels(labels), ...times })
    },
    'alert limited': ({ alertname }) => {
      const message = 'Alert dropped, --alerts.per-alertname-limit is reached'
      limited.warn(message, { alertname })
    },
  }
}

/** Cuts the labels, because an alert may be invalid just for its size. */
function describeLabels(labels: LabelSet): Record<string, unknown> {
  const cut = (text: string): string => text.slice(0, 200).toWellFormed()
  const others = labels.names.slice(0, 30).filter((name) => name !== alertNameLabel)
  return {
    alertname: cut(labels.get(alertNameLabel)),
    labels: LabelSet.fromEntries(others.map((name) => [cut(name), cut(labels.get(name))])),
  }
}

function logSilences({ logger, silences }: LogListenerOptions): Listeners {
  const level = silences ? 'info' : 'debug'
  if (!logger.isEnabled(level)) return {}
  return {
    'silence set': ({ silence, previous }) =>
      logger.log(level, previous === undefined ? 'Silence created' : 'Silence changed', describeSilence(silence)),
    'silence expired': ({ silence }) => logger.log(level, 'Silence expired', describeSilence(silence)),
    'silence removed': ({ id }) => logger.debug('Silence removed', { id }),
  }
}

function describeSilence({ id, createdBy, comment, startsAt, endsAt, matchers }: Silence): Record<string, string> {
  return { id, createdBy, comment, startsAt: startsAt.text, endsAt: endsAt.text, matchers: `{${matchers.join(',')}}` }
}

/**
 * Logs who has changed something, and who was refused. Lines that clients without credentials can cause are throttled.
 */
function logAccess({ logger }: LogListenerOptions): Listeners {
  const denials = new Map<string, Logger>()
  const failures = logger.throttled()
  const who = ({ identity, address }: ClientRef) => ({ user: identity?.name, source: identity?.source, address })
  return {
    'write requested': ({ client, method, path, status, isPostOfAlerts }) => {
      const level = isPostOfAlerts || client.identity === undefined ? 'debug' : 'info'
      logger.log(level, 'Write requested', { ...who(client), method, path: path.slice(0, 200), status })
    },
    'silence set': ({ silence, author, overrideReason }) => {
      if (overrideReason !== undefined)
        logger.warn('Silence policy overridden', { user: author, id: silence.id, reason: overrideReason })
    },
    'session changed': ({ change, client }) =>
      logger.info(change === 'login' ? 'User logged in' : 'User logged out', who(client)),
    'access denied': ({ client, reason, message }) => {
      // The first request of every browser has no credentials.
      const level = reason === 'no credentials' ? 'debug' : 'warn'
      const throttled = denials.getOrInsertComputed(reason, () => logger.throttled())
      throttled.log(level, 'Access denied', { ...who(client), reason, err: message })
    },
    'identity provider failed': ({ source, error }) =>
      failures.error('The identity provider cannot be used', { source, err: error }),
  }
}

function logStorage({ logger }: LogListenerOptions): Listeners {
  // The log lines are throttled, because a disk that is nearly full may fail and recover with every other write.
  const failures = new Map<string, Logger>()
  const recoveries = logger.throttled()
  let hasWaited = false
  return {
    'storage locked': ({ directory, maxWait }) => {
      // A process that shuts down releases its files one after the other.
      if (hasWaited) return
      hasWaited = true
      logger.warn('Waiting for another process to release the data directory', { directory, maxWaitMs: maxWait })
    },
    'storage failed': ({ file, tables, error }) => {
      const throttled = failures.getOrInsertComputed(file, () => logger.throttled())
      const of = tables.join(' ') || undefined
      throttled.error('Storage failed', { file, tables: of, err: error })
    },
    'storage recovered': ({ file }) => {
      recoveries.info('Storage recovered', { file })
    },
    'storage stalled': ({ directory, isStalled }) => {
      if (isStalled)
        logger.error('The disk does not respond. Notifications go on, but changes cannot be stored', { directory })
      else logger.info('The disk responds again', { directory })
    },
    'storage opening': ({ directory, bytes, lostFile }) => {
      logger.info('Reading the stored state', { directory, megabytes: Math.ceil(bytes / 1_000_000) })
      if (lostFile) logger.warn('The silences are missing from the stored state: restore a backup', { file: lostFile })
    },
    'storage exposed': ({ files }) =>
      logger.warn('Other users may read stored data, and Tocsin cannot change that: run chmod o= on these files', {
        files: files.join(' '),
      }),
    'storage quarantined': ({ file, to, error, isTooLarge, recoveredRows, uncertainRows }) =>
      logger.error(isTooLarge ? 'Not all stored alerts were loaded' : 'Damaged data quarantined', {
        file,
        to,
        err: error,
        recoveredRows,
        uncertainRows,
      }),
    'quarantined file deleted': ({ file, bytes }) => logger.info('Old quarantined file deleted', { file, bytes }),
    'state maintained': ({ of, took, removed, error }) => {
      if (error !== undefined) logger.error('Garbage collection failed', { of, err: error })
      else logger.debug('Garbage collected', { of, removed, tookMs: took })
    },
  }
}

function logCluster({ logger }: LogListenerOptions): Listeners {
  const invalid = logger.throttled()
  const conflicts = logger.throttled()
  return {
    'cluster settled': ({ members, took }) => logger.info('Cluster settled', { members, tookMs: Math.round(took) }),
    'cluster members awaited': () =>
      logger.info('Notifications wait until a replica joins this one again', {
        hint: 'With --cluster.peer, this replica would look for the others itself.',
      }),
    'cluster engine changed': ({ problem }) => {
      if (problem === undefined) logger.info('Connected to the engine of the cluster')
      else logger.warn('The engine of the cluster cannot be used', { err: problem })
    },
    'cluster unavailable': ({ error }) => logger.warn('No other instance can join', { err: error }),
    'cluster port closed': ({ address }) =>
      logger.info(
        'The cluster port stays closed: you require logins, and whoever reaches that port could bypass them',
        {
          hint: `To open it, set --cluster.listen-address=${address}, and protect it with --cluster.tls-config.`,
        },
      ),
    'cluster flag missing': ({ flag }) =>
      logger.warn('Replicas may be unable to join: without a --cluster.* flag, the web port limits who can connect', {
        hint: `If this server has replicas, add ${flag}. Otherwise, add --cluster.listen-address= with an empty value.`,
      }),
    'cluster port unprotected': () =>
      logger.warn('Whoever reaches the cluster port can read all alerts and create any silence without a login', {
        hint: 'Set --cluster.tls-config to a file with client_ca_file and client_auth_type: RequireAndVerifyClientCert.',
      }),
    'cluster peer missing': ({ peer, error }) => logger.warn('Cluster peer not reached yet', { peer, err: error }),
    'cluster changed': ({ change, peer, address, isSelf }) => {
      if (change !== 'conflict') {
        if (!isSelf) logger.info(`Cluster member ${change}`, { peer, address })
        return
      }
      const message = 'Two members of the cluster have the same name; set --cluster.peer-name'
      conflicts.warn(message, { peer, address })
    },
    'cluster protocol differs': ({ peer, protocol }) =>
      logger.warn(
        'A cluster member has another protocol version and is treated as an Alertmanager; upgrade all members',
        { peer, protocol },
      ),
    'cluster packets lost': ({ peer, address }) =>
      logger.warn('A cluster member answers by TCP, but not by UDP; allow both for the port of the cluster', {
        peer,
        address,
      }),
    'cluster clocks compared': ({ offset, isWrong }) => {
      const difference = `${Math.round(offset / 100) / 10}s`
      if (isWrong) logger.warn('The clock of this machine differs from those of the other members', { by: difference })
      else logger.info('The clock of this machine agrees with those of the other members again', { by: difference })
    },
    'gossip invalid': ({ from, error }) => {
      invalid.warn('Message of a cluster member ignored', { from, err: error })
    },
  }
}

function logDetails({ logger }: LogListenerOptions): Listeners {
  return {
    'alert changed': ({ alert, previous }) =>
      logger.debug(previous === undefined ? 'Alert received' : 'Alert updated', {
        alert: alert.labels,
        startsAt: alert.startsAt.text,
        endsAt: alert.endsAt.text,
      }),
    'alert removed': ({ alert }) => logger.debug('Alert removed', { alert: alert.labels }),
    'group opened': ({ groupKey, receiver }) => logger.debug('Group opened', { group: groupKey, receiver }),
    'group closed': ({ groupKey }) => logger.debug('Group closed', { group: groupKey }),
    'group flushed': ({ notification: { groupKey, receiver, flush, alerts } }) =>
      logger.debug('Group flushed', { group: groupKey, receiver, flush, alerts: alerts.length }),
    'notification stopped': (event) => logger.debug('Notification stopped', describeStop(event)),
  }
}

function describeStop({
  reason,
  notification,
  alerts,
  integration,
}: EventOf<'notification stopped'>): Record<string, unknown> {
  const by = [...new Set(alerts.flatMap((alert) => alert.by))]
  return {
    reason,
    group: notification.groupKey,
    ...(integration === undefined ? { receiver: notification.receiver } : integrationFields(integration)),
    alerts: alerts.length,
    by: by.length === 0 ? undefined : by.slice(0, 10),
  }
}
