// Runs programs on a real pseudo-terminal, which `script` of util-linux opens.

import { spawn } from 'node:child_process'
import { once } from 'node:events'

interface TerminalOptions {
  /** 0 is a terminal without a size. */
  readonly columns: number
  readonly env?: Readonly<Record<string, string>>
  /** What to type, each after the output has matched its pattern. */
  readonly keys?: readonly (readonly [after: RegExp, text: string])[]
}

/** Runs a command line of sh. Resolves with all that has reached the terminal, with plain line feeds. */
export async function onTerminal(line: string, { columns, env, keys = [] }: TerminalOptions): Promise<string> {
  const command = `stty cols ${columns} rows ${columns && 24}; ${line}`
  const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], {
    env: { PATH: process.env.PATH, SHELL: '/bin/sh', TERM: 'xterm', LANG: 'C.UTF-8', ...env },
    timeout: 120_000,
  })
  const untyped = [...keys]
  let output = ''
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text
    if (untyped[0]?.[0].test(output)) child.stdin.write(untyped.shift()?.[1] ?? '')
  })
  await once(child, 'close')
  return output.replaceAll('\r\n', '\n')
}
