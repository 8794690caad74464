// Notifications to Discord.

import {
  builtInText,
  firing,
  plain,
  responseCases,
  several,
  standardCases,
  type VendorCases,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const entry = '{webhook_url: "http://HOST/api/webhooks/1/x"}'
const everything = [
  'webhook_url: "http://HOST/api/webhooks/1/x"',
  'content: "c {{ .Status }}"',
  'title: "t {{ .CommonLabels.alertname }}"',
  'message: "m {{ len .Alerts }}"',
  'username: "u {{ .Status }}"',
  'avatar_url: "http://avatar.example/{{ .Status }}.png"',
]
const long = { ...plain, annotations: { summary: `ä${'😀'.repeat(5000)}` } }

export const discordCases: VendorCases = {
  vendor: 'discord',
  ours: {
    why: 'with wait=true, Discord reports a message that it has not saved',
    requests: (recorded) =>
      recorded.map((one) => ({ ...one, url: `${one.url}${one.url.includes('?') ? '&' : '?'}wait=true` })),
  },
  normalize: shortenRuns,
  cases: [
    ...standardCases(entry),
    { name: 'everything', config: `{${everything.join(', ')}}`, steps: [firing(...several)] },
    { name: 'nothing', config: '{webhook_url: "http://HOST/x", title: "", message: ""}' },
    {
      name: 'long texts',
      config:
        '{webhook_url: "http://HOST/x", title: "{{ .CommonAnnotations.summary }}", message: "{{ .CommonAnnotations.summary }}", content: "{{ .CommonAnnotations.summary }}"}',
      steps: [firing(long)],
    },
    {
      name: 'texts as long as they may be',
      config: `{webhook_url: "http://HOST/x", title: ${'x'.repeat(256)}, message: ${'x'.repeat(4096)}, content: ${'x'.repeat(2000)}}`,
    },
    {
      name: 'an avatar_url that is none',
      config: '{webhook_url: "http://HOST/x", avatar_url: "http://x example/%zz"}',
    },
    {
      name: 'webhook_url_file',
      config: '{webhook_url_file: FILE/url}',
      files: { url: ' http://HOST/from-file?a=b \n' },
    },
    { name: 'webhook_url_file that is not there', config: '{webhook_url_file: FILE/nowhere}', silent: true },
    {
      name: 'a template that fails',
      repair: ['{{ .Nothing }}', builtInText],
      config: '{webhook_url: "http://HOST/x", title: "{{ .Nothing }}"}',
      silent: true,
    },
    ...responseCases(entry),
  ],
}
