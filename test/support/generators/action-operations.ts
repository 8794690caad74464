// What the OpenAPI document says about acknowledgements, dead letters and tests of receivers.

const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` })
const listOf = (name: string) => ({ type: 'array', items: ref(name) })
const error = (description: string) => ({ description, json: { type: 'string' } })

const invalid = error('The request is invalid; the body says why')
const notOnDisk = error('The change applies, but could not be written to disk yet')
const refusals = { 400: invalid, 403: error('An alert is outside the bounds of the role'), 500: notOnDisk }
const unknown = error('There is no such dead letter')

export const actionOperations = {
  '/acknowledgements': {
    GET: {
      summary: 'List the acknowledgements',
      responses: { 200: { description: 'Those that apply now', json: listOf('Acknowledgement') } },
    },
    POST: {
      summary: 'Acknowledge firing alerts',
      body: ref('PostableAcknowledgement'),
      responses: { 200: { description: 'The new acknowledgements', json: listOf('Acknowledgement') }, ...refusals },
    },
    DELETE: {
      summary: 'Remove acknowledgements',
      parameters: [{ name: 'fingerprint', kind: 'repeated', description: 'The fingerprint of an alert.' }],
      responses: { 200: { description: 'The alerts are not acknowledged any more' }, ...refusals },
    },
  },
  '/dead-letters': {
    GET: {
      summary: 'List the notifications that were refused permanently',
      responses: { 200: { description: 'Newest first', json: listOf('DeadLetter') } },
    },
    DELETE: {
      summary: 'Discard a dead letter',
      parameters: [{ name: 'id', kind: 'text', description: 'The id of the dead letter.' }],
      responses: { 200: { description: 'Discarded' }, 404: unknown, 500: notOnDisk },
    },
  },
  '/dead-letters/resend': {
    POST: {
      summary: 'Send a dead letter again',
      body: ref('Resend'),
      responses: { 200: { description: 'Whether it was sent', json: ref('ResendResult') }, 404: unknown },
    },
  },
  '/receivers/test': {
    POST: {
      summary: 'Send a sample alert through a receiver',
      body: ref('ReceiverTest'),
      responses: {
        200: { description: 'The attempts, whether or not they have succeeded', json: listOf('TestAttempt') },
        400: invalid,
        409: { description: 'The receiver is being tested', json: ref('Problem') },
      },
    },
  },
} as const
