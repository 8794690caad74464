// Composes messages in a worker thread.

import type { Alert } from '../../model/alert.ts'
import type { CallBack, MoveBuffer } from '../../platform/event-loop/workers/worker-protocol.ts'
import { fromCloneableConfig } from '../../platform/network/cloneable-config.ts'
import { TemplateSet } from '../../platform/template/template-set.ts'
import { IntegrationError, type RequestInput } from '../contract.ts'
import type { IntegrationConfig } from '../integration.ts'
import { integrations } from '../registry.ts'
import { renderRouteLabels } from '../rendering/render-route-labels.ts'
import { budgetFor, type CreateRenderers, rendererFactory } from '../rendering/renderers.ts'
import { AttemptSecrets } from '../secrets/attempt-secrets.ts'
import { alertConverter, type CloneableAlert, fromCloneableDelivery, toLists } from './cloneable-delivery.ts'
import type {
  CloneableRouteLabels,
  ComposeConfiguration,
  ComposeInput,
  ComposeOutput,
  ComposeRequest,
} from './compose-protocol.ts'

type ReadFile = RequestInput<unknown>['readFile']

/** The configuration that the thread has used last. */
interface Configuration {
  readonly id: string
  readonly templates: TemplateSet
  readonly entries: readonly IntegrationConfig[]
  readonly createRenderers: CreateRenderers
}

/** Creates the job of one thread. The job keeps the latest configuration for further messages. */
export function createComposeJob(): (
  input: ComposeInput,
  callBack: CallBack,
  move: MoveBuffer,
) => Promise<ComposeOutput> {
  let latest: Configuration | undefined
  return async (input, callBack, move) => {
    const ask = <T>(request: ComposeRequest): Promise<T> => callBack(request) as Promise<T>
    if (latest?.id !== input.configuration) {
      const { templates: sources, entries } = await ask<ComposeConfiguration>({ want: 'configuration' })
      const templates = new TemplateSet(sources)
      latest = {
        id: input.configuration,
        templates,
        entries: entries.map(fromCloneableConfig),
        createRenderers: rendererFactory(templates),
      }
    }
    const alerts: Alert[] = []
    const convert = alertConverter()
    while (alerts.length < input.alertCount) {
      const part = await ask<readonly CloneableAlert[]>({ want: 'alerts', from: alerts.length })
      alerts.push(...part.map(convert))
    }
    if (input.entry === undefined) return { routeLabels: routeLabelsOf(input, alerts, latest) }
    const readFile: ReadFile = async (...parameters) => {
      try {
        return await ask<string>({ want: 'file', parameters })
      } catch (error) {
        throw new IntegrationError((error as Error).message)
      }
    }
    const output = await compose(input, { alerts, readFile, configuration: latest })
    return !('message' in output) ? output : { ...output, message: withMovedBodies(output.message, move) }
  }
}

function routeLabelsOf(
  { delivery, externalURL }: ComposeInput,
  alerts: readonly Alert[],
  { templates }: Configuration,
): CloneableRouteLabels {
  const { notification } = fromCloneableDelivery(delivery, alerts)
  const { labels, failed } = renderRouteLabels(notification, { templates, externalURL, budget: budgetFor(alerts) })
  return { labels: toLists(labels), failed }
}

async function compose(
  input: ComposeInput,
  from: { readonly alerts: readonly Alert[]; readonly readFile: ReadFile; readonly configuration: Configuration },
): Promise<ComposeOutput> {
  const { now, externalURL } = input
  const { alerts, readFile } = from
  const { entries, createRenderers } = from.configuration
  const entry = entries[input.entry as number]
  const definition = integrations.find(({ name }) => name === entry?.name)
  if (entry === undefined || definition === undefined) throw new Error('the configuration lacks the integration')
  const secrets = new AttemptSecrets(entry.config)
  const fitting: (readonly string[])[] = []
  const mistakes: string[] = []
  try {
    const message = await definition.compose({
      delivery: fromCloneableDelivery(input.delivery, alerts),
      config: entry.config,
      externalURL,
      now,
      reportFitting: (fingerprints) => void fitting.push(fingerprints),
      reportMistake: (error) => void mistakes.push(error),
      ...secrets.guard(createRenderers({ now, budget: budgetFor(alerts) })),
      readFile: async (...parameters) => secrets.add(await readFile(...parameters)),
    })
    return { message, fitting, mistakes }
  } catch (error) {
    if (!(error instanceof IntegrationError)) throw error
    const { message, retry, reason } = error
    return { error: { message, retry, reason } }
  }
}

/**
 * Returns the message with its HTTP bodies encoded as bytes. The bytes are moved to the main thread, which therefore
 * neither encodes nor copies a large body.
 */
function withMovedBodies(value: unknown, move: MoveBuffer): unknown {
  if (value instanceof Uint8Array) {
    // A small Buffer shares its memory with other Buffers, so it must not be moved.
    if (value.buffer instanceof ArrayBuffer && value.byteLength === value.buffer.byteLength) move(value.buffer)
    return value
  }
  if (Array.isArray(value)) return value.map((item) => withMovedBodies(item, move))
  if (typeof value !== 'object' || value === null || value instanceof Map) return value
  const members = Object.entries(value).map(([key, member]) => {
    const isBody = key === 'body' && typeof member === 'string' && 'method' in value
    return [key, withMovedBodies(isBody ? Buffer.from(member) : member, move)]
  })
  return Object.fromEntries(members)
}
