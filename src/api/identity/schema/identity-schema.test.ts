import { expect, test } from 'vitest'
import { summarizeProblem } from '../../../platform/schema/config-error.ts'
import { parseWebConfig } from '../../web/web-config.ts'

const token = `{name: a, sha256: ${'a'.repeat(64)}}`
const bound = (keys: string): string => `tokens: [${token}], role_bindings: [{tokens: [a], ${keys}}]`
const oidc = (keys: string): string => `oidc: {issuer: "https://a.example", client_id: a, ${keys}}`
const proxy = 'trusted_proxy: {addresses: ["::1"], user_header: X-User}'

test.each([
  ['tokens: [{name: a, sha256: hunter2}]', 'sha256 needs 64 hexadecimal digits'],
  ['tokens: [{name: a, token: hunter2}]', 'unknown key "token"'],
  [`tokens: [${token}]`, 'no one has a role'],
  [`tokens: [${token}, ${token}]`, 'two tokens have the same sha256'],
  ['trusted_proxy: {addresses: [], user_header: X-User}', 'no one has a role'],
  ['trusted_proxy: {addresses: ["::1"], groups_header: X-Groups}', 'no one has a role'],
  ['kubernetes: {audiences: [], issuer: "https://a.example"}', 'no one has a role'],
  [bound('role: root'), '"root" is not a role'],
  [bound('role: admin, matchers: [a=b]'), 'matchers do not restrict the role admin'],
  [bound('role: silencer, matchers: '), 'matchers is empty'],
  [bound('role: silencer, matchers: ["{}"]'), 'matchers is empty'],
  [bound('role: silencer, matcher: [a=b]'), 'unknown key "matcher"'],
  [
    `${proxy}, ${oidc(`session_secret: ${'a'.repeat(32)}`)}, role_bindings: [{role: admin, users: [a]}]`,
    'needs a source',
  ],
  ['trusted_proxy: {user_header: X-User}', 'trusted_proxy needs addresses'],
  ['trusted_proxy: {addresses: [0.0.0.0/0]}', 'lets anyone claim any name'],
  ['trusted_proxy: {addresses: [10.0.0.0/33]}', 'is not an IP address or a subnet'],
  ['client_certificates: [{subject: CN=a, name: a}]', 'client_certificates are not verified'],
  ['client_certificates: [{subject: /CN=a, name: a}]', 'subject must have the form'],
  [oidc(''), 'exactly one of session_secret and session_secret_file'],
  [oidc('session_secret: hunter2'), 'fewer than 32 characters'],
  [oidc('session_secret_file: hunter2'), 'cannot read the file with the secret: ENOENT'],
  ['oidc: {issuer: "http://127.0.0.1.example"}', 'not an https URL'],
  ['oidc: {issuer: "https://a:hunter2@a.example"}', 'not an https URL'],
  ['kubernetes: {issuer: "https://a.example"}', 'kubernetes needs audiences'],
  ['kubernetes: {audiences: [a]}', 'exactly one of api_server and issuer'],
  ['silence_policy: [{message: a}]', 'requires nothing'],
  ['silence_policy: [{max_alert_share: 50}]', 'not between 0 and 1'],
  ['silence_policy: [{comment_pattern: "("}]', 'missing closing )'],
  ['rate_limit: {burst: 5}', 'requests_per_second must be a number above 0'],
])('%s is refused', (section, message) => {
  const parse = () => parseWebConfig(`tocsin: {${section}}`, 'web.yml')
  expect(parse).toThrow(message)
  expect(parse).toThrow(/web\.yml:1:\d+/)
  expect(parse).not.toThrow('hunter2')
})

test.each([
  ['role_bindings: []', 'no one has a role'],
  [`tokens: [${token}], role_bindings: `, 'no one has a role'],
  ['role_bindings: [{role: admin, tokens: [hunter2]}]', 'tokens has an unknown name'],
  ['role_bindings: [{role: admin, users: [a]}]', 'no users can log in'],
  ['role_bindings: [{role: admin}]', 'applies to no one'],
  ['role_bindings: [{role: admin, groups: []}]', 'applies to no one'],
  [`${proxy}, role_bindings: [{role: admin, source: oidc, users: [a]}]`, 'the source oidc is not configured'],
  ['trusted_proxy: {addresses: []}', 'no proxy is trusted'],
  [`${bound('role: admin')}, trusted_proxy: {addresses: ["::1"], groups_header: X-Groups}`, 'needs user_header'],
  [`${bound('role: admin')}, kubernetes: {audiences: [], issuer: "https://a.example"}`, 'accepts no token'],
])('%s is accepted with a warning', (section, message) => {
  const warnings = parseWebConfig(`tocsin: {${section}}`, 'web.yml').warnings.map(summarizeProblem)
  expect(warnings).toEqual([expect.stringMatching(`^web\\.yml:1:\\d+: .*${message}`)])
  expect(warnings.join()).not.toContain('hunter2')
})
