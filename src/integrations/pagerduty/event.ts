// Builds the event for one notification. The event is for Events API v1 if a service key is configured, and otherwise
// for Events API v2. Follows Alertmanager's notify/pagerduty/pagerduty.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { HttpRequest } from '../../platform/network/network.ts'
import { IntegrationError, type RequestInput } from '../contract.ts'
import { builtInLine } from '../rendering/built-in-text.ts'
import { type FieldRenderer, fieldRenderer, repairing } from '../rendering/field-renderer.ts'
import { groupHash } from '../rendering/group-hash.ts'
import { omitEmpty } from '../rendering/omit-empty.ts'
import { emptyOptionMessage, type RenderOption } from '../rendering/option-renderer.ts'
import { type Payload, payloadOf } from '../rendering/payload.ts'
import { type PriorityScale, renderPriority } from '../rendering/render-priority.ts'
import { renderTree } from '../rendering/render-tree.ts'
import { truncateRunes } from '../rendering/truncate.ts'
import type { PagerdutyConfig } from './schema.ts'

/** The URL of Events API v1. The URL in the configuration is that of Events API v2. */
const v1URL = 'https://events.pagerduty.com/generic/2010-04-15/create_event.json'

/** PagerDuty's limits for the description, in characters, and for the whole event, in bytes. */
const maxDescriptionLength = 1024
const maxEventBytes = 512_000

/** Replaces details that make an event too large. The text is Alertmanager's, because people search for it. */
const oversizeNotice = {
  error: 'Custom details have been removed because the original event exceeds the maximum size of 512KB',
}

/** The severities of Events API v2. */
const severities: PriorityScale = {
  valid: ['critical', 'error', 'warning', 'info'],
  byLevel: { critical: 'critical', warning: 'warning', other: 'error', info: 'info' },
}

/** Whether events are sent to Events API v1. */
export function usesV1(config: PagerdutyConfig): boolean {
  return config.serviceKey !== undefined || config.serviceKeyFile !== ''
}

export async function pagerdutyRequest(input: RequestInput<PagerdutyConfig>): Promise<HttpRequest> {
  const { config } = input
  const payload = payloadOf(input)
  const render = fieldRenderer(input, payload)
  const v1 = usesV1(config)
  const key = v1 ? await renderServiceKey(input, render) : await renderRoutingKey(input, render)
  const event = { input, payload, render, key }
  return {
    method: 'POST',
    url: v1 ? v1URL : (config.url ?? ''),
    headers: { 'Content-Type': 'application/json' },
    body: eventWithinLimit(
      v1 ? v1Event(event) : v2Event(event),
      renderDetails(event),
      readableDetails(payload, render),
    ),
    secrets: [key],
  }
}

interface Event {
  readonly input: RequestInput<PagerdutyConfig>
  readonly payload: Payload
  readonly render: FieldRenderer
  readonly key: string
}

type Details = Readonly<Record<string, JsonValue>>

/** Returns the event with the given details. */
type AddDetails = (details: Details) => JsonValue

function v1Event({ input: { config }, payload, render, key }: Event): AddDetails {
  const isTrigger = payload.status === 'firing'
  // Only a trigger needs a description.
  const renderDescription = isTrigger ? render.required : render.text
  const members = {
    service_key: key,
    incident_key: groupHash(payload.groupKey),
    event_type: isTrigger ? 'trigger' : 'resolve',
    description: truncateRunes(renderDescription('description', config.description), maxDescriptionLength),
    // `event_action` and `payload` belong to Events API v2. Alertmanager sends them to v1, too, because it uses one
    // struct for both versions.
    event_action: '',
    payload: null,
    client: isTrigger ? render.optional('client', config.client) : '',
    client_url: isTrigger ? render.optional('client_url', config.clientUrl) : '',
    contexts: ownLinks(payload).map((link) => ({ type: 'link', ...link })),
  }
  return (details) => omitEmpty({ ...members, details }, ['event_action'])
}

