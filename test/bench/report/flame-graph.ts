// A flame graph as SVG text. Callers are above the functions that they call, and the width of a function is its share of the CPU time.

import type { Call } from '../studies/cpu-profile.ts'
import { figure } from './figures.ts'
import { svgDocument, svgText } from './svg.ts'

const width = 1200
const margin = 16
const top = 66
const rowHeight = 16
const characterWidth = 6.2

/** Narrower functions are left out, in pixels. */
const minWidth = 4

interface Box {
  readonly call: Call
  readonly x: number
  readonly depth: number
}

export function flameGraph(name: string, root: Call): string {
  const scale = (width - 2 * margin) / root.total
  const boxes: Box[] = [{ call: root, x: margin, depth: 0 }]
  for (const { call: caller, x: left, depth } of boxes) {
    let x = left
    for (const call of caller.calls.toSorted((a, b) => b.total - a.total)) {
      if (call.total * scale >= minWidth) boxes.push({ call, x, depth: depth + 1 })
      x += call.total * scale
    }
  }
  const rows = 1 + Math.max(...boxes.map(({ depth }) => depth))
  const title = `Main thread: ${name}, ${figure(root.total / 1e6)} s`
  const legend = 'Orange: Tocsin. Blue: packages. Grey: Node.js, V8 and the kernel.'
  return svgDocument({ width, height: top + rows * rowHeight + margin, title }, [
    svgText({ x: margin, y: 30, content: title, size: 17, weight: 600 }),
    svgText({ x: margin, y: 52, content: legend }),
    ...boxes.flatMap((box) => draw(box, box.call.total * scale)),
  ])
}

function draw({ call: { name, part }, x, depth }: Box, length: number): readonly string[] {
  const y = top + depth * rowHeight
  const fill = part.startsWith('npm: ') ? '#b6e3ff' : part.endsWith('.ts') ? '#ffd8b5' : '#e1e6eb'
  const content = (name || part).slice(0, Math.max(0, (length - 4) / characterWidth))
  return [
    `<rect x="${x.toFixed(1)}" y="${y}" width="${(length - 1).toFixed(1)}" height="${rowHeight - 1}" fill="${fill}"/>`,
    ...(content.length < 3 ? [] : [svgText({ x: x + 2, y: y + 11, content, size: 11 })]),
  ]
}
