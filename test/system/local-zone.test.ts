// A container with the host's /etc/localtime mounted: the link still says UTC, but the file has another zone.
// @module-tag root

import { expect, test } from 'vitest'
import { serverCommand } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

test.each([
  ['Europe/Berlin', '', '13:00 CET, 14:00 CEST'],
  ['America/Sao_Paulo', '', '09:00 -03, 09:00 -03'],
  ['Asia/Shanghai', '', '20:00 CST, 20:00 CST'],
  ['Asia/Kolkata', 'TZ=:/etc/localtime', '17:30 IST, 17:30 IST'],
  ['Australia/Sydney', '', '23:00 AEDT, 22:00 AEST'],
  ['Europe/Berlin', 'TZ=Asia/Tokyo', '21:00 JST, 21:00 JST'],
])('with the file of %s and the variable "%s", noon in UTC is %s', async (zone, variable, expected) => {
  await using scratch = await scratchDirectory()
  const alerts = [{ startsAt: '2026-01-15T12:00:00Z', endsAt: '2026-07-15T12:00:00Z' }]
  const render = [
    'template',
    'render',
    `--template.glob=${await scratch.write('empty.tmpl', '')}`,
    `--template.data=${await scratch.write('data.json', JSON.stringify({ alerts }))}`,
    '--template.text={{ range .Alerts }}{{ .StartsAt.Local.Format "15:04 MST" }}, {{ .EndsAt.Local.Format "15:04 MST" }}{{ end }}',
  ]
  const script = `mount --bind /usr/share/zoneinfo/${zone} /etc/localtime && env -u TZ ${variable} "$@"`
  const result = await run(['unshare', '--mount', 'sh', '-c', script, 'sh', ...serverCommand, ...render])
  expect(result).toMatchObject({ stdout: expected, stderr: '' })
})
