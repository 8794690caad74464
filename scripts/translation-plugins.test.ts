// The check with which the build refuses incomplete translations.

import { expect, test } from 'vitest'
import { translationProblems } from './translation-plugins.ts'

test.each([
  ['Close', '关闭', undefined],
  ['{n, plural, one {alert} other {# alerts}}', '{n} 条告警', undefined],
  ['Close', undefined, 'does not translate'],
  ['Close', '', 'does not translate'],
  ['Delete {name}', '删除', 'changes the placeholders of'],
  ['<0/> ago', '<1/>前', 'changes the placeholders of'],
])('%s as %s', (message, translation, problem) => {
  const catalogue = translation === undefined ? {} : { id: { translation } }
  expect(translationProblems({ id: { message } }, { 'zh-CN': catalogue })).toEqual(
    problem === undefined ? [] : [`zh-CN.po ${problem} "${message}"`],
  )
})
