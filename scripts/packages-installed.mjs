// Exits with 0 when node_modules/ matches package-lock.json. Runs before any package is installed.

import { readFileSync } from 'node:fs'

const locked = packagesOf('package-lock.json')
const installed = packagesOf('node_modules/.package-lock.json')

const missing = Object.entries(locked).filter(([path, entry]) => {
  const mayBeAbsent = entry.optional && !isForThisMachine(entry)
  if (path === '' || (mayBeAbsent && installed[path] === undefined)) return false
  return installed[path]?.integrity !== entry.integrity
})
process.exitCode = missing.length === 0 ? 0 : 1

/** Whether an optional package has binaries for this machine. */
function isForThisMachine({ os, cpu, libc }) {
  if (!os?.includes(process.platform) || !cpu?.includes(process.arch)) return false
  return libc === undefined || libc.includes(process.report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl')
}

function packagesOf(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages
  } catch {
    return {} // missing or incomplete: `npm ci` repairs it
  }
}
