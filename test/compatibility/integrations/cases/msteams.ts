// Notifications to Microsoft Teams, through a connector and through a workflow.

import {
  builtInText,
  firing,
  plain,
  responseCases,
  several,
  standardCases,
  type VendorCases,
  type WireRecord,
} from './integration-case.ts'
import { shortenRuns } from './shorten-runs.ts'

const entry = '{webhook_url: "http://HOST/webhookb2/x"}'
const long = { ...plain, annotations: { summary: `ä${'😀'.repeat(40000)}` } }

/** @param runs how many emojis remain of each long text, in the order of the record */
function teamsCases(vendor: string, options: readonly string[], runs: readonly number[]): VendorCases {
  const filled = options.map((option) => `${option}: "${option} {{ .Status }} {{ len .Alerts }}"`).join(', ')
  const empty = options.map((option) => `${option}: ""`).join(', ')
  return {
    vendor,
    normalize: shortenRuns,
    cases: [
      ...standardCases(entry),
      { name: 'everything', config: `{webhook_url: "http://HOST/x", ${filled}}`, steps: [firing(...several)] },
      { name: 'nothing', config: `{webhook_url: "http://HOST/x", ${empty}}` },
      {
        name: 'long texts',
        config:
          '{webhook_url: "http://HOST/x", title: "{{ .CommonAnnotations.summary }}", text: "{{ .CommonAnnotations.summary }}"}',
        steps: [firing(long)],
        ours: { why: 'Teams refuses messages of more than 28 KB', requests: (recorded) => truncated(recorded, runs) },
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
        config: '{webhook_url: "http://HOST/x", text: "{{ .Nothing }}"}',
        silent: true,
      },
      ...responseCases(entry),
    ],
  }
}

function truncated(recorded: readonly WireRecord[], runs: readonly number[]): readonly WireRecord[] {
  const remaining = [...runs]
  const text = JSON.stringify(recorded).replace(/×40000/g, () => `×${remaining.shift()}…`)
  return JSON.parse(text) as readonly WireRecord[]
}

export const msteamsCases: VendorCases = teamsCases('msteams', ['title', 'summary', 'text'], [1248, 3708])
export const msteamsv2Cases: VendorCases = teamsCases('msteamsv2', ['title', 'text'], [1748, 5145])
