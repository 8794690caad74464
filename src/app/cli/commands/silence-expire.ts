// `silence expire`: ends silences.

import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { connect } from '../client/api-client.ts'
import { defineCommand } from '../command.ts'
import { jsonLine } from '../output/output-format.ts'
import { printNote, printRemark } from '../output/terminal.ts'
import { userName } from '../read-arguments.ts'
import { findSuccessor, silenceById } from '../silence-by-id.ts'

export const silenceExpire = defineCommand({
  name: 'expire',
  summary: 'End silences now.',
  details: `  tocsin silence expire $(tocsin silence query -q DiskFull)`,
  operandName: 'ids',
  maxOperands: Number.POSITIVE_INFINITY,
  flags: {},
  run: async ({ flags, operands, io, asksForJson, isAmtool }) => {
    if (operands.length === 0) throw new CommandLineError('no silence IDs specified')
    await using api = await connect({ flags, io })
    api.actAs(userName())
    for (const id of operands) {
      await silenceById(id, (path) => api.delete(path))
      const successor = isAmtool ? undefined : await findSuccessor(api, id)
      if (successor === undefined || operands.includes(successor)) printNote(io, `${id} has ended.`)
      else printRemark(io, `${id} had already ended. It continues as ${successor}, which was not expired.`)
    }
    if (asksForJson) io.stdout(jsonLine(operands.map((silenceID) => ({ silenceID }))))
    return 0
  },
})
