// `config show`: prints the configuration of a running server.

import type { WireStatus } from '../../../api/v2/schema.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { formatConfig } from '../output/format-status.ts'

export const configShow = defineCommand({
  name: 'show',
  isDefault: true,
  summary: "Print the server's configuration. With --output=extended, also print its version.",
  flags: {},
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    io.stdout(formatConfig(await api.get<WireStatus>('api/v2/status', { key: 'config' }), flags))
    return 0
  },
})
