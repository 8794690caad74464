// In Alertmanager's style too, a message that needs no action does not look like an alarm.

import PostalMime from 'postal-mime'
import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'

const summary = 'day-shift is on call for primary from 2026-01-06T09:00:00Z'
const shift = deliveredAlert({ alertname: 'ShiftBeginning' }, { annotations: { summary } })
const reminder = deliveryOf([shift], { groupKey: 'notice:{id="shift"}' })

const mailOf = async (options: object) => PostalMime.parse((await sendWithExample('email', reminder, options)).body)

test("a shift's reminder is a readable mail, without a button for a silence", async () => {
  const { subject, html } = await mailOf({ headers: {} })
  expect(subject).toMatch(/^day-shift is on call for primary from .*09:00 UTC$/)
  expect(html).not.toMatch(/firing|silence/i)
})

test("a user's own templates apply to a shift's reminder", async () => {
  const mail = await mailOf({ headers: { Subject: '{{ .CommonLabels.alertname }}' }, html: 'own' })
  expect([mail.subject, mail.html?.trim()]).toEqual(['ShiftBeginning', 'own'])
})

test("a shift's reminder is blue in a chat", async () => {
  const { json } = await sendWithExample('slack', reminder)
  expect(json.attachments[0]).toMatchObject({ title: expect.stringMatching(/^day-shift is on call/), color: '#1a5fb4' })
})

test.each(['webhook', 'incidentio'])("a shift's reminder adds no fields to the JSON for %s", async (name) => {
  expect((await sendWithExample(name, reminder)).json).not.toHaveProperty('title')
})

test.each(['email', 'slack', 'telegram'])('%s calls a message escalated only while an alert fires', async (name) => {
  const annotations = { tocsin_escalated_from: 'on-call' }
  const textOf = async (more: object) => {
    const delivery = deliveryOf([deliveredAlert({ alertname: 'DiskFull' }, { annotations, ...more })])
    return (await sendWithExample(name, delivery)).body.replaceAll('=\r\n', '')
  }
  expect(await textOf({})).toContain('ESCALATED from on-call')
  expect(await textOf({ endsAt: resolvedAt })).not.toMatch(/escalated from/i)
})
