// Plants a bug in a copy of the built program.

import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { tocsinCommand } from './alert-router.ts'

/** Returns the command of a copy in which the function of this name throws a TypeError about `hunter2`. */
export function copyWithBug(folder: string, name: string): readonly string[] {
  for (const path of ['dist', 'package.json'])
    cpSync(join(import.meta.dirname, '../../..', path), join(folder, path), { recursive: true })
  const head = new RegExp(`function\\*? ${name}\\(.*\\{$`, 'm')
  const files = globSync(join(folder, 'dist/*.js')).filter((file) => head.test(readFileSync(file, 'utf8')))
  expect(files).not.toEqual([])
  for (const file of files) writeFileSync(file, readFileSync(file, 'utf8').replace(head, '$& null.hunter2;'))
  return tocsinCommand(join(folder, 'dist/main.js'))
}
