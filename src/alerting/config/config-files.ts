// Finds the files in which two configurations differ.

import { dirname, relative } from 'node:path'
import type { Config } from './config.ts'

/** The texts that are in force, by the name of their file or resource. */
export type ConfigFiles = ReadonlyMap<string, string>

/**
 * Returns the main file, the overlay, the parts and the templates. Like parts, templates are named by their path from
 * the folder of the main file. The texts may have secrets.
 */
export function filesOf({ file, text, overlay, parts, templateFiles = [] }: Config): ConfigFiles {
  const named = [
    { name: file, text },
    ...(overlay === undefined ? [] : [{ name: overlay.file, text: overlay.text }]),
    ...parts.flatMap(({ part }) => (part === undefined ? [] : [part, ...part.templates])),
    ...templateFiles.map(({ name, text }) => ({ name: relative(dirname(file), name), text })),
  ]
  return new Map(named.map(({ name, text }) => [name, text]))
}

/** Returns the names of the files that were changed, added or removed. */
export function changedFiles(before: ConfigFiles, after: ConfigFiles): readonly string[] {
  return [...new Set([...after.keys(), ...before.keys()])].filter((name) => before.get(name) !== after.get(name))
}
