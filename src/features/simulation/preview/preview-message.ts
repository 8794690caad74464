// Composes one message of a preview with the real integration, and takes it apart.

import type { Config } from '../../../alerting/config/config.ts'
import { withAcknowledgements } from '../../../alerting/escalation/with-acknowledgements.ts'
import type { Renderer } from '../../../integrations/contract.ts'
import type { IntegrationConfig } from '../../../integrations/integration.ts'
import { type CreateRenderers, rendererFactory } from '../../../integrations/rendering/renderers.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import { integrationName } from '../../../model/integration-name.ts'
import type { Delivery } from '../../../model/notification.ts'
import { secretsIn } from '../../../platform/network/secrets/find-secrets.ts'
import { createRedactor } from '../../../platform/network/secrets/redact.ts'
import { ManualClock } from '../manual-clock.ts'
import { type SimulatedAttempt, simulatedIntegration, simulatedSecret } from '../simulated-integration.ts'
import { messageFields } from '../testing/message-fields.ts'
import type { WirePreviewMessage } from './schema.ts'

/** What all messages of a preview share. */
export interface MessageContext {
  readonly config: Pick<Config, 'templateSet' | 'expandedValues'>
  readonly externalURL: string
  readonly hasLinks: boolean
}

/** They differ in each mail, and no template sets them. */
const transportHeaders: readonly string[] = ['message-id', 'date', 'content-type', 'mime-version']

/** Returns the message, and the templates that it has rendered. Reads no file, and sends nothing. */
export async function previewMessage(
  entry: IntegrationConfig,
  delivery: Delivery,
  { config, externalURL, hasLinks }: MessageContext,
): Promise<{ readonly message: WirePreviewMessage; readonly templates: readonly string[] }> {
  const { now } = delivery.notification
  const alerts = delivery.alerts.filter((alert) => entry.sendResolved || !isResolvedAt(alert, now))
  const outputs = new Map<string, Outputs>()
  const attempts: SimulatedAttempt[] = []
  const context = {
    externalURL,
    clock: new ManualClock(now),
    secrets: config.expandedValues,
    createRenderers: recording(rendererFactory(config.templateSet), outputs),
  }
  const integration = withAcknowledgements(
    simulatedIntegration(entry, context, { onAttempt: (each) => attempts.push(each) }),
    {
      acknowledgements: { find: () => undefined },
      externalURL: hasLinks ? () => externalURL : undefined,
    },
  )
  if (alerts.length > 0) await integration.send({ ...delivery, alerts }, new AbortController().signal)
  const [attempt] = attempts
  const redact = createRedactor([
    ...secretsIn([entry.config, config.expandedValues]),
    simulatedSecret,
    ...(attempt?.secrets ?? []),
  ])
  const fields = [...(attempt?.bodies.length ? await messageFields(attempt) : [])]
    .filter(([path]) => entry.name !== 'email' || !transportHeaders.includes(path))
    .map(([path, value]) => {
      const whole = wholeOf(value, [...outputs.values()])
      return { path: redact(path), value: redact(value, path), ...(whole && { whole: redact(whole) }) }
    })
  const error = attempt?.configError
  return {
    message: { integration: integrationName(entry), fields, ...(error && { error: redact(error) }) },
    templates: [...outputs.keys()],
  }
}

/** An integration renders a template first with all alerts, and then with less and less until it fits. */
interface Outputs {
  readonly first: string
  readonly last: string
}

function recording(create: CreateRenderers, outputs: Map<string, Outputs>): CreateRenderers {
  const recorded =
    (render: Renderer): Renderer =>
    (template, payload) => {
      const last = render(template, payload)
      outputs.set(template, { first: outputs.get(template)?.first ?? last, last })
      return last
    }
  return (options) => {
    const { render, renderHtml } = create(options)
    const html = recorded(renderHtml)
    return {
      render: recorded(render),
      renderHtml: html,
      writeHtml: (template, payload, write) => write(html(template, payload)),
    }
  }
}

/**
 * Returns the text of which a value is a shortened version. No service has a limit as low as the length that is
 * compared.
 */
function wholeOf(value: string, outputs: readonly Outputs[]): string | undefined {
  const compared = 60
  const bare = (text: string): string => text.replace(/\s+/g, '')
  const sent = bare(value)
  const similar =
    sent.length < compared ? [] : outputs.filter(({ last }) => bare(last).startsWith(sent.slice(0, compared)))
  // An annotation in JSON may begin like a text that quotes it.
  const isCut = ({ first, last }: Outputs): boolean => first !== last || value.includes('…') || value.length > 500
  return similar.some(({ first }) => bare(first) === sent) ? undefined : similar.find(isCut)?.first
}
