// An integration that only tests have. Everything that derives from the registry must work for it without a change.

import { defineIntegration, type RequestInput } from '../../../../src/integrations/contract.ts'
import { httpConfigMember, sendResolvedMember } from '../../../../src/integrations/entry-members.ts'
import { overHttp } from '../../../../src/integrations/http/over-http.ts'
import { postJson } from '../../../../src/integrations/http/post-json.ts'
import { optionRenderer } from '../../../../src/integrations/rendering/option-renderer.ts'
import { type Infer, member } from '../../../../src/platform/schema/field.ts'
import { object } from '../../../../src/platform/schema/fields/object.ts'
import { templateText } from '../../../../src/platform/schema/fields/template-fields.ts'
import { secret } from '../../../../src/platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../../../src/platform/schema/fields/url-fields.ts'

const plantedConfig = object('a planted integration', {
  send_resolved: sendResolvedMember(false),
  http_config: httpConfigMember,
  url: member(httpUrl, 'The URL. Defaults to `global.planted_url`.'),
  key: member(secret, 'The API key.'),
  text: member(templateText, 'The text.', { initial: '{{ template "__subject" . }}' }),
})

type PlantedConfig = Infer<typeof plantedConfig>

export const planted = defineIntegration({
  name: 'planted',
  key: 'planted_configs',
  config: plantedConfig,
  globals: { planted_url: member(httpUrl, 'The URL of the planted service.', { initial: 'https://api.example/' }) },
  inherit: (config, globals) => ({ ...config, url: config.url ?? globals.plantedUrl }),
  ...overHttp({
    name: 'planted',
    request(input: RequestInput<PlantedConfig>) {
      const { url = '', key, text } = input.config
      const secretKey = key?.reveal() ?? ''
      const request = postJson(url, { text: optionRenderer(input)('text', text) }, { 'X-Key': secretKey })
      return { ...request, secrets: [secretKey] }
    },
  }),
})

/** Like the files in config/examples. */
export const plantedExample = `route: {receiver: planted}
receivers:
  - name: planted
    planted_configs:
      - {url: https://planted.example/, key: a-key}
`