function v2Event({ input, payload, render, key }: Event): AddDetails {
  const { config } = input
  const images = config.images.map(({ src, alt, href }) => {
    return {
      src: render.optional('images', src),
      alt: render.optional('images', alt),
      href: render.optional('images', href),
    }
  })
  const links = config.links.map(({ href, text }) => ({
    href: render.optional('links', href),
    text: render.optional('links', text),
  }))
  const members = {
    routing_key: key,
    dedup_key: groupHash(payload.groupKey),
    event_action: payload.status === 'firing' ? 'trigger' : 'resolve',
    client: render.optional('client', config.client),
    client_url: render.optional('client_url', config.clientUrl),
    images: images.filter(({ src }) => src !== ''),
    links: [...ownLinks(payload), ...links.filter(({ href }) => href !== '')],
  }
  // PagerDuty does not show the texts of a resolution, so `range .Alerts.Firing` is no mistake to report there.
  const renderRequired: RenderOption = (option, template) => {
    if (payload.status === 'firing') return render.required(option, template)
    const text = render.text(option, template)
    return text.trim() === '' ? builtInLine(payload) : text
  }
  const about = {
    summary: truncateRunes(renderRequired('description', config.description), maxDescriptionLength),
    source: renderRequired('source', config.source),
    severity: renderPriority(input, payload, {
      option: 'severity',
      template: config.severity || 'error',
      scale: severities,
    }),
    class: render.text('class', config.class),
    component: render.text('component', config.component),
    group: render.text('group', config.group),
  }
  return (details) =>
    omitEmpty({
      ...members,
      payload: omitEmpty({ ...about, custom_details: details }, ['summary', 'source', 'severity']),
    })
}

/** The text distinguishes the link from PagerDuty's own button, of which Tocsin learns nothing. */
function ownLinks({ acknowledgeURL: href, isReadable, outline }: Payload): readonly { href: string; text: string }[] {
  const others = isReadable ? outline().links.filter(({ text }) => text !== 'Acknowledge') : []
  return [
    ...(href === undefined ? [] : [{ href, text: 'Acknowledge in Tocsin' }]),
    ...others.map(({ text, url }) => ({ href: url, text })),
  ]
}

/** An event has no field for a text. PagerDuty sorts the details by name, so this one comes first. */
function readableDetails({ isReadable }: Payload, render: FieldRenderer): Details {
  return isReadable ? { alerts: render.text('details.alerts', '{{ template "tocsin.text" . }}') } : {}
}

/** Returns the event as JSON. If the event is too large, `oversizeNotice` replaces `details`, and `kept` stay. */
function eventWithinLimit(withDetails: AddDetails, details: Details, kept: Details): string {
  const event: AddDetails = (others) => withDetails({ ...kept, ...others })
  // The details of thousands of alerts are not serialized, because that would take several times their memory.
  if (minJsonSize(details) > maxEventBytes) return encode(event(oversizeNotice))
  const body = encode(event(details))
  return Buffer.byteLength(body) > maxEventBytes ? encode(event(oversizeNotice)) : body
}

/** Throws an IntegrationError if a detail is a number that JSON lacks, such as `.inf`. */
function encode(event: JsonValue): string {
  try {
    return `${goJson(event)}\n`
  } catch (error) {
    throw new IntegrationError(`details cannot be sent: ${reportIfBug(error, 'delivery')}`, {
      retry: false,
      reason: 'encodingError',
    })
  }
}

/**
 * Returns a number of bytes that the JSON of a value has at least. Its exact size also depends on escapes and
 * separators.
 */
function minJsonSize(value: JsonValue): number {
  if (typeof value === 'string') return value.length
  if (value === null || typeof value !== 'object') return 1
  let size = 0
  for (const key in value) size += minJsonSize((value as Details)[key] as JsonValue)
  return size
}

/**
 * Renders all texts and keys in the details, except the keys of the top level. Alertmanager does not render those
 * either.
 */
function renderDetails({ input: { config }, payload, render }: Event): Details {
  const rendered: Record<string, JsonValue> = Object.create(null)
  for (const [name, value] of Object.entries(config.details)) {
    // Without quotes, the built-in text would be parsed as YAML.
    rendered[name] = renderTree(
      value,
      (text) =>
        repairing(payload, () => render.strict(`details.${name}`, text)) ?? JSON.stringify(builtInLine(payload)),
    )
  }
  return rendered
}

async function renderServiceKey(
  { config, readFile }: RequestInput<PagerdutyConfig>,
  render: FieldRenderer,
): Promise<string> {
  const template = config.serviceKey?.reveal() ?? (await readFile('service_key_file', config.serviceKeyFile))
  const key = render.strict('service_key', template)
  if (key === '')
    throw new IntegrationError(emptyOptionMessage('the service key', template), { retry: false, reason: 'configError' })
  return key
}

async function renderRoutingKey(
  { config, readFile }: RequestInput<PagerdutyConfig>,
  render: FieldRenderer,
): Promise<string> {
  const template = config.routingKey?.reveal() ?? (await readFile('routing_key_file', config.routingKeyFile))
  const key = render.strict('routing_key', template)
  if (key === '')
    throw new IntegrationError(emptyOptionMessage('the routing key', template), { retry: false, reason: 'configError' })
  return key
}
