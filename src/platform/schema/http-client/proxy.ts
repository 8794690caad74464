// The proxy settings, which `http_config` and `oauth2` share. They correspond to ProxyConfig in
// prometheus/common/config.

import { member } from '../field.ts'
import { listOrEmpty, mapOf } from '../fields/collection-fields.ts'
import { boolean } from '../fields/number-fields.ts'
import type { Decoded } from '../fields/object.ts'
import { secret, text } from '../fields/text-fields.ts'
import { proxyUrl } from '../fields/url-fields.ts'

export const proxyMembers = {
  proxy_url: member(proxyUrl, 'Proxy URL.'),
  no_proxy: member(
    text,
    'Comma-separated hosts, domains, IP addresses and CIDR ranges to connect to without the proxy.',
  ),
  proxy_from_environment: member(boolean, 'Use the environment variables HTTP_PROXY, HTTPS_PROXY and NO_PROXY.'),
  proxy_connect_header: member(mapOf(listOrEmpty(secret)), 'Headers to send to the proxy in CONNECT requests.'),
} as const

export type ProxyConfig = Decoded<typeof proxyMembers>

/** Reports contradictions between the proxy settings. */
export function checkProxy(
  value: ProxyConfig,
  report: (key: keyof typeof proxyMembers, message: string, hint: string) => void,
): void {
  const hasUrl = value.proxyUrl !== undefined && value.proxyUrl.reveal() !== ''
  if (value.proxyConnectHeader.size > 0 && !value.proxyFromEnvironment && !hasUrl) {
    report('proxy_connect_header', 'proxy_connect_header needs a proxy', 'Add proxy_url or proxy_from_environment.')
  }
  if (value.proxyFromEnvironment && hasUrl) {
    report('proxy_url', 'only one of proxy_url and proxy_from_environment can be set', 'Remove one of them.')
  }
  if (value.proxyFromEnvironment && value.noProxy !== '') {
    report(
      'no_proxy',
      'only one of no_proxy and proxy_from_environment can be set',
      'Set NO_PROXY in the environment instead.',
    )
    return
  }
  if (value.proxyUrl === undefined && value.noProxy !== '')
    report('no_proxy', 'no_proxy needs a proxy_url', 'Add proxy_url, or remove no_proxy.')
}
