import { expect, test } from 'vitest'
import { recordedSilencePacket } from '../../../test/support/cluster/recorded-gossip.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { day } from '../../model/time/instant.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { messageType } from '../memberlist/message.ts'
import { unpackMessages } from '../memberlist/packet.ts'
import { sharedNotificationLog } from '../tables/shared-notification-log.ts'
import { sharedSilences } from '../tables/shared-silences.ts'
import { isGossiped, SharedState } from './shared-state.ts'

function setUp() {
  const clock = new ManualClock()
  const context = { clock, bus: new EventBus(), storage: memoryStorage(), retention: 5 * day }
  const silences = new SilenceStore({ ...context, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
  const notificationLog = new NotificationLog(context)
  const scheduler = new FairScheduler(clock)
  const state = new SharedState({
    clock,
    scheduler,
    bus: context.bus,
    tables: [
      sharedSilences({ silences, scheduler, onProblem: () => undefined }),
      sharedNotificationLog({ notificationLog, scheduler, labelsOf: () => undefined }),
    ].filter(isGossiped),
    hasOthers: () => true,
    send: async () => undefined,
    onChanged: () => undefined,
    onMerged: () => undefined,
    onOtherPart: () => undefined,
  })
  return { state, silences }
}

/** The state of an Alertmanager with one silence. */
const [recorded] = unpackMessages(recordedSilencePacket, '').filter(({ type }) => type === messageType.user)
const part = recorded?.body ?? Buffer.alloc(0)
const fullState = Buffer.concat([Buffer.of(0x0a, 0x80 | (part.length & 0x7f), part.length >> 7), part])

test('the silence of an Alertmanager comes back as it was', async () => {
  const one = setUp()
  const other = setUp()
  await one.state.mergeState(fullState)
  expect(one.silences.list()).toMatchObject([{ createdBy: 'x', comment: 'y', matchers: [{ name: 'a', value: 'b' }] }])
  await other.state.mergeState(await one.state.encodeState())
  expect(other.silences.list()).toEqual(one.silences.list())
})

test('damaged state causes a RangeError, or is reported', async () => {
  const random = randomNumbers(11)
  const { state } = setUp()
  for (let round = 0; round < 3000; round++) {
    const damaged = Buffer.from(fullState.subarray(0, random(3) === 0 ? 1 + random(fullState.length) : undefined))
    for (let i = 0; i < 3; i++) damaged[random(damaged.length)] = random(256)
    await state.mergeState(damaged).catch((error: unknown) => {
      if (!(error instanceof RangeError)) throw error
    })
  }
})
