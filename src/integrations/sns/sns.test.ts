import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { attemptWith, readEntry } from '../../../test/support/integrations/vendor-entry.ts'
import {
  configuredEntry,
  createFakeVendor,
  defaultDelivery,
} from '../../../test/support/integrations/vendor-fixture.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { createProxyChooser } from '../../platform/network/http-client/proxy/proxy.ts'
import { parseTarget } from '../../platform/network/http-client/target.ts'
import type { HttpFailure, HttpRequest, HttpResponse } from '../../platform/network/network.ts'
import { CredentialCache } from './credential-cache.ts'
import { publishParameters } from './publish.ts'
import { publish, sns, snsMessage, withCaBundle } from './sns.ts'

test.each([
  ['{sigv4: {region: r}}', ['1: this sns integration has no destination']],
  ['{topic_arn: a, phone_number: b}', ['1: only one of topic_arn, phone_number and target_arn can be set']],
  [
    '{topic_arn: a, phone_number: b, target_arn: c}',
    ['1: only one of topic_arn, phone_number and target_arn can be set'],
  ],
  ['{topic_arn: a, sigv4: {access_key: k}}', ['36: this access_key has no secret_key']],
  ['{topic_arn: a, sigv4: {secret_key: k}}', ['36: this secret_key has no access_key']],
  ['{topic_arn: a, sigv4: {external_id: e}}', ['37: external_id goes with role_arn only']],
])('problems of %s', (yaml, problems) => {
  expect(readEntry(sns, yaml).problems).toEqual(problems)
})

describe('the published message', () => {
  const parametersOf = (yaml: string) => Object.fromEntries(publishParameters(attemptWith(readEntry(sns, yaml).config)))

  test.each([
    ['x', 1600, 1601],
    ['ü', 800, 801],
    ['€', 533, 534],
    ['😀', 400, 401],
  ])('a text message of %s is truncated to 1600 bytes, between characters', (unit, fitting, tooMany) => {
    const message = (count: number) => parametersOf(`{phone_number: p, message: ${unit.repeat(count)}}`)
    expect(message(fitting)).not.toHaveProperty('MessageAttributes.entry.1.Name')
    expect(message(tooMany)).toMatchObject({
      Message: unit.repeat(fitting),
      'MessageAttributes.entry.1.Name': 'truncated',
    })
  })

  test.each([
    ['[FIRING:1] Disk\\r\\nfull', '[FIRING:1] Disk full'],
    ['Gerät läuft heiß 🔥 …', 'Gerät läuft heiß 🔥 …'],
    ['x'.repeat(99), 'x'.repeat(99)],
    ['x'.repeat(100), `${'x'.repeat(98)}…`],
  ])('the subject %j is one line of less than 100 characters', (subject, expected) => {
    expect(parametersOf(`{topic_arn: t, subject: "${subject}"}`).Subject).toBe(expected)
  })

  // The reference of MessageAttributeValue: no part may be empty, and all count towards the size.
  test('attributes count towards the size, and empty ones are left out', () => {
    const parameters = parametersOf(
      `{topic_arn: t, attributes: {a: ${'y'.repeat(1000)}, b: ""}, message: ${'x'.repeat(262_000)}}`,
    )
    const counted = Object.entries(parameters).filter(([name]) => name.startsWith('Message'))
    expect(counted.map(([, value]) => value).join('')).toHaveLength(262_144)
    expect(Object.values(parameters)).not.toContain('b')
  })

  // The reference of Publish: a message whose id was seen in the last five minutes is accepted, but not delivered.
  test('each notification to a FIFO topic has its own id, which its attempts share', () => {
    const { config } = readEntry(sns, '{topic_arn: t.fifo}')
    const end = { ...deliveryOf([deliveredAlert({ alertname: 'Disk' }, { endsAt: resolvedAt })]), lastNotified: 1 }
    const all = [defaultDelivery, defaultDelivery, end].map((delivery) =>
      publishParameters(attemptWith(config, { delivery })),
    )
    const ids = all.map((parameters) => parameters.get('MessageDeduplicationId'))
    expect(ids.map((id) => ids.indexOf(id))).toEqual([0, 0, 2])
    expect(new Set(all.map((parameters) => parameters.get('MessageGroupId'))).size).toBe(1)
  })

  test('attributes are numbered in the order of their names', () => {
    expect(parametersOf('{topic_arn: t, attributes: {b: 1, a: "{{ .Status }}"}}')).toMatchObject({
      'MessageAttributes.entry.1.Name': 'a',
      'MessageAttributes.entry.1.Value.StringValue': 'firing',
      'MessageAttributes.entry.2.Name': 'b',
    })
  })
})

const roleResponse =
  '<AssumeRoleResponse><Credentials><AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>a&amp;b</SessionToken></Credentials></AssumeRoleResponse>'
const jsonResponse = '{"AccessKeyId":"JSON","SecretAccessKey":"s","Token":"t"}'

/**
 * Publishes a message. Each request receives the next of `responses`, or an empty response if none is left. In
 * `signed`, each request begins with the access key that signed it.
 */
