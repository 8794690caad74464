// Decides which configured entries send to the same service, and so share a queue and its pauses.

import { hash } from 'node:crypto'
import { toCloneableConfig } from '../platform/network/cloneable-config.ts'

/** An endpoint, together with the login that is used there. */
export interface Service {
  /** Equal for the entries that share the service. It reveals no secret. */
  readonly key: string
  /** How many attempts may run at once. */
  readonly limit: number
  /** Whether a template chooses the endpoint or the login. The key then stands for several services. */
  readonly isTemplated: boolean
}

/** How many attempts may run at once at an HTTP service. */
export const defaultLimit = 64

/** @param options the decoded values of the options that choose the endpoint and the login */
export function serviceWith(options: readonly unknown[], limit: number = defaultLimit): Service {
  const text = JSON.stringify(toCloneableConfig(options), (_, value) => (value instanceof Map ? [...value] : value))
  return { key: hash('sha256', text, 'base64url'), limit, isTemplated: isTemplate(text) }
}

export function isTemplate(text: string): boolean {
  return text.includes('{{')
}
