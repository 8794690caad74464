// Sends the recorded emails of the real Alertmanager to the same servers, and compares the SMTP sessions.

import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { email } from '../../../src/integrations/email/email.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { SmtpTransport } from '../../../src/integrations/smtp/smtp-transport.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { bareContext } from '../../support/integrations/bare-context.ts'
import { decodeEmail, emailDelivery, noNetwork } from '../../support/integrations/email-fixture.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { smtpPeer } from '../../support/servers/smtp-peer.ts'
import recording from './email.json' with { type: 'json' }
import {
  type EmailCase,
  type EmailRecording,
  emailCaseNumber,
  emailCases,
  emailRecording,
  emailScript,
  emailYaml,
} from './email-cases.ts'

const authority = createCertificate({ name: 'Authority' })

let files: ScratchDirectory
let ca: string
beforeAll(async () => {
  files = await scratchDirectory()
  ca = await files.write('ca.pem', authority.cert)
})
afterAll(() => files[Symbol.asyncDispose]())

describe(`as ${recording.server} says it`, () => {
  for (const one of emailCases)
    test(one.name, { tags: one.host === '127.0.0.2' ? ['linux'] : [] }, async () => {
      // The file is written by record-email.ts in this form.
      const cases = recording.cases as unknown as Readonly<Record<string, EmailRecording>>
      const recorded = cases[one.name]
      if (recorded === undefined) throw new Error('not recorded')
      const { result, session } = await send(one)
      if (one.isSentInPart) {
        expect(recorded.mail).toBeUndefined()
        expect(result).toMatchObject({ sent: true, problems: [{ reason: 'clientError' }, { reason: 'clientError' }] })
        expect(session?.lines).toEqual(one.ours?.lines)
        return
      }
      if (one.sentLike !== undefined) {
        expect(result).toMatchObject({ sent: true })
        expect(session?.lines).toEqual(cases[one.sentLike]?.lines)
        return
      }
      const succeeded = recorded.mail !== undefined && !recorded.retried
      const retry = recorded.retried && one.isRefusal !== true
      expect(result).toEqual(expect.objectContaining(succeeded ? { sent: true } : { sent: false, retry }))
      if (!succeeded && !recorded.retried) {
        // Tocsin finds errors in the email itself before it connects.
        expect(session).toBeUndefined()
        return
      }
      const ours = session === undefined ? undefined : emailRecording(session, recorded.retried)
      const mail = recorded.mail && {
        ...recorded.mail,
        headers: recorded.mail.headers.map((line) =>
          one.ourHeader?.startsWith(line.slice(0, line.indexOf(':') + 1)) ? one.ourHeader : line,
        ),
      }
      expect(ours && meaningOf(ours)).toEqual(
        meaningOf({ ...recorded, ...(mail && { mail }), lines: one.ours?.lines ?? recorded.lines }),
      )
    })
})

/**
 * Undoes what depends on where a line of quoted-printable text is wrapped: soft line breaks, and the dots that SMTP
 * doubles after them.
 */
function meaningOf({ mail, ...rest }: EmailRecording): EmailRecording {
  if (mail === undefined) return rest
  return { ...rest, mail: { ...mail, body: mail.body.replaceAll('\r\n.', '\r\n').replaceAll('=\r\n', '') } }
}

async function send(one: EmailCase) {
  const script = emailScript(one, (name) => createCertificate({ name, for: [name], issuer: authority }))
  await using peer = await smtpPeer(script, { host: one.host === '127.0.0.2' ? one.host : '127.0.0.1' })
  const number = emailCaseNumber(one)
  for (const [key, text] of Object.entries(one.files ?? {})) await files.write(`${key}-${number}`, text)
  const yaml = emailYaml(one, { port: peer.port, ca, file: (key) => join(files.path, `${key}-${number}`) })
  const clock = new SystemClock()
  const mail = new SmtpTransport({ clock })
  const integration = bindIntegration(
    email,
    { name: 'email', index: 0, sendResolved: false, config: decodeEmail(yaml) },
    { ...bareContext, externalURL: 'http://am', clock, network: noNetwork, mail },
  )
  const delivery = emailDelivery({ alertname: 'Mail', case: number }, `{}/{case="${number}"}:{alertname="Mail"}`)
  const result = await integration.send(delivery, new AbortController().signal)
  await integration.close()
  await mail.close()
  if (peer.sessions.length > 0) await peer.closed(0)
  return { result, session: peer.sessions[0] }
}
