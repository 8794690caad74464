import { expect, test } from 'vitest'
import { unannouncedChanges } from './unannounced-changes.ts'

const flag = 'flag of serve: --data.retention'
const itsDefault = `${flag} has the default 120h`
const field = 'route GET /status 200 .storage.setAside[].at: string'
const upgrading = (step: string) => `## 2.0.0\n\n### Upgrading\n\n- ${step}\n\n## 1.0.0 (commit abc)\n`

test.each([
  ['no step', flag, upgrading('Nothing.'), false],
  ['a step that says so', flag, upgrading('`--data.retention` is gone.'), true],
  ['a step with several names', flag, upgrading('`--a`, `--data.retention` and `--b` are removed.'), true],
  ['a step that only mentions it', flag, upgrading('`--a` is gone. Set `--data.retention`.'), false],
  ['a step about a shorter name', flag, upgrading('`--data.ret` is gone.'), false],
  ['a line in another section', flag, '## 2.0.0\n\n### What you gain\n\n`--data.retention` is gone.\n', false],
  ['a step of a release', flag, '## 1.0.0 (commit abc)\n\n### Upgrading\n\n`--data.retention` is gone.\n', false],
  ['a step about its parent', field, upgrading('`storage.setAside` is gone.'), true],
  ['a step with the old default', itsDefault, upgrading('Set `--data.retention=120h`.'), true],
  ['a step with another value', itsDefault, upgrading('Set `--data.retention=1h`.'), false],
  ['a step with only its old default', flag, upgrading('Set `--data.retention=120h`.'), false],
])('a missing name with %s', (_name, line, changelog, isAllowed) => {
  expect(unannouncedChanges([line, 'kept'], new Set(['kept']), changelog)).toEqual(isAllowed ? [] : [line])
})
