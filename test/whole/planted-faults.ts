// Faults to plant in the source, which show that the simulation notices them. With PLANTED_FAULT set to a name,
// importing this module changes the source as Node.js loads it: `PLANTED_FAULT=… node --import
// ./test/whole/planted-faults.ts test/whole/run.ts`.

import { registerHooks } from 'node:module'

interface PlantedFault {
  /** A seed that notices it. `planted-seeds.ts` finds one. */
  readonly seed: number
  /** Below src. */
  readonly file: string
  readonly right: string
  readonly wrong: string
  /** A further change, which gives the fault what it needs. */
  readonly also?: Pick<PlantedFault, 'file' | 'right' | 'wrong'>
}

export const plantedFaults: Readonly<Record<string, PlantedFault>> = {
  'a rate limit allows one more': {
    seed: 25,
    file: 'alerting/delivery/digests/rate-limits.ts',
    right: '>= limit.notifications',
    wrong: '> limit.notifications',
  },
  'a withheld resolution hides the next outage': {
    seed: 46,
    file: 'alerting/notification-log/last-notification.ts',
    right: 'stillFiring === undefined ||',
    wrong: 'true ||',
  },
  'an incident stays open if its last alert resolves while suppressed': {
    seed: 1,
    file: 'alerting/pipeline/resolved-when-muted.ts',
    right: "if (!route.closesSuppressedIncidents) return 'never'",
    wrong: "return 'never'",
  },
  'a chat gets a suppressed resolution in a mute time': {
    seed: 3,
    file: 'alerting/pipeline/resolved-when-muted.ts',
    right: '|| keepsIncidents(muted.name)',
    wrong: '|| true',
  },
  'a pager gets no suppressed resolution in a mute time': {
    seed: 78,
    file: 'alerting/pipeline/resolved-when-muted.ts',
    right: '|| keepsIncidents(muted.name)',
    wrong: '',
  },
  'a page is not sent again after a late resolution': {
    seed: 322,
    file: 'alerting/delivery/retries/final-resolution.ts',
    right: 'if (paged.length > 0) group.flushSoon()',
    wrong: '',
  },
  'an entry is not saved before it expires': {
    seed: 142,
    file: 'alerting/notification-log/expired-entries.ts',
    right: 'untilNextFlush + 10 * minute',
    wrong: '-10 * minute',
  },
  'withheld alerts are not shared': {
    seed: 922,
    file: 'alerting/closing/withheld-alerts.ts',
    right: 'lacked.slice(0, maxShared)',
    wrong: '[]',
  },
  'a resolution without a response hides the next outage': {
    seed: 295,
    file: 'alerting/delivery/retries/outgoing.ts',
    right: 'if (this.#resolving) notificationLog',
    wrong: 'if (false) notificationLog',
  },
  'a repeat comes half an interval late': {
    seed: 19,
    file: 'alerting/delivery/deduplication/notification-reason.ts',
    right: 'now - repeatInterval',
    wrong: 'now - 1.5 * repeatInterval',
  },
  'a fallback stands in at half its time': {
    seed: 43,
    file: 'alerting/delivery/fallbacks/fallbacks.ts',
    right: 'const dueAt = since + fallback.after',
    wrong: 'const dueAt = since + fallback.after / 2',
  },
  'a digest is due after its receiver has gone off duty': {
    seed: 143,
    file: 'alerting/delivery/digests/admission.ts',
    right: 'window.lastMinuteOnDuty(held.dueAt)',
    wrong: 'undefined',
  },
  'a digest ignores silences': {
    seed: 19,
    file: 'alerting/delivery/digests/held-alert.ts',
    right: '...(rechecked[next++] as RecheckedAlert)',
    wrong: "...rechecked[next++], verdict: 'passes'",
  },
  'what a digest has left out counts as notified': {
    seed: 83,
    file: 'alerting/delivery/digests/correct-log.ts',
    right: "entry.source?.isNew ? 'nothing' : undefined",
    wrong: 'undefined',
  },
  'an explanation takes the end of an alert for a notification of it': {
    seed: 52,
    file: 'features/explain/recorded-progress.ts',
    right: 'sent.findLast(({ isEnd }) => !isEnd)',
    wrong: 'sent.at(-1)',
  },
  'an explanation announces the next flush as the repetition': {
    seed: 20,
    file: 'alerting/explain/forecast.ts',
    right: 'at: digest?.dueAt ?? at,',
    wrong: 'at: this.#flushes.first,',
  },
  'a digest of resolutions fires': {
    seed: 5,
    file: 'alerting/delivery/digests/digest-summary.ts',
    right: 'firing.length > 0 ? zeroTimestamp : timestampOf(now)',
    wrong: 'zeroTimestamp',
  },
  'an escalation step comes early': {
    seed: 1,
    file: 'alerting/escalation/escalating-group.ts',
    right: 'since + after <= now',
    wrong: 'since + after / 2 <= now',
  },
  'an escalation step waits for the next flush': {
    seed: 1,
    file: 'alerting/escalation/escalating-group.ts',
    right: 'this.wake(Math.min(...times))',
    wrong: '',
  },
  'an acknowledgement does not begin the wait again': {
    seed: 74,
    file: 'alerting/escalation/group-waits.ts',
    right: 'answerOf(acknowledgements.find(fingerprint),',
    wrong: 'answerOf(undefined,',
  },
  'each alert waits for itself': {
    seed: 76,
    file: 'alerting/escalation/wait.ts',
    right: 'hasNewAnswer ? noWait : known',
    wrong: 'noWait',
  },
  "a step comes before the route's receiver when an answer ends": {
    seed: 380,
    file: 'alerting/escalation/escalating-group.ts',
    right: 'hasNewWait && steps.length > 0',
    wrong: 'false',
  },
  'a handover waits for the next flush': {
    seed: 4,
    file: 'alerting/flush/handovers.ts',
    right: 'group.flushSoon()',
    wrong: 'void group',
  },
  'a former member of a rota gets no resolution': {
    seed: 64,
    file: 'alerting/closing/incident-closer.ts',
    right: 'if (pending.length === 0) return true',
    wrong: 'return true',
  },
  'the members of a rota have one key': {
    seed: 4,
    file: 'model/delivery-path.ts',
    right: "member === undefined ? '' :",
    wrong: "true ? '' :",
  },
  'a digest is never closed': {
    seed: 5,
    file: 'alerting/delivery/digests/open-digests.ts',
    right: 'void this.#sendResolutions(key, isClosed)',
    wrong: 'void key',
  },
  'a fallback never gets resolutions after the outage': {
    seed: 71,
    file: 'alerting/delivery/pending-resolutions.ts',
    right: 'if (!alerts.some(',
    wrong: 'if (true || alerts.some(',
  },
  'a fallback sends the state of the last flush': {
    seed: 533,
    file: 'alerting/delivery/fallbacks/fallbacks.ts',
    right: 'recheckNotification(undelivered.notification, currentState, clock.now())',
    wrong: 'undelivered.notification',
  },
  'alerts that end during an outage are forgotten': {
    seed: 103,
    file: 'features/dead-letters/delayed-alerts.ts',
    right: 'if (dead !== undefined)',
    wrong: 'if (false)',
  },
  'the notification log is not written to disk': {
    seed: 25,
    file: 'alerting/notification-log/notification-log.ts',
    right: "name: 'notification_log',",
    wrong: "name: 'log' + Math.random(),",
  },
  'acknowledged alerts are repeated': {
    seed: 1300,
    file: 'alerting/acknowledgements/acknowledgement-store.ts',
    right: 'if (this.#records.isEmpty) return false',
    wrong: 'if (true) return false',
  },
  'the first flush does not wait for schedules': {
    seed: 712,
    file: 'features/schedules/schedules-feature.ts',
    right: 'catchingUp: () => runner.catchingUp(),',
    wrong: '',
  },
  'a member is ready before it has the state of the others': {
    seed: 238,
    file: 'app/readiness.ts',
    right: '#wasComplete = false',
    wrong: '#wasComplete = true',
  },
  'the end of an alert is forgotten after some minutes': {
    seed: 1085,
    file: 'cluster/tables/alert-ends.ts',
    right: 'if (isIdle) void this.#write()',
    wrong: '',
  },
  'a step forgets an alert that returns after an unclear resolution': {
    seed: 76,
    file: 'alerting/delivery/delivery-status.ts',
    right: 'last.path.step || ',
    wrong: '',
  },
  'members do not wait for their turn': {
    seed: 105,
    file: 'cluster/gossip/gossip-turns.ts',
    right: 'return delay > 0 ? this.#wait(key, since, delay) : undefined',
    wrong: 'return undefined',
  },
  'an explanation of the future changes the notification log': {
    seed: 1,
    file: 'alerting/explain/forecast.ts',
    right: 'hasResolved &&= isPostponed',
    wrong: `if (target.last && at > this.#snapshot.now)
      void this.#context.deliveries.notificationLog.record({ groupKey: notification.groupKey, firing: [], resolved: [], integration: target.integration, at: this.#snapshot.now })
      hasResolved &&= isPostponed`,
    also: {
      file: 'alerting/delivery/delivery-chain.ts',
      right: 'this.currentState = currentState',
      wrong: 'Object.assign(this, { currentState, notificationLog })',
    },
  },
}

const planted = plantedFaults[process.env.PLANTED_FAULT ?? '']
if (planted !== undefined) {
  registerHooks({
    load(url, context, next) {
      const loaded = next(url, context)
      const change = [planted, planted.also].find((each) => each && url.endsWith(`/src/${each.file}`))
      if (change === undefined) return loaded
      const source = `${loaded.source}`
      if (!source.includes(change.right)) throw new Error(`${change.file} no longer has: ${change.right}`)
      return { ...loaded, source: source.replace(change.right, change.wrong) }
    },
  })
}
