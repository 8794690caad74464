#!/usr/bin/env node
// The entry point of the process. Handles signals, checks the version of Node.js, and then loads the program with
// Node.js' compile cache.

import nodeModule from 'node:module'
import { fileURLToPath } from 'node:url'

// A reload that arrives before the configuration is read has nothing to do. The other two mean nothing to Alertmanager,
// whereas Node.js would open its debugger, or exit.
for (const signal of ['SIGHUP', 'SIGUSR1', 'SIGUSR2']) process.on(signal, () => {})
// The first process of a container (PID 1) ignores signals that it has no handlers for. src/app/serve.ts later replaces
// these handlers.
process.once('SIGTERM', () => process.exit(128 + 15))
process.once('SIGINT', () => process.exit(128 + 2))

if (Number.parseFloat(process.versions.node) < 26.1) {
  process.stderr.write(`tocsin: error: install Node.js 26.1 or newer. This is Node.js ${process.versions.node}\n`)
  process.exit(1)
}

// The compile cache is in the directory .cache of this package. If Node.js cannot write it, each start compiles all
// code again.
nodeModule.enableCompileCache(fileURLToPath(new URL('../.cache', import.meta.url)))

// An older Node.js cannot parse the program. The dynamic import lets the version check above run first.
void import('./program.ts').then(({ runProgram }) => runProgram())
