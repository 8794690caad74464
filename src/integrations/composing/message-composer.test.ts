import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
import { deliveredAlert, deliveryOf } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Delivery } from '../../model/notification.ts'
import { minute } from '../../model/time/instant.ts'
import { type JobOptions, WorkerEndedError, WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../platform/package-files.ts'
import { Budget, workPerCharacter } from '../../platform/template/budget.ts'
import type { WorkerJobs } from '../../worker.ts'
import type { IntegrationDefinition } from '../contract.ts'
import { readOptionFile } from '../read-option-file.ts'
import { integrations } from '../registry.ts'
import { rendererFactory, sizeOfAlerts } from '../rendering/renderers.ts'
import type { ComposeInput } from './compose-protocol.ts'
import { MessageComposer } from './message-composer.ts'

const clock = new ManualClock()
const pool = new WorkerPool<WorkerJobs>({ clock, file: workerFile })
afterAll(() => pool[Symbol.asyncDispose]())

const runInWorker = (input: ComposeInput, options: JobOptions) => pool.run('composeMessage', input, options)

function deliveryTo(count: number, annotation = 'a "summary" with <b>, = and é'.repeat(30)) {
  const alerts = Array.from({ length: count }, (_, i) =>
    deliveredAlert({ alertname: 'A', instance: `host-${i}` }, { annotations: { summary: annotation } }),
  )
  return deliveryOf(alerts)
}

/** Composes messages of the first integration of a configuration, and counts the jobs of the worker thread. */
function composing(yaml: string, runJob = runInWorker) {
  const { receivers, templateSet: templates } = parseConfig(yaml, { file: 'test.yml', mode: 'fallback' })
  const entries = receivers.flatMap((receiver) => receiver.integrations)
  const [entry] = entries
  if (entry === undefined) throw new Error('no integration')
  const definition = integrations.find(({ name }) => name === entry.name) as IntegrationDefinition
  const createRenderers = rendererFactory(templates)
  const jobs: ComposeInput[] = []
  const composer = new MessageComposer({
    templates,
    entries,
    runJob(input, options) {
      jobs.push(input)
      return runJob(input, options)
    },
  })
  const mistakes: string[] = []
  const inputOf = (delivery: Delivery, budget: Budget) => ({
    delivery,
    config: entry.config,
    externalURL: 'http://am',
    now: 5,
    reportMistake: (error: string) => void mistakes.push(error),
    ...createRenderers({ now: 5, budget }),
    readFile: readOptionFile,
  })
  return {
    jobs,
    mistakes,
    composer,
    compose: (delivery: Delivery, signal = new AbortController().signal) =>
      composer.compose(definition, entry, (budget) => inputOf(delivery, budget), signal),
    composeHere: async (delivery: Delivery, budget: Budget) => definition.compose(inputOf(delivery, budget)),
  }
}

const webhook = (payload: string) =>
  `{route: {receiver: r}, receivers: [{name: r, webhook_configs: [{url: 'http://h', payload: ${JSON.stringify(payload)}}]}]}`

const examples = join(import.meta.dirname, '../../../config/examples')

describe.each(readdirSync(examples))('%s', (file) => {
  test('a large message is the same from a worker thread, and its cost is proportional to the alerts', async () => {
    const { compose, composeHere, jobs } = composing(readFileSync(join(examples, file), 'utf8'))
    const delivery = deliveryTo(250)
    const budget = Budget.ofWork(workPerCharacter * sizeOfAlerts(delivery.alerts))
    const expected = await composeHere(delivery, budget).catch((error: Error) => error.message)
    const composed = await compose(delivery).catch((error: Error) => error.message)
    expect(jobs).toHaveLength(1)
    expect(readable(composed)).toEqual(readable(expected))
  })
})

/** Converts bytes to text, and replaces the Message-Id and the boundary of a mail, which are random. */
function readable(message: unknown): unknown {
  if (message instanceof Uint8Array) return readable(Buffer.from(message).toString())
  if (typeof message === 'string') return message.replace(/[0-9a-f]{60}|<5\.[0-9a-f]{16}@/g, 'RANDOM')
  if (Array.isArray(message)) return message.map(readable)
  if (typeof message !== 'object' || message === null || message instanceof Map) return message
  return Object.fromEntries(Object.entries(message).map(([key, value]) => [key, readable(value)]))
}

test('the template that has failed in a worker thread is reported with the message', async () => {
  const entry = '{api_url: "http://h", text: "{{ .Nothing }}"}'
  const { compose, jobs, mistakes } = composing(
    `{route: {receiver: r}, receivers: [{name: r, slack_configs: [${entry}]}]}`,
  )
  expect(await compose(deliveryTo(250))).toMatchObject({ attachment: { text: expect.stringContaining('host-249') } })
  expect(mistakes).toEqual([expect.stringMatching(/^the template of text failed/)])
  expect(jobs).toHaveLength(1)
})

test.each(['slack_configs: [{api_url', 'discord_configs: [{webhook_url'])(
  'a template that is only too slow for the main thread is not repaired: %s',
  async (start) => {
    const title = JSON.stringify('{{ match "(a?){300}a{300}" (index .Alerts 0).Annotations.summary }}')
    const yaml = `{route: {receiver: r}, receivers: [{name: r, ${start}: "http://h", title: ${title}}]}]}`
    const { compose, jobs, mistakes } = composing(yaml)
    await compose(deliveryTo(1))
    expect(jobs).toHaveLength(1)
    expect(mistakes).toEqual([])
  },
)

describe('a message is composed', () => {
  test('in the main thread if it is cheap, even for 200 alerts', async () => {
    const { compose, jobs } = composing(webhook('{{ .Status }}'))
    expect(await compose(deliveryTo(200))).toMatchObject({ body: '"firing"\n' })
    expect(jobs).toEqual([])
  })

  test.each([
    ['an expensive regular expression', '{{ match "(a?){300}a{300}" (index .Alerts 0).Annotations.summary }}', 'true'],
    ['an enormous regular expression', '{{ match "(a{1000}){1}a{1000}b{1000}" "" }}', 'false'],
    [
      'a replacement that reads the rest of the text for each match',
      '{{ reReplaceAll "a(.*b)?" "" (index .Alerts 0).Annotations.summary }}done',
      '"done"',
    ],
    ['nested loops', '{{ range 300 }}{{ range 300 }}{{ end }}{{ end }}done', '"done"'],
  ])('in a worker thread if its template has %s', async (_, payload, body) => {
    const { compose, jobs } = composing(webhook(payload))
    expect(readable(await compose(deliveryTo(1, 'a'.repeat(1000))))).toMatchObject({
      body: `${body}\n`,
    })
    expect(jobs).toHaveLength(1)
  })

  test('however long its regular expressions take', bulk, async () => {
    const text = '$.CommonAnnotations.summary'
    const { compose } = composing(webhook(`{{ range 10 }}{{ match "(a?){1000}a{1000}" ${text} }} {{ end }}`))
    const composed = await compose(deliveryTo(1, 'a'.repeat(5000)))
    expect(readable(composed)).toMatchObject({ body: `"${'true '.repeat(10)}"\n` })
  })
})

describe('the labels of a route are rendered', () => {
  function notificationTo(count: number, annotation: string, template: string) {
    return {
      ...deliveryTo(count, annotation).notification,
      routeLabels: LabelSet.fromRecord({ a: template, b: 'text' }),
    }
  }

  test('in the main thread if that takes little time', () => {
    const { composer, jobs } = composing(webhook('x'))
    const rendered = composer.renderRouteLabels(notificationTo(20, 'x', '{{ len .Alerts }}'), 'http://am')
    expect(rendered).toEqual({ labels: LabelSet.fromRecord({ a: '20', b: 'text' }), failed: [] })
    expect(jobs).toEqual([])
  })

  test.each([
    ['there are many alerts', 2000, '{{ len .Alerts }}', '2000'],
    ['a regular expression is expensive', 1, '{{ match "(a?){300}a{300}" .CommonAnnotations.summary }}', 'true'],
  ])('in a worker thread if %s', async (_, count, template, label) => {
    const { composer, jobs } = composing(webhook('x'))
    const rendered = composer.renderRouteLabels(notificationTo(count, 'a'.repeat(1000), template), 'http://am')
    expect(rendered).toBeInstanceOf(Promise)
    expect(await rendered).toEqual({ labels: LabelSet.fromRecord({ a: label, b: 'text' }), failed: [] })
    expect(jobs).toHaveLength(1)
  })

  test('not at all if the thread ends', async () => {
    const { composer } = composing(webhook('x'), () => Promise.reject(new WorkerEndedError('the worker thread ended')))
    expect(await composer.renderRouteLabels(notificationTo(2000, 'a'.repeat(1000), '{{ 1 }}'), '')).toEqual({
      labels: LabelSet.empty,
      failed: ['a', 'b'].map((label) => ({ label, error: 'the worker thread ended' })),
    })
  })
})

describe('an attempt', () => {
  const large = deliveryTo(250)

  test('fails with the error of a template', async () => {
    await expect(composing(webhook('{{ index .Alerts 999 }}')).compose(large)).rejects.toMatchObject({
      name: 'IntegrationError',
      message: expect.stringContaining('index out of range'),
      retry: false,
    })
  })

  test('is retried when the thread ends', async () => {
    const { compose } = composing(webhook('x'), () => Promise.reject(new WorkerEndedError('the worker thread ended')))
    await expect(compose(large)).rejects.toMatchObject({
      message: 'the message could not be composed: the worker thread ended',
      retry: true,
      reason: 'other',
    })
  })

  test('is retried when the thread hangs, and the next thread composes other messages', async () => {
    const { compose } = composing(webhook('{{ range 100000000 }}{{ end }}'))
    const hanging = expect(compose(large)).rejects.toMatchObject({
      retry: true,
      message: expect.stringContaining('longer'),
    })
    const next = composing(webhook('{{ len .Alerts }}')).compose(large)
    await clock.advance(5 * minute)
    await hanging
    expect(readable(await next)).toMatchObject({ body: '250\n' })
  })

  test('ends when its signal aborts', async () => {
    const abort = new AbortController()
    const composed = composing(webhook('x')).compose(large, abort.signal)
    abort.abort(new DOMException('too late', 'TimeoutError'))
    await expect(composed).rejects.toMatchObject({ retry: true, reason: 'contextDeadlineExceeded' })
  })
})