async function send(
  sigv4: string,
  environment: Readonly<Record<string, string>> = {},
  responses: readonly (string | number | HttpFailure)[] = [],
) {
  const { config, problems } = readEntry(sns, `{topic_arn: t, sigv4: {${sigv4}}}`)
  expect(problems).toEqual([])
  const requests: HttpRequest[] = []
  const exchange = async (request: HttpRequest): Promise<HttpResponse | HttpFailure> => {
    const response = responses[requests.length] ?? ''
    requests.push(request)
    if (typeof response === 'number')
      return { status: response, headers: {}, body: '<Error><Code>C</Code><Message>m</Message></Error>' }
    return typeof response === 'object' ? response : { status: 200, headers: {}, body: response }
  }
  const attempt = attemptWith(config, { request: exchange })
  const result = await publish(attempt, snsMessage(attempt), {
    environment: { HOME: '/nowhere', ...environment },
    cache: new CredentialCache(),
  })
  const signed = requests.map(({ method, url, headers }) => {
    const by = /Credential=(\w+)/.exec(headers.Authorization ?? '')?.[1] ?? 'unsigned'
    return `${by} ${method} ${url}`
  })
  return { signed, requests, result }
}

const region = 'region: eu-west-1'
const endpoint = 'https://sns.eu-west-1.amazonaws.com/'

test.each([
  [
    '<html>Blocked</html>',
    {
      sent: false,
      retry: true,
      reason: 'other',
      error: 'the response with status 200 has no PublishResult: <html>Blocked</html>',
    },
  ],
  ['<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>', { sent: true }],
])('the response %s to Publish, after one with credentials', async (body, expected) => {
  const { result } = await send(`${region}, access_key: CONF, secret_key: s, role_arn: r`, {}, [roleResponse, body])
  expect(result).toEqual(expected)
})

describe('credentials', () => {
  test.each<[string, string, Record<string, string>, string[], string[]]>([
    [
      'of the configuration',
      `${region}, access_key: CONF, secret_key: s`,
      { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's' },
      [],
      [`CONF POST ${endpoint}`],
    ],
    [
      'of the environment',
      region,
      { AWS_ACCESS_KEY_ID: 'ENV', AWS_SECRET_ACCESS_KEY: 's' },
      [],
      [`ENV POST ${endpoint}`],
    ],
    [
      'of the container',
      region,
      { AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: '/x' },
      [jsonResponse],
      ['unsigned GET http://169.254.170.2/x', `JSON POST ${endpoint}`],
    ],
    [
      'of a container in Kubernetes',
      region,
      { AWS_CONTAINER_CREDENTIALS_FULL_URI: 'http://h/y' },
      [jsonResponse],
      ['unsigned GET http://h/y', `JSON POST ${endpoint}`],
    ],
    [
      'of the EC2 instance',
      region,
      {},
      ['token', 'role\n', jsonResponse],
      [
        'unsigned PUT http://169.254.169.254/latest/api/token',
        'unsigned GET http://169.254.169.254/latest/meta-data/iam/security-credentials/',
        'unsigned GET http://169.254.169.254/latest/meta-data/iam/security-credentials/role',
        `JSON POST ${endpoint}`,
      ],
    ],
    [
      'of a role',
      `${region}, access_key: CONF, secret_key: s, role_arn: r, external_id: e`,
      {},
      [roleResponse],
      ['CONF POST https://sts.eu-west-1.amazonaws.com/', `ROLE POST ${endpoint}`],
    ],
  ])('%s', async (_, sigv4, environment, responses, expected) => {
    const { signed, result } = await send(sigv4, environment, responses)
    expect(signed).toEqual(expected)
    expect(result).toEqual({ sent: true })
  })

  test('of a web identity, with its token in a file', async () => {
    await using files = await scratchDirectory()
    const file = await files.write('token', ' identity\n')
    const environment = { AWS_WEB_IDENTITY_TOKEN_FILE: file, AWS_ROLE_ARN: 'arn' }
    const { signed, requests } = await send(region, environment, [roleResponse])
    expect(signed).toEqual(['unsigned POST https://sts.eu-west-1.amazonaws.com/', `ROLE POST ${endpoint}`])
    expect(requests[0]?.body).toBe(
      'Action=AssumeRoleWithWebIdentity&RoleArn=arn&RoleSessionName=tocsin&Version=2011-06-15&WebIdentityToken=identity',
    )
  })

  test('of a profile, with its region', async () => {
    await using files = await scratchDirectory()
    const environment = {
      AWS_SHARED_CREDENTIALS_FILE: await files.write(
        'credentials',
        '[x]\naws_access_key_id = PROF\naws_secret_access_key=s\n[y]\naws_access_key_id=NO\n',
      ),
      AWS_CONFIG_FILE: await files.write('config', '[profile x]\nregion = cn-north-1 # there\n'),
    }
    expect((await send('profile: x', environment)).signed).toEqual([
      'PROF POST https://sns.cn-north-1.amazonaws.com.cn/',
    ])
  })

  test('a role is assumed with its external ID, and its session token is sent', async () => {
    const { requests } = await send(`${region}, access_key: k, secret_key: s, role_arn: r, external_id: e`, {}, [
      roleResponse,
    ])
    expect(requests[0]?.body).toContain('&ExternalId=e&RoleArn=r&')
    expect(requests[1]?.headers).toMatchObject({ 'X-Amz-Security-Token': 'a&b' })
  })

  test('missing ones are not retried, refused ones depend on the response', async () => {
    await expect(send(region, { AWS_EC2_METADATA_DISABLED: 'true' })).rejects.toMatchObject({ retry: false })
    await expect(send('', {})).rejects.toMatchObject({ retry: false, message: expect.stringContaining('no region') })
    const role = `${region}, access_key: k, secret_key: s, role_arn: r`
    await expect(send(role, {}, [403])).rejects.toMatchObject({
      retry: false,
      reason: 'authError',
      message:
        'credentials for AWS: unexpected status code 403: m; check sigv4, and what the service permits with these credentials',
    })
    await expect(send(role, {}, [{ error: 'closed' }])).rejects.toMatchObject({ retry: true, reason: 'other' })
    await expect(send(role, {}, ['<html>'])).rejects.toMatchObject({ retry: true })
  })
})

