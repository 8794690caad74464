import { expect, test } from 'vitest'
import { DecodeContext } from '../../platform/schema/decode-context.ts'
import { SourceText } from '../../platform/schema/source-text.ts'
import { readYaml } from '../../platform/schema/yaml/yaml-reader.ts'
import { inhibitRuleConfig } from './rule-schema.ts'

function decode(source: string) {
  const context = new DecodeContext({ source: new SourceText('t.yml', source), mode: 'fallback', directory: '.' })
  const { root } = readYaml(source)
  if (root === undefined) throw new Error('not YAML')
  return { rule: context.decode(inhibitRuleConfig, root), problems: context.diagnostics.problems }
}

test('matchers, match and match_re are combined on both sides', () => {
  const { rule, problems } = decode(
    '{name: n, source_match: {a: b}, source_match_re: {c: d}, source_matchers: [e!=f], target_match: {g: h}, target_matchers: [i=j], equal: [k]}',
  )
  expect(problems).toEqual([])
  expect(rule.name).toBe('n')
  expect(rule.sourceMatchers.map(String)).toEqual(['a="b"', 'c=~"^(?:d)$"', 'e!="f"'])
  expect(rule.targetMatchers.map(String)).toEqual(['g="h"', 'i="j"'])
  expect(rule.equal).toEqual(['k'])
})

test('a null is an empty rule', () => {
  expect(decode('~').rule).toMatchObject({ name: '', sourceMatchers: [], targetMatchers: [], equal: [] })
})
