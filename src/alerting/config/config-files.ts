// Finds the files in which two configurations differ.

import type { Config } from './config.ts'

/** The texts that are in force, by the name of their file or resource. */
export type ConfigFiles = ReadonlyMap<string, string>

/** Returns the main file, the overlay, the parts and the templates. The texts may have secrets. */
export function filesOf({ file, text, overlay, parts, templateSet }: Config): ConfigFiles {
  const named = [
    { name: file, text },
    ...(overlay === undefined ? [] : [{ name: overlay.file, text: overlay.text }]),
    ...parts.flatMap(({ part }) => part ?? []),
    ...templateSet.sources,
  ]
  // Template files in different folders may have one name.
  const byName = Map.groupBy(named, ({ name }) => name)
  return new Map(Array.from(byName, ([name, files]) => [name, files.map((each) => each.text).join('\0')]))
}

/** Returns the names of the files that were changed, added or removed. */
export function changedFiles(before: ConfigFiles, after: ConfigFiles): readonly string[] {
  return [...new Set([...after.keys(), ...before.keys()])].filter((name) => before.get(name) !== after.get(name))
}
