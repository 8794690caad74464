import { expect, test } from 'vitest'
import { chooseLanguage } from './language.ts'

test.each([
  [[], 'en'],
  [['de-DE'], 'en'],
  [[null, 'de', 'zh-Hans-SG', 'en'], 'zh-CN'],
  [['en-GB', 'zh-CN'], 'en'],
  [['<script>', 'ZH'], 'zh-CN'],
])('%j', (wanted, chosen) => {
  expect(chooseLanguage(wanted)).toBe(chosen)
})