test('throttling is retried, whatever the status', async () => {
  const throttled = { status: 400, headers: {}, body: '<Error><Code>Throttling</Code><Message>Rate</Message></Error>' }
  const { config } = readEntry(sns, `{topic_arn: t, sigv4: {${region}, access_key: k, secret_key: s}}`)
  const attempt = attemptWith(config, { request: async () => throttled })
  expect(await publish(attempt, snsMessage(attempt), { environment: {}, cache: new CredentialCache() })).toEqual({
    sent: false,
    retry: true,
    reason: 'rateLimited',
    error: 'unexpected status code 400: Rate',
  })
})

test('temporary credentials are kept until five minutes before their end, or until AWS refuses them', async () => {
  const issued = (minutes: number) => ({
    body: roleResponse.replace(
      '</Cred',
      `<Expiration>${new Date(start + minutes * 60_000).toISOString()}</Expiration></Cred`,
    ),
  })
  const start = Date.UTC(2030, 0, 1)
  const expired = { status: 403, body: '<Error><Code>ExpiredToken</Code></Error>' }
  const entry = `{topic_arn: t, sigv4: {${region}, access_key: k, secret_key: s, role_arn: r}}`
  const vendor = createFakeVendor({ vendor: 'sns', entry }, [issued(15), {}, {}, issued(25), expired, issued(25)])
  await vendor.clock.advance(start - vendor.clock.now())
  await Promise.all([vendor.send(), vendor.send()])
  await vendor.clock.advance(10 * 60_000)
  expect(await vendor.send()).toMatchObject({ sent: false, retry: true })
  await vendor.send()
  await vendor.send()
  expect(vendor.requests.map(({ url }) => url.slice(8, 11)).join(' ')).toBe('sts sns sns sts sns sts sns sns')
})

// resolveCustomCABundle in aws-sdk-go-v2.
test.each([
  ['{}', '/bundle.pem'],
  ['{tls_config: {ca_file: /own.pem}}', '/own.pem'],
])('with AWS_CA_BUNDLE, the http_config %s trusts %s', (http, caFile) => {
  const { config } = configuredEntry({ vendor: 'sns', entry: `{topic_arn: t, http_config: ${http}}` })
  expect(withCaBundle(config.httpConfig, { AWS_CA_BUNDLE: '/bundle.pem' })?.tlsConfig).toMatchObject({ caFile })
})

test.each([
  ['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI', '/v2/credentials', 'http://169.254.170.2'],
  ['AWS_CONTAINER_CREDENTIALS_FULL_URI', 'http://169.254.170.23/v1/credentials', 'http://169.254.170.23'],
  ['AWS_CONTAINER_CREDENTIALS_FULL_URI', 'http://[fd00:ec2::23]/v1/credentials', 'http://[fd00:ec2::23]'],
])('with %s=%s, only that host and those of no_proxy bypass the proxy', (name, value, credentials) => {
  vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const entry = '{topic_arn: t, http_config: {proxy_url: "http://proxy:3128", no_proxy: own.example}}'
  const http = sns.httpConfigOf?.(readEntry(sns, entry).config)
  const choose = createProxyChooser(http ?? expect.unreachable(), {})
  const urls = [credentials, 'https://own.example', 'https://sns.eu-west-1.amazonaws.com']
  expect(urls.map((url) => choose(parseTarget(url))?.hostname)).toEqual([undefined, undefined, 'proxy'])
})

test('session_name and tags load', () => {
  const sigv4 = '{region: r, role_arn: a, session_name: alerts, tags: {team: db}}'
  expect(configuredEntry({ vendor: 'sns', entry: `{topic_arn: t, sigv4: ${sigv4}}` }).config).toMatchObject({
    sigv4: { sessionName: 'alerts' },
  })
})
