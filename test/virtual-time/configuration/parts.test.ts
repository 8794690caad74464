// A configuration in parts, in virtual time. Each step of a timeline takes a minute, and groups wait for 30 seconds.
// @module-tag bulk

import { rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import type { WireOperation } from '../../../src/api/tocsin/operation-schema.ts'
import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import type { Testbed } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'

/** The texts of files by their names. Null deletes a file. */
type Files = Readonly<Record<string, string | null>>

/** Files are written and reloaded. A list has the teams of new alerts, each with an optional `:level`. */
type Step = Files | string[] | 'crash' | 'restart'

const hook = (name: string, to = name) => `{ name: ${name}, webhook_configs: [{ url: 'http://receiver.test/${to}' }] }`

const team = (name: string, { to = name, receiver = name, route = '', more = '' } = {}) =>
  `routes: [{ receiver: ${receiver}, matchers: [team="${name}"], ${route} }]\nreceivers: [${hook(receiver, to)}]\n${more}`

const main = ({ include = '"@/*.yml"', routes = '', shared = 'shared' } = {}) => `include: ${include}
route: { receiver: main, group_by: ['...'], routes: [${routes}] }
receivers: [${hook('main')}, ${hook(shared)}]
time_intervals: [{ name: mondays, time_intervals: [{ weekdays: [monday] }] }]`

const bounded = () => main({ include: `[{ files: "@/db.yml", matchers: [team="db"] }, "@/web.yml"]` })
const everything = `routes: [{ receiver: db }]\nreceivers: [${hook('db')}]`
const inhibiting = team('db', {
  more: 'inhibit_rules: [{ source_matchers: [level="high"], target_matchers: [level="low"] }]',
})
const templated = (name: string) => team(name, { to: '{{ template "path" }}', more: `templates: [${name}.tmpl]` })
const define = (text: string, name = 'path') => `{{ define "${name}" }}${text}{{ end }}`
const withTemplate = { 'db.yml': templated('db'), 'db.tmpl': define('one') }
const broken = { 'db.yml': 'routes: [' }
const moved = { 'db.yml': team('db', { to: 'new' }) }
const sharing = { 'db.yml': 'routes: [{ receiver: shared, matchers: [team="db"] }]' }
const usurping = { 'db.yml': team('db', { receiver: 'web', to: 'new' }) }
const unmounted = { 'db.yml': null, 'web.yml': null }
const nights = 'time_intervals: [{ name: nights }]'

/** Starts with the parts db.yml and web.yml, and with the changes in `files`. */
async function play(files: Files, steps: readonly Step[], check: (testbed: Testbed) => Promise<void>): Promise<void> {
  await using folder = await scratchDirectory()
  const write = async ({ main: text, ...parts }: Files) => {
    for (const [name, part] of Object.entries(parts))
      await (part === null ? rm(`${folder.path}/${name}`, { force: true }) : folder.write(name, part))
    return text?.replaceAll('@', folder.path)
  }
  const config = (await write({ main: main(), 'db.yml': team('db'), 'web.yml': team('web'), ...files })) ?? ''
  await using testbed = await openVirtualTestbed({ config, hasHistory: true })
  const endsAt = new Date(testbed.timeAt(3600)).toISOString()
  const act = async (step: Step, minute: number) => {
    if (typeof step === 'string') return testbed[step]()
    if (Array.isArray(step)) {
      const body = step
        .map((alert) => alert.split(':'))
        .map(([team, level]) => ({ labels: { team, level, minute: String(minute) }, endsAt }))
      return testbed.call({ method: 'POST', path: '/api/v2/alerts', body })
    }
    const text = await write(step)
    if (text !== undefined) await testbed.writeConfig(text)
    return testbed.call({ method: 'POST', path: '/-/reload' })
  }
  for (const [minute, step] of steps.entries()) {
    await act(step, minute)
    await testbed.until((minute + 1) * 60)
  }
  await testbed.until(900)
  await check(testbed)
}

const get = async <T>(testbed: Testbed, path: string): Promise<T> =>
  JSON.parse((await testbed.call({ method: 'GET', path: `/api/tocsin/v1/${path}` })).body)

// biome-ignore format: one timeline in each line
const timelines: readonly [name: string, files: Files, steps: readonly Step[], sent: string, refused: string][] = [
  ['each part gets its alerts', {}, [['db', 'web', 'other']], '30 db, 30 main, 30 web', ''],
  ['a part has its own timing', { 'db.yml': team('db', { route: 'group_wait: 5s' }) }, [['db', 'web']], '5 db, 30 web', ''],
  ['the main file comes first', { main: main({ routes: '{ receiver: shared }' }) }, [['db']], '30 shared', ''],
  ['the main file continues', { main: main({ routes: '{ continue: true }' }) }, [['db']], '30 db, 30 main', ''],
  ['parts come in the order of their names', { 'db.yml': everything }, [['web']], '30 db', ''],
  ['a part can use a receiver of the main file', sharing, [['db']], '30 shared', ''],
  ['a part can use a time interval of the main file', { 'db.yml': team('db', { route: 'mute_time_intervals: [mondays]' }) }, [['db', 'web']], '30 web', ''],
  ['a part can use its own time interval', { 'db.yml': team('db', { route: 'active_time_intervals: [nights]', more: nights }) }, [['db', 'web']], '30 web', ''],
  ['a part that uses a receiver of another part is refused', { 'db.yml': 'routes: [{ receiver: web }]' }, [['db']], '30 main', 'db none'],
  ['a part with a fallback in another part is refused', { 'db.yml': 'receivers: [{ name: db, fallback: web }]' }, [['web']], '30 web', 'db none'],
  ['a reload applies an added part', { 'db.yml': null }, [moved, ['db']], '90 new', ''],
  ['a reload applies a changed part', {}, [moved, ['db']], '90 new', ''],
  ['a reload removes a deleted part', {}, [{ 'db.yml': null }, ['db']], '90 main', ''],
  ['a reload removes the routes of an emptied part', {}, [{ 'db.yml': '# nothing' }, ['db']], '90 main', ''],
  ['an empty folder keeps the last good versions', {}, [unmounted, ['db']], '90 db', 'db last good,web last good'],
  ['an empty folder keeps the last good versions through restarts and a reload', {}, [unmounted, 'restart', {}, 'crash', ['db']], '270 db', 'db last good,web last good'],
  ['an empty folder is filled again', {}, [unmounted, 'restart', moved, ['db', 'web']], '210 main, 210 new', ''],
  ['an empty file removes the last part', {}, [unmounted, { 'db.yml': '' }, 'restart', ['db']], '210 main', ''],
  ['removing the include pattern removes the parts of an empty folder', {}, [unmounted, { main: main({ include: '[]' }) }, { main: main() }, ['db']], '210 main', ''],
  ['a part that is broken at the first start is left out', broken, [['db', 'web']], '30 main, 30 web', 'db none'],
  ['a part that breaks later keeps its last good version', {}, [broken, ['db']], '90 db', 'db last good'],
  ['a broken part does not block the change of another part', {}, [{ ...broken, 'web.yml': team('web', { to: 'new' }) }, ['db', 'web']], '90 db, 90 new', 'db last good'],
  ['a broken part keeps its last good version after a restart', {}, [broken, 'restart', ['db']], '150 db', 'db last good'],
  ['a part that changes and then breaks keeps the changed version through two crashes', {}, [moved, broken, 'crash', 'crash', ['db']], '270 new', 'db last good'],
  ['a reload applies a part that was fixed', {}, [broken, moved, ['db']], '150 new', ''],
  ['a deleted part does not come back', {}, [{ 'db.yml': null }, 'crash', broken, ['db']], '210 main', 'db none'],
  ['a part that breaks repeats no notification', {}, [['db', 'web'], broken, 'crash'], '30 db, 30 web', 'db last good'],
  ['a part keeps its timers while another part breaks, changes and is deleted', { 'web.yml': team('web', { route: 'group_wait: 5m' }) }, [['web'], broken, moved, { 'db.yml': null }], '300 web', ''],
  ['a broken main file changes nothing', {}, [{ ...moved, main: '[' }, ['db']], '90 db', ''],
  ['the main file removes a receiver', sharing, [{ main: main({ shared: 'other' }) }, ['db']], '90 main', 'db none'],
  ['the main file includes itself', { main: main({ include: '[alertmanager.yml, "@/*.yml"]' }) }, [['db']], '30 db', ''],
  ['a part includes itself', {}, [{ 'db.yml': 'include: db.yml' }, ['db']], '90 db', 'db last good'],
  ['a part is included twice', { main: main({ include: '["@/db.yml", "@/*.yml"]' }) }, [['db']], '30 db', ''],
  ['a new name goes to the first part', usurping, [['db', 'web']], '30 main, 30 new', 'web none'],
  ['a name stays with its part', {}, [usurping, ['db', 'web']], '90 db, 90 web', 'db last good'],
  ['a name stays with its part after a crash', {}, [usurping, 'crash', ['db', 'web']], '150 db, 150 web', 'db last good'],
  ['two parts swap names', {}, [{ ...usurping, 'web.yml': team('web', { receiver: 'db' }) }, ['db', 'web']], '90 new, 90 web', ''],
  ['a part that takes a name of the main file is refused', {}, [{ 'db.yml': team('db', { receiver: 'main' }) }, ['other']], '90 main', 'db last good'],
  ['a part that defines a time interval of another part is refused', { 'web.yml': nights }, [{ 'db.yml': nights }, ['db']], '90 db', 'db last good'],
  ["a reload applies a part's changed template", withTemplate, [['db'], { 'db.tmpl': define('two') }, ['db']], '30 one, 150 two', ''],
  ['a part with a broken template keeps its last good version after a crash', withTemplate, [{ 'db.tmpl': '{{ if }}' }, 'crash', ['db']], '150 one', 'db last good'],
  ['a part that defines a template of another part is refused', withTemplate, [{ 'web.yml': templated('web'), 'web.tmpl': define('two') }, ['db']], '90 one', 'web last good'],
  ['a part that redefines a default template is refused', withTemplate, [{ 'db.tmpl': define('x', 'slack.default.title') }, ['db']], '90 one', 'db last good'],
  ['the routes of a bounded part get only alerts within its bounds', { main: bounded(), 'db.yml': everything }, [['db', 'web', 'other']], '30 db, 30 main, 30 web', ''],
  ['new bounds apply to the last good version', { 'db.yml': everything }, [{ ...broken, main: bounded() }, ['web']], '90 web', 'db last good'],
  ['a part without bounds can inhibit the alerts of another part', { 'db.yml': inhibiting }, [['db:high', 'web:low']], '30 db', ''],
  ['a bounded part inhibits only targets within its bounds', { main: bounded(), 'db.yml': inhibiting }, [['db:high', 'db:low', 'web:low']], '30 db, 30 web', ''],
  ['a bounded part ignores sources outside its bounds', { main: bounded(), 'db.yml': inhibiting }, [['web:high', 'db:low']], '30 db, 30 web', ''],
]

test.each(timelines)('%s', (_, files, steps, sent, refused) =>
  play(files, steps, async (testbed) => {
    const requests = testbed.received().toSorted((a, b) => a.at - b.at || a.to.localeCompare(b.to))
    expect(requests.map(({ at, to }) => `${(at - testbed.start) / 1000} ${to.replace('/', '')}`).join(', ')).toBe(sent)
    const { parts = [] } = (await get<WireOperation>(testbed, 'operation')).config
    const invalid = parts.filter(({ error }) => error !== undefined)
    expect(invalid.map(({ name, inForce }) => `${/(\w+)\.yml/.exec(name)?.[1]} ${inForce}`).join()).toBe(refused)
  }),
)

test.each<[string, Files, RegExp]>([
  ['nothing if all parts are in force', {}, /^$/],
  [
    'that a part has lost its receiver',
    { main: main({ shared: 'other' }) },
    /^warning: .*db.yml was refused, so nothing of it is in force:\n.*no receiver "shared"/,
  ],
  [
    'that a part is invalid',
    broken,
    /^warning: .*db.yml was refused, so its last good version stays in force:\n.*db.yml:1/,
  ],
])('the response to a reload says %s', (_, files, body) =>
  play(sharing, [files], async (testbed) => {
    expect(await testbed.call({ method: 'POST', path: '/-/reload' })).toEqual({
      status: 200,
      body: expect.stringMatching(body),
    })
  }),
)

test('an empty folder at the start shows in the metrics', () =>
  play({}, [unmounted, 'restart'], async (testbed) => {
    const { body } = await testbed.call({ method: 'GET', path: '/metrics' })
    expect(body).toMatch(/^tocsin_config_part_refused\{part=".*db.yml"\} 1$/m)
  }))

test('explanations name the part, now and in the past, and the history has the refusal', () =>
  play(
    { main: bounded(), 'db.yml': inhibiting },
    [['db:high', 'db:low'], broken, { 'db.yml': `\n\n${everything}` }],
    async (testbed) => {
      const { fingerprint } = LabelSet.fromRecord({ team: 'db', level: 'low', minute: '0' })
      const explain = (query: string) => get<WireExplanation>(testbed, `explain?fingerprint=${fingerprint}${query}`)
      const part = expect.stringMatching(/db\.yml$/)
      expect((await explain('')).groups).toMatchObject([{ part, line: 3, suppressions: [] }])
      const past = await explain(`&at=${new Date(testbed.timeAt(90)).toISOString()}`)
      expect(past.groups).toMatchObject([{ part, line: 1, suppressions: [{ rule: { part, line: 3 } }] }])
      expect(past.summary).toContain('db.yml:3')
      expect(past.routes?.line).toBe(2)
      expect(JSON.stringify(await get(testbed, 'history'))).toContain('db.yml was rejected')
    },
  ))

test('explanations say that a part was refused, unless the alert is outside of its bounds', () =>
  play({ main: bounded(), 'web.yml': '[' }, [broken], async (testbed) => {
    const summaryFor = async (name: string) =>
      (await get<WireExplanation>(testbed, `explain?labels=team="${name}"`)).summary
    expect(await summaryFor('db')).toMatch(
      /db.yml was rejected, so its last good version.*web.yml was rejected, so none of it/,
    )
    expect(await summaryFor('web')).not.toContain('db.yml')
  }))
