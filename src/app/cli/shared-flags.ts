// The flags that all commands have. Names and defaults are amtool's (cli/root.go).

import { choice, duration, text, toggle } from '../../platform/command-line/flag-kinds.ts'

export const sharedFlags = {
  help: toggle({ short: 'h', help: 'Show this help.' }),
  'alertmanager.url': text({
    default: 'http://localhost:9093',
    help: 'URL of the server. It may contain a user and a password: `https://user:password@host`.',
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
    help: 'Format of times, as an example that shows the reference time of Go: 2 January 2006, 15:04:05.',
  }),
  timeout: duration({ default: '30s', positive: true, help: 'Maximum duration of the command.' }),
  'http.config.file': text({
    placeholder: 'PATH',
    help: 'File with the credentials, TLS settings and proxy for the connection to the server, in the format of http_config.',
  }),
  'enable-feature': text({
    default: '',
    help: 'Comma-separated features. classic-mode and utf8-strict-mode select how matchers are parsed; the others only affect the server.',
  }),
  'version-check': toggle({
    default: 'true',
    noEffect: 'commands work with all versions that have the API v2',
    help: 'Warn if the server has another version.',
  }),
  verbose: toggle({ short: 'v', noEffect: 'there are no debug messages', help: 'Show debug messages.' }),
  version: toggle({ help: 'Show the version.' }),
}

export type SharedFlags = typeof sharedFlags
