// Converts the receivers of a resource, as the Prometheus Operator does (pkg/alertmanager/amcfg.go).

import { formatGoDuration, parseDuration } from '../../../model/time/duration.ts'
import { httpConfig, secret, secretUrl, tlsConfig } from './connection-fields.ts'
import { adjusted, type Converter, copied, exact, fields, listOf, ownName, plain, refused } from './converter.ts'

/** Resources have Prometheus' format, which has days. Invalid values are passed on, so that the schema reports them. */
const goDuration: Converter = (value, ...rest) => {
  try {
    return plain(formatGoDuration(parseDuration(String(value))), ...rest)
  } catch {
    return plain(value, ...rest)
  }
}

const keysAndValues: Converter = (pairs, ...rest) =>
  plain(Array.isArray(pairs) ? Object.fromEntries(pairs.map((pair) => [pair?.key, pair?.value])) : pairs, ...rest)

const file = refused("a resource may not read the server's files", 'Refer to a Secret instead.')
const overHttp = { sendResolved: plain, httpConfig }
const attachmentFields = listOf(fields(copied('title value short')))

const integrations = {
  discord: fields({
    ...overHttp,
    ...copied('title message content username avatarURL'),
    apiURL: ['webhook_url', secretUrl],
  }),
  email: fields({
    ...copied('sendResolved to from hello smarthost authUsername authIdentity requireTLS forceImplicitTLS'),
    authPassword: secret,
    authSecret: secret,
    headers: keysAndValues,
    html: exact,
    text: exact,
    tlsConfig,
    threading: adjusted(
      ({ threadByDate }) => ({ enabled: true, thread_by_date: String(threadByDate).toLowerCase() }),
      exact,
    ),
  }),
  msteams: fields({ ...overHttp, ...copied('title summary text'), webhookUrl: secretUrl }),
  msteamsv2: fields({ ...overHttp, ...copied('title text'), webhookURL: secretUrl }),
  opsgenie: fields({
    ...overHttp,
    ...copied('apiURL message description source tags note priority updateAlerts entity actions'),
    apiKey: secret,
    details: keysAndValues,
    responders: listOf(fields(copied('id name username type'))),
  }),
  pagerduty: fields({
    ...overHttp,
    ...copied('url client clientURL description severity class group component source'),
    routingKey: secret,
    serviceKey: secret,
    details: keysAndValues,
    pagerDutyImageConfigs: ['images', listOf(fields(copied('src href alt')))],
    pagerDutyLinkConfigs: ['links', listOf(fields({ href: plain, alt: ['text', plain] }))],
    timeout: goDuration,
  }),
  pushover: fields({
    ...overHttp,
    ...copied('title message url urlTitle device sound priority html monospace'),
    userKey: secret,
    userKeyFile: file,
    token: secret,
    tokenFile: file,
    ttl: goDuration,
    retry: goDuration,
    expire: goDuration,
  }),
  rocketchat: fields({
    ...overHttp,
    ...copied('apiURL channel color emoji iconURL text title titleLink shortFields imageURL thumbURL linkNames'),
    token: secret,
    tokenID: secret,
    fields: attachmentFields,
    actions: listOf(fields(copied('text url msg'))),
  }),
  slack: fields({
    ...overHttp,
    ...copied('channel username color title titleLink pretext text shortFields footer fallback callbackId'),
    ...copied('iconEmoji iconURL imageURL thumbURL linkNames messageText updateMessage'),
    apiURL: secretUrl,
    mrkdwnIn: listOf(plain),
    fields: attachmentFields,
    actions: listOf(
      fields({ ...copied('type text url style name value'), confirm: fields(copied('text title okText dismissText')) }),
    ),
    timeout: goDuration,
  }),
  sns: fields({
    ...overHttp,
    ...copied('apiURL topicARN subject phoneNumber targetARN message attributes'),
    sigv4: fields({
      ...copied('region profile roleArn externalId'),
      accessKey: secret,
      secretKey: secret,
      useFIPSSTSEndpoint: ['use_fips_sts_endpoint', plain],
    }),
    useAWSHTTPClient: ['use_aws_http_client', plain],
  }),
  telegram: fields({
    ...overHttp,
    ...copied('apiURL chatID messageThreadID message disableNotifications parseMode'),
    botToken: secret,
    botTokenFile: file,
  }),
  victorops: fields({
    ...overHttp,
    ...copied('apiUrl routingKey messageType entityDisplayName stateMessage monitoringTool'),
    apiKey: secret,
    customFields: keysAndValues,
  }),
  webex: fields({ ...overHttp, ...copied('apiURL message roomID') }),
  webhook: adjusted(
    (entry) => (entry.urlSecret === undefined ? entry : { ...entry, url: undefined }),
    fields({ ...overHttp, ...copied('url maxAlerts payload'), urlSecret: ['url', secretUrl], timeout: goDuration }),
  ),
  wechat: fields({
    ...overHttp,
    ...copied('apiURL corpID agentID toUser toParty toTag message messageType'),
    apiSecret: secret,
  }),
}

export const receiver = fields({
  name: ownName,
  ...Object.fromEntries(Object.entries(integrations).map(([name, entry]) => [`${name}Configs`, listOf(entry)])),
})
