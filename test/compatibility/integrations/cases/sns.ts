// Notifications to SNS, and requests to the Security Token Service for roles. sigv4.test.ts tests the signatures, which
// depend on the time.

import type { RecordedRequest } from '../../../support/servers/recording-server.ts'
import {
  type CannedResponse,
  firing,
  type IntegrationCase,
  odd,
  plain,
  replacing,
  resolved,
  responseCases,
  standardCases,
  type VendorCases,
  type WireRecord,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const keys = 'region: us-east-2, access_key: AKIDEXAMPLE, secret_key: secret'
const topic = 'topic_arn: "arn:aws:sns:us-east-2:123:alerts"'
const throughProxy = 'http_config: {proxy_url: "http://PROXY", tls_config: {insecure_skip_verify: true}}'

function entry(more: string): string {
  return `{api_url: "http://HOST/", sigv4: {${keys}}, ${more}}`
}

function responseTo({ body }: RecordedRequest): CannedResponse {
  if (!body.includes('Action=AssumeRole'))
    return { body: '<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>' }
  return {
    body: '<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ASIAROLE</AccessKeyId><SecretAccessKey>other</SecretAccessKey><SessionToken>tok+en/=</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>',
  }
}

function errorResponse(status: number, code: string): CannedResponse {
  return {
    status,
    body: `<ErrorResponse><Error><Type>Sender</Type><Code>${code}</Code><Message>no &amp; no</Message></Error><RequestId>1</RequestId></ErrorResponse>`,
  }
}

/** The subject of the odd alert has characters that SNS refuses. */
const withPlainSubject: NonNullable<IntegrationCase['ours']> = {
  why: 'the subject is one line',
  requests: (recorded) =>
    recorded.map((record) => ({
      ...record,
      text: String(record.text).replace(/(^Subject=.*)\n(\{x\})\t\x7fü😀\u2028(.*)値/m, '$1 $2 ü😀 $3値'),
    })),
}

const cases: readonly IntegrationCase[] = [
  ...standardCases(entry(topic)).map((one) => (one.name === 'odd labels' ? { ...one, ours: withPlainSubject } : one)),
  {
    name: 'everything',
    config: `{api_url: 'http://HOST/{{ .Status }}', sigv4: {${keys}}, topic_arn: 'arn:{{ .Status }}', subject: 's {{ .Status }}', message: 'm {{ .Status }}', attributes: {b: 'x', 'a {{ .Status }}': 'y {{ .Status }}', Z: ''}}`,
    steps: [firing(plain), resolved(plain)],
    ours: {
      why: 'SNS refuses an empty attribute',
      requests: (recorded) =>
        recorded.map((record) => ({
          ...record,
          text: String(record.text)
            .replace(/^MessageAttributes\.entry\.1\..*\n/gm, '')
            .replace(/entry\.(\d)/g, (_, number) => `entry.${number - 1}`),
        })),
    },
  },
  {
    name: 'a topic that is first in, first out',
    config: entry(`topic_arn: 'arn:x{{ if true }}.fifo{{ end }}'`),
    ours: replacing(
      'the id belongs to the notification',
      /(?<=DeduplicationId=)\w+/g,
      'be83febebc569b1b06c606d98290340d',
    ),
  },
  { name: 'a phone', config: entry(`phone_number: '+49{{ len .Alerts }}'`) },
  { name: 'a target', config: entry(`target_arn: 'arn:aws:sns:us-east-2:123:endpoint/{{ .Status }}'`) },
  { name: 'a target that ends in .fifo', config: entry('target_arn: x.fifo') },
  { name: 'no subject', config: entry(`${topic}, subject: ''`) },
  {
    name: 'a subject that is empty',
    config: entry(`${topic}, subject: '{{ .CommonLabels.none }}'`),
    ours: replacing('SNS refuses an empty subject', 'Subject=\\n', ''),
  },
  {
    name: 'a message that is empty',
    config: entry(`${topic}, message: ''`),
    ours: replacing(
      'SNS refuses an empty message',
      'Message=\\n',
      'Message=[FIRING:1] Plain (a message that is empty db-1 critical)\\n',
    ),
  },
  { name: 'an odd alert', config: entry(topic), steps: [firing(odd)], ours: withPlainSubject },
  { name: 'a long text message', config: entry(`phone_number: '+49', message: "${'x'.repeat(1601)}"`) },
  { name: 'a text message that just fits', config: entry(`phone_number: '+49', message: "${'ü'.repeat(800)}"`) },
  {
    name: 'a text message that is cut between characters',
    config: entry(`phone_number: '+49', message: "${'ü'.repeat(801)}"`),
  },
  {
    name: 'a long message',
    ours: replacing('attributes count, too', 'x×262144', 'x×262117'),
    config: entry(`${topic}, message: "${'x'.repeat(262_145)}", attributes: {a: b}`),
  },
  { name: 'a template that fails', config: entry(`${topic}, subject: '{{ template "none" }}'`), silent: true },
  { name: 'a url that fails', config: `{api_url: '{{ template "none" }}', sigv4: {${keys}}, ${topic}}`, silent: true },
  { name: 'a url with a path', config: `{api_url: "http://HOST/a/b%20c", sigv4: {${keys}}, ${topic}}` },
  { name: 'the public endpoint', config: `{sigv4: {${keys}}, ${topic}, ${throughProxy}}` },
  {
    name: 'the public endpoint in China',
    config: `{sigv4: {${keys.replace('us-east-2', 'cn-north-1')}}, ${topic}, ${throughProxy}}`,
  },
  ...['eusc-de-east-1', 'us-iso-east-1', 'us-isob-east-1', 'eu-isoe-west-1', 'us-isof-south-1', 'us-gov-west-1'].map(
    (region) => ({
      name: `the public endpoints in ${region}`,
      config: `{sigv4: {${keys.replace('us-east-2', region)}, role_arn: 'arn:aws:iam::123:role/x'}, ${topic}, ${throughProxy}}`,
    }),
  ),
  {
    name: 'a role',
    ours: { why: 'credentials are cached', requests: (recorded) => recorded.toSpliced(2, 1) },
    config: `{sigv4: {${keys}, role_arn: 'arn:aws:iam::123:role/x'}, ${topic}, ${throughProxy}}`,
    steps: [firing(plain), resolved(plain)],
  },
  {
    name: 'a role that is refused',
    config: `{sigv4: {${keys}, role_arn: r}, ${topic}, ${throughProxy}}`,
    responses: [errorResponse(403, 'AccessDenied')],
  },
  ...responseCases(entry(topic), [
    ...[201, 204].map((status) => ({ status })),
    ...[400, 401, 403, 404, 413, 429, 500, 503].map((status) => errorResponse(status, 'InvalidParameter')),
    errorResponse(400, 'Throttling'),
    { status: 404, body: '<html>no</html>' },
    { status: 500, body: 'no' },
    { body: 'not XML' },
    { closed: true },
    { body: '<!DOCTYPE html>\n<html><body><p>Blocked by the proxy</p></body></html>' },
    { body: '<PublishResponse/>' },
    { body: '<?xml version="1.0"?>\n<s:PublishResponse xmlns:s="urn:s"><s:PublishResult/></s:PublishResponse>' },
  ]).map((one, index) => ({ ...one, name: `${one.name.split(' <')[0]} (${index})` })),
]

/** Removes what depends on the time or on AWS's own client, and sorts the parameters. */
function normalize(record: WireRecord): WireRecord {
  const headers = Object.fromEntries(
    Object.entries(record.headers).filter(([name]) => !name.startsWith('amz-sdk-') && name !== 'x-amz-date'),
  )
  headers.authorization = (headers.authorization ?? '').replace(/\/\d{8}\//, '/DATE/').replace(/, SignedHeaders=.*/, '')
  const text = [...new URLSearchParams(record.text)]
    .map(([name, value]) => `${name}=${name === 'RoleSessionName' ? 'SESSION' : value}`)
    .sort()
    .join('\n')
  return shortenRuns({ ...record, headers, text })
}

export const snsCases: VendorCases = { vendor: 'sns', defaultResponse: responseTo, normalize, cases }
