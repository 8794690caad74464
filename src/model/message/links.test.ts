import { expect, test } from 'vitest'
import { LabelSet } from '../labels/label-set.ts'
import { silenceURL } from './links.ts'

test('the silence link for two disks lists their mount points, but no very long ids', () => {
  const disks = [
    { alertname: 'Full', instance: 'db-1', mountpoint: '/var', id: 'a'.repeat(150) },
    { alertname: 'Full', instance: 'db-2', mountpoint: '/', id: 'b'.repeat(150) },
  ]
  expect(
    decodeURIComponent(
      silenceURL(
        '',
        disks.map((labels) => LabelSet.fromRecord(labels)),
      ),
    ),
  ).toBe('/#/silences/new?filter={alertname="Full",instance=~"db-1|db-2",mountpoint=~"/var|/"}')
})
