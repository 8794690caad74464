// Builds the parameters of SNS's Publish action for one notification. Follows Alertmanager's notify/sns/sns.go.

import { markups } from '../../model/message/markup.ts'
import type { RequestInput } from '../contract.ts'
import { fieldRenderer } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { idempotencyKey } from '../rendering/idempotency-key.ts'
import { optionRenderer } from '../rendering/option-renderer.ts'
import { payloadOf } from '../rendering/payload.ts'
import { renderWithin } from '../rendering/render-within.ts'
import { codeUnits, truncateTo, utf8Bytes } from '../rendering/truncate.ts'
import type { SnsConfig } from './schema.ts'

/**
 * SNS's limits: the first one applies to the message for a phone number, the second one to a message together with its
 * attributes.
 */
const maxTextMessageBytes = 1600
const maxMessageBytes = 256 * 1024

/** A subject is "less than 100 characters long" (the reference of Publish). */
const subjectLimit = codeUnits(99)

const attributeType = 'String'

export function publishParameters(input: RequestInput<SnsConfig>): ReadonlyMap<string, string> {
  const { config } = input
  const payload = payloadOf(input)
  const render = optionRenderer(input, payload)
  // Only a text message is sure to be read by a person. A program behind a topic could misread a repaired one.
  const isSms = config.phoneNumber !== ''
  const { text: renderText, optional: renderOptional } = isSms
    ? fieldRenderer(input, payload)
    : { text: render, optional: render }
  const parameters = new Map([
    ['Action', 'Publish'],
    ['Version', '2010-03-31'],
  ])
  const attributes = new Map<string, string>()
  for (const pair of config.attributes) {
    const [name = '', value = ''] = pair.map((template) => renderOptional('attributes', template))
    // SNS refuses the whole message for an empty attribute, as a missing label makes it.
    if (name !== '' && value !== '') attributes.set(name, value)
  }
  if (config.topicArn !== '') {
    const topic = render('topic_arn', config.topicArn)
    parameters.set('TopicArn', topic)
    if (topic.endsWith('.fifo')) {
      // SNS discards a message whose id it has seen in the last five minutes, so each notification of a group needs its
      // own.
      parameters.set('MessageDeduplicationId', idempotencyKey(input.delivery))
      parameters.set('MessageGroupId', groupHash(payload.groupKey))
    }
  }
  if (isSms) parameters.set('PhoneNumber', render('phone_number', config.phoneNumber))
  if (config.targetArn !== '') parameters.set('TargetArn', render('target_arn', config.targetArn))
  const subject = subjectOf(renderText('subject', config.subject, { limit: subjectLimit }))
  if (subject !== '') parameters.set('Subject', subject)
  const room = (): number => (isSms ? maxTextMessageBytes : maxMessageBytes - bytesOf(attributes))
  const markup = isSms ? markups.sms : markups.plain
  // SNS refuses an empty message.
  const whole = renderText('message', config.message, { limit: utf8Bytes(room()), markup }) || subject || '(no details)'
  const isTooLong = Buffer.byteLength(whole) > room()
  if (isTooLong) attributes.set('truncated', 'true')
  const field = { option: 'message', template: config.message, limit: utf8Bytes(room()) }
  const message =
    (isTooLong && payload.alerts.length > 1 && renderWithin(input, { ...payload, markup }, field)) || whole
  parameters.set('Message', truncateAtCharacter(message, Math.max(room(), 1)))
  for (const [index, [name, value]] of [...attributes].sort(([a], [b]) => (a < b ? -1 : 1)).entries()) {
    const entry = `MessageAttributes.entry.${index + 1}`
    parameters.set(`${entry}.Name`, name)
    parameters.set(`${entry}.Value.DataType`, attributeType)
    parameters.set(`${entry}.Value.StringValue`, value)
  }
  return parameters
}

/** The name, the type and the value of each attribute count towards the size of a message. */
function bytesOf(attributes: ReadonlyMap<string, string>): number {
  return [...attributes].reduce((sum, [name, value]) => sum + Buffer.byteLength(name + attributeType + value), 0)
}

/** Makes a subject that SNS accepts: UTF-8 without line breaks and control characters. */
function subjectOf(text: string): string {
  return truncateTo(text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ').trim(), subjectLimit)
}

/**
 * Truncates a text to at most `limit` bytes, without an ellipsis. Alertmanager may cut a character in two, but SNS
 * refuses invalid UTF-8, so this function removes the whole character.
 */
function truncateAtCharacter(text: string, limit: number): string {
  const bytes = Buffer.from(text)
  if (bytes.length <= limit) return text
  let end = limit
  // In UTF-8, every byte of a character except the first one begins with the bits 10.
  while (((bytes[end] ?? 0) & 0xc0) === 0x80) end--
  return bytes.subarray(0, end).toString()
}
