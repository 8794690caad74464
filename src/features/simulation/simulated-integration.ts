// Integrations that compose their messages like real ones, but read no files and send nothing.

import {
  buildIntegration,
  type Integration,
  type IntegrationConfig,
  type IntegrationContext,
} from '../../integrations/integration.ts'
import { emptyValueSuffix } from '../../integrations/rendering/field-renderer.ts'
import type { SnsConfig } from '../../integrations/sns/schema.ts'
import type { WebhookConfig } from '../../integrations/webhook/schema.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Delivery } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import { Secret, secretStandIn } from '../../platform/schema/secret.ts'

/** An attempt that a real server would have made. */
export interface SimulatedAttempt {
  readonly at: Instant
  readonly receiver: string
  /** The rota for which the receiver is notified as a member. */
  readonly rota?: string | undefined
  readonly integration: IntegrationConfig
  readonly delivery: Delivery
  /** The bodies of its requests, or the parts of its mail. They may contain secrets. */
  readonly bodies: readonly (string | Uint8Array)[]
  /** The secrets in them that are not in the configuration, such as a signature. */
  readonly secrets: readonly string[]
  /** Why it failed. Undefined if it succeeded. */
  readonly error: string | undefined
  /**
   * The error that the configuration has caused, mostly by a template. The attempt may have succeeded nevertheless,
   * with a repaired message.
   */
  readonly configError: string | undefined
}

/** The services behind all integrations. */
export interface SimulatedServices {
  /** Returns the HTTP status with which a service refuses requests at a time. Undefined if the service works. */
  readonly outage?: (attempt: Pick<SimulatedAttempt, 'at' | 'receiver' | 'rota' | 'integration'>) => number | undefined
  readonly onAttempt: (attempt: SimulatedAttempt) => void
}

/**
 * What a service that works responds. The fields are those by which the integrations recognize a success: `ok` of Slack
 * and Telegram, `errcode` and `access_token` of WeChat, `code` of Feishu, `success` of Rocket.Chat, and the issues of
 * Jira.
 */
const acceptance: HttpResponse = {
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({
    ok: true,
    success: true,
    errcode: 0,
    code: 0,
    access_token: 'simulated-token',
    result: { message_id: 1 },
    issues: [],
    key: 'SIMULATED-1',
  }),
}

/** Stands for a secret. */
export const simulatedSecret: string = secretStandIn

/** Builds the integration of a configured entry, which reports its attempts to `services`. */
export function simulatedIntegration(
  integration: IntegrationConfig,
  context: Omit<IntegrationContext, 'network' | 'mail'>,
  { outage, onAttempt }: SimulatedServices,
): Integration {
  const { name, index, sendResolved } = integration
  return {
    name,
    index,
    sendResolved,
    async send(delivery, signal) {
      const { receiver, path } = delivery.notification
      const attempt = {
        at: context.clock.now(),
        receiver,
        rota: path.fallbacks.length === 0 ? path.rota?.name : undefined,
        integration,
      }
      const status = outage?.(attempt)
      const bodies: (string | Uint8Array)[] = []
      const secrets: string[] = []
      let isRefused = false
      const result = await buildIntegration(selfContained(integration), {
        ...context,
        readFile: async (option) => (option === 'chat_id_file' ? '1' : simulatedSecret),
        network: {
          accessToken: async () => simulatedSecret,
          async request({ body, url, secrets: own = [] }) {
            if (body !== undefined) bodies.push(body)
            // Pushover takes the whole message in the query.
            else if (name === 'pushover') bodies.push(url.slice(url.indexOf('?') + 1))
            secrets.push(...own)
            isRefused = status !== undefined
            return status === undefined ? acceptance : { status, headers: {}, body: 'outage' }
          },
        },
        mail: {
          async send({ data }) {
            bodies.push(...data)
            isRefused = status !== undefined
            return status === undefined ? { sent: true } : { sent: false, retry: status >= 500, error: 'outage' }
          },
        },
      }).send(withReportedEnds(delivery), signal)
      const error = result.sent ? undefined : result.error
      const mistakes = result.mistakes?.filter((mistake) => !isCausedByBareAlerts(mistake, delivery)) ?? []
      onAttempt({
        ...attempt,
        delivery,
        bodies,
        secrets,
        error,
        configError: (isRefused ? undefined : error) ?? (mistakes.join('; ') || undefined),
      })
      return result
    },
    close: async () => {},
  }
}

/**
 * Many tests check only the routing, so their alerts have no annotations or no severity. A pager's title or severity is
 * then empty although its template may be right.
 */
function isCausedByBareAlerts(mistake: string, { alerts }: Delivery): boolean {
  if (mistake === `severity${emptyValueSuffix}`) return !alerts.some(({ labels }) => labels.has('severity'))
  const isBare = ({ annotations }: Alert): boolean => annotations.names.every((name) => name.startsWith('tocsin_'))
  return mistake.endsWith(emptyValueSuffix) && alerts.some(isBare)
}

/**
 * Gives an entry for SNS a key and a region, for which it would look in the environment and in files. Takes from a
 * webhook the conditions on its response, which only the real service meets, and gives it a signing secret that suits
 * every scheme.
 */
function selfContained(entry: IntegrationConfig): IntegrationConfig {
  if (entry.name === 'webhook') {
    const config = entry.config as WebhookConfig // The name determines the type.
    const isUnknown = config.signingSecretFile !== '' || config.signingSecret?.reveal() === simulatedSecret
    const signingSecret = isUnknown ? new Secret('whsec_c2ltdWxhdGVk') : config.signingSecret
    const own: WebhookConfig = { ...config, response: undefined, signingSecret }
    return { ...entry, config: own }
  }
  if (entry.name !== 'sns') return entry
  const config = entry.config as SnsConfig // The name determines the type.
  const credentials = {
    region: 'simulated',
    accessKey: 'simulated',
    secretKey: new Secret(simulatedSecret),
    roleArn: '',
  }
  const own: SnsConfig = { ...config, sigv4: { ...config.sigv4, ...credentials } }
  return { ...entry, config: own }
}

/** A test posts an alert together with its end, which a message would take for a time-out. */
function withReportedEnds(delivery: Delivery): Delivery {
  const { alerts, notification } = delivery
  return {
    ...delivery,
    alerts: alerts.map((alert) =>
      isResolvedAt(alert, notification.now) ? { ...alert, updatedAt: alert.endsAt } : alert,
    ),
  }
}
