// Writes the figures of both READMEs, so that they are from the same run as docs/performance.md.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { markerOf, sectionsOf } from '../../support/translation-markers.ts'
import type { BenchResult } from '../result.ts'
import { median } from '../statistics.ts'
import { figure } from './figures.ts'

const project = join(import.meta.dirname, '../../..')

/** Throws an Error if the run lacks a figure. */
export function writeReadmes({ scenarios }: BenchResult): void {
  /** Returns Tocsin's figure and Alertmanager's, from one row. */
  const pair = (scenario: string, title: RegExp): readonly string[] => {
    const found = scenarios.find(({ name }) => name === scenario)?.measures.find((each) => title.test(each.title))
    if (found === undefined) throw new Error(`no figure for ${scenario} and ${title}`)
    return [found.of.tocsin, found.of.alertmanager].map((of) => figure(median(of?.values ?? [])))
  }
  const day = pair('day', /at the end of the day/)
  const many = pair('memory', /100,000/)
  const list = pair('reads', /^GET \/alerts, 10,000 alerts$/)
  const late = pair('storm-10k-webhook', /other team's page/)

  const read = (name: string): string => readFileSync(join(project, name), 'utf8')
  const marker = (text: string): string => markerOf(sectionsOf(text).find((each) => each.includes('**Memory')) ?? '')
  const before = read('README.md')
  const english = withLines(before, [
    `- **Memory under typical load** (1,000 active alerts): Tocsin uses ${day[0]} MiB and Alertmanager uses ${day[1]} MiB.`,
    `- **Memory with 100,000 alerts:** Tocsin uses ${many[0]} MiB and Alertmanager uses ${many[1]} MiB.`,
    `- **Listing 10,000 alerts** takes ${list[0]} ms in Tocsin and ${list[1]} ms in Alertmanager.`,
    `- **Alert storms:** when 10,000 alert groups are routed to one team's webhook, another team's notifications are delayed by up to ${late[0]} ms in Tocsin and ${late[1]} ms in Alertmanager. With 1,000 groups, the difference is much smaller and varies between runs.`,
  ])
  const chinese = withLines(read('README.zh-CN.md').replace(marker(before), marker(english)), [
    `- **日常内存**（1,000 条告警）：Tocsin 为 ${day[0]} MiB，Alertmanager 为 ${day[1]} MiB。`,
    `- **100,000 条告警时的内存**：Tocsin 为 ${many[0]} MiB，Alertmanager 为 ${many[1]} MiB。`,
    `- **列出 10,000 条告警**：Tocsin 耗时 ${list[0]} 毫秒，Alertmanager 耗时 ${list[1]} 毫秒。`,
    `- **告警风暴**：一个团队的 webhook 同时收到 10,000 个告警分组时，另一个团队的通知在 Tocsin 中最多延迟 ${late[0]} 毫秒，在 Alertmanager 中为 ${late[1]} 毫秒。1,000 个分组时，Tocsin 没有稳定的优势。`,
  ])
  writeFileSync(join(project, 'README.md'), english)
  writeFileSync(join(project, 'README.zh-CN.md'), chinese)
}

/** Replaces the lines that begin with the same bold words. */
function withLines(text: string, lines: readonly string[]): string {
  return text.replace(/^(- \*\*.+?\*\*).*/gm, (line, head) => lines.find((each) => each.startsWith(head)) ?? line)
}
