// Reads responses of AWS's query protocol. They are XML documents, of which Tocsin needs only a few elements.

import type { HttpResponse } from '../../platform/network/network.ts'

/**
 * The error codes after which AWS's SDKs retry a request, regardless of the response's status, and those with which SNS
 * reports throttling.
 */
const throttlingCodes: ReadonlySet<string> = new Set([
  'KMSThrottling',
  'Throttling',
  'ThrottlingException',
  'Throttled',
  'ThrottledException',
  'RequestThrottled',
  'RequestThrottledException',
  'RequestLimitExceeded',
  'TooManyRequestsException',
])

/** Returns the text of the first element with this name, or undefined if there is none. */
export function elementText(xml: string, name: string): string | undefined {
  const found = new RegExp(`<${name}(?:\\s[^>]*)?>([^<]*)</${name}\\s*>`).exec(xml)?.[1]
  return found === undefined ? undefined : unescapeXml(found)
}

/** Whether the body is XML or HTML that has no element with this name, with or without a namespace prefix. */
export function isMarkupWithout({ body }: HttpResponse, name: string): boolean {
  return body.trimStart().startsWith('<') && !new RegExp(`[<:]${name}[\\s/>]`, 'i').test(body)
}

export function errorMessage({ body }: HttpResponse): string {
  return elementText(body, 'Message') ?? ''
}

export function isThrottled({ body }: HttpResponse): boolean {
  return throttlingCodes.has(elementText(body, 'Code') ?? '')
}

/** Whether the credentials have expired, or were revoked. */
export function saysCredentialsRefused({ body }: HttpResponse): boolean {
  return ['ExpiredToken', 'InvalidClientTokenId'].includes(elementText(body, 'Code') ?? '')
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

function unescapeXml(text: string): string {
  return text.replace(/&(?:#x([0-9a-fA-F]{1,6})|#(\d{1,7})|(amp|lt|gt|quot|apos));/g, (whole, hex, decimal, name) => {
    if (name !== undefined) return entities[name] as string
    const code = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16)
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole
  })
}
