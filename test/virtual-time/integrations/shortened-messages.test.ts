// A message that is too long says how many alerts the group has, and does not hide those that still fire.

import { describe, expect, test } from 'vitest'
import { digestName } from '../../../src/model/notice.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'

/** A later notification. The resolved alerts come first in the order of the labels. */
function group(firing: number, resolved: number, generatorURL = '') {
  const alerts = Array.from({ length: resolved + firing }, (_, n) =>
    deliveredAlert(
      { alertname: 'Down', instance: `${n < resolved ? 'well' : 'down'}-${n}` },
      { annotations: { text: 'x'.repeat(280) }, generatorURL, ...(n < resolved && { endsAt: resolvedAt }) },
    ),
  )
  return { ...deliveryOf(alerts), reason: 'some alerts resolved' as const }
}

const withoutStatus = '{{ range .Alerts }}{{ .Labels.instance }} {{ .Annotations.text }}\n{{ end }}'
const hostsIn = (text: string) => text.match(/(?:well|down)(?=-\d)/g)?.join(' ')
const times = (count: number, word: string) => Array(count).fill(word).join(' ')
const inDiscord = async (delivery: Parameters<typeof sendWithExample>[1], message = withoutStatus) =>
  (await sendWithExample('discord', delivery, { message })).json.embeds[0].description as string

describe('the closing line', () => {
  test.each([
    [30, 0, '30 firing'],
    [5, 25, '5 firing and 25 resolved'],
    [0, 30, '30 resolved'],
  ])('of %i firing and %i resolved alerts has the totals', async (firing, resolved, totals) => {
    expect((await inDiscord(group(firing, resolved))).split('\n').at(-1)).toBe(`… shortened: ${totals} in total`)
  })

  test('stays if not even one alert fits', async () => {
    const text = await inDiscord(group(2, 1), `{{ range .Alerts }}{{ printf "%05000d" 1 }}{{ end }}`)
    expect(text).toMatch(/0…\n… shortened: 2 firing and 1 resolved in total$/)
    expect(text).toHaveLength(4096)
  })

  test('does not count the summary of a digest', async () => {
    const alerts = [deliveredAlert({ alertname: digestName }), ...group(30, 0).alerts]
    const digest = deliveryOf(alerts, { path: { ...group(1, 0).notification.path, kind: 'digest' } })
    expect(await inDiscord(digest)).toMatch(/: 30 firing in total$/)
  })
})

describe('after most hosts have recovered', () => {
  test('a template without a status lists all broken ones', async () => {
    expect(hostsIn(await inDiscord(group(5, 25)))).toBe(`down well ${times(4, 'down')} ${times(8, 'well')}`)
  })

  test.each([
    ['max_alerts', { max_alerts: 6, body: { text: withoutStatus } }],
    ['the standard payload, which a program reads,', { max_body_size: 3900 }],
  ])('%s keeps the resolutions', async (_, options) => {
    expect(hostsIn((await sendWithExample('webhook', group(5, 25), options)).body)).toBe(`down ${times(5, 'well')}`)
  })
})

describe('an attachment of Slack', () => {
  const inSlack = async (firing: number, resolved: number) => {
    const { json, result } = await sendWithExample('slack', group(firing, resolved), { text: withoutStatus })
    expect(result.leftOut).toBeUndefined()
    expect(json.attachments[0].text).not.toContain('shortened')
    return hostsIn(json.attachments[0].text)
  }

  test('keeps its order while Slack shows all of it', async () => {
    expect(await inSlack(3, 24)).toBe(`${times(24, 'well')} ${times(3, 'down')}`)
  })

  test('has a few resolved alerts at its beginning, but gives them only half of the visible part', async () => {
    expect(await inSlack(40, 3)).toBe(`down well well well ${times(39, 'down')}`)
    expect(await inSlack(35, 25)).toBe(`down ${times(14, 'well')} ${times(34, 'down')} ${times(11, 'well')}`)
  })

  test('has the firing alerts first above 8,000 bytes, and loses none', async () => {
    expect(await inSlack(3, 100)).toBe(`down well down down ${times(99, 'well')}`)
  })
})

describe('in Telegram', () => {
  const source = (length: number, host = 'prometheus.example') =>
    `http://${host}/graph?g0.expr=${'a+'.repeat(length / 2)}`
  const links = (quote: string) =>
    `{{ range .Alerts }}<a href=${quote}{{ .GeneratorURL }}${quote}>{{ .Labels.instance }}</a>\n{{ end }}`

  test.each(['"', "'"])('links in %s that are too long in total leave out alerts', async (quote) => {
    const { json } = await sendWithExample('telegram', group(20, 0, source(460)), { message: links(quote) })
    expect(hostsIn(json.text)).toBe(times(16, 'down'))
    expect(json).toMatchObject({ parse_mode: 'HTML', text: expect.stringMatching(/: 20 firing in total$/) })
  })

  test('links to an IPv6 address count towards the limit', async () => {
    const { json } = await sendWithExample('telegram', group(25, 0, source(380, '[fd00::1]')), { message: links('"') })
    expect(json.text).toMatch(/: 25 firing in total$/)
  })

  test.each([
    ['links to a host without a dot', group(25, 0, source(380, 'prometheus:9090')), { message: links('"') }],
    ['links that are only long while they are escaped', group(20, 0, source(300)), { message: links('"') }],
    [
      'more than 100 formats',
      group(250, 0),
      { message: '{{ range .Alerts }}<b>{{ .Labels.instance }}</b><b>!</b>{{ end }}' },
    ],
    [
      'a long text in backticks',
      group(10, 0),
      { parse_mode: 'Markdown', message: `{{ range .Alerts }}{{ .Labels.instance }} \`${'盘'.repeat(350)}\`{{ end }}` },
    ],
  ])('%s change nothing', async (_, delivery, options) => {
    const { json } = await sendWithExample('telegram', delivery, options)
    expect(hostsIn(json.text)).toBe(times(delivery.alerts.length, 'down'))
  })
})
