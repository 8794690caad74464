// The flags that all commands have. Names and defaults are amtool's (cli/root.go).

import { choice, duration, text, toggle } from '../../platform/command-line/flag-kinds.ts'

export const sharedFlags = {
  help: toggle({ short: 'h', help: 'Show this help.' }),
  'alertmanager.url': text({
    default: 'http://localhost:9093',
    help: 'Server URL. May include a username and password: `https://user:password@host`.',
  }),
  output: choice({
    short: 'o',
    default: 'simple',
    noun: 'output format',
    choices: ['simple', 'extended', 'json'] as const,
    help: 'Output format: simple, extended or json.',
  }),
  'date.format': text({
    default: '2006-01-02 15:04:05 MST',
    help: "Time format, written as an example using Go's reference time: 2 January 2006, 15:04:05.",
  }),
  timeout: duration({ default: '30s', positive: true, help: 'Time limit for the command.' }),
  'http.config.file': text({
    placeholder: 'PATH',
    help: 'File with the credentials, TLS settings and proxy for connecting to the server, in http_config format.',
  }),
  'enable-feature': text({
    default: '',
    help: 'Comma-separated features. classic-mode and utf8-strict-mode select how matchers are parsed; the others only affect the server.',
  }),
  'version-check': toggle({
    default: 'true',
    noEffect: "amtool's commands work with any version that supports API v2",
  }),
  verbose: toggle({ short: 'v', noEffect: 'there are no debug messages' }),
  version: toggle({ help: 'Show the version.' }),
}

export type SharedFlags = typeof sharedFlags
