// `cluster show`: prints the state of the cluster.

import type { WireStatus } from '../../../api/v2/schema.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { formatCluster } from '../output/format-status.ts'

export const clusterShow = defineCommand({
  name: 'show',
  isDefault: true,
  summary: "Print the cluster's state. With --output=extended, also list its replicas.",
  flags: {},
  run: async ({ flags, io }) => {
    await using api = await connect({ flags, io })
    io.stdout(formatCluster((await api.get<WireStatus>('api/v2/status', { key: 'cluster' })).cluster, flags))
    return 0
  },
})
