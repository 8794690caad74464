// Records what the real amtool renders from every text in cases/newer-function-cases.ts:
//   node test/compatibility/templates/record-newer-functions.ts <amtool>
// It needs amtool 0.34 or newer, which may have to be built from source. The result is newer-functions.json.

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { binaryFromArguments } from '../recorder.ts'
import { amtoolName, renderWithAmtool } from './amtool-render.ts'
import { newerFunctionData, newerFunctionTexts } from './cases/newer-function-cases.ts'

const amtool = binaryFromArguments()
await using directory = await scratchDirectory()
const data = await directory.write('data.json', JSON.stringify(newerFunctionData))

const lines = newerFunctionTexts.map(
  (text) => `    ${JSON.stringify({ text, ...renderWithAmtool({ amtool, text, data, type: 'text' }) })}`,
)
const file = join(import.meta.dirname, 'newer-functions.json')
await writeFile(file, `{\n  "amtool": "${amtoolName(amtool)}",\n  "cases": [\n${lines.join(',\n')}\n  ]\n}\n`)
process.stdout.write(`${lines.length} texts recorded\n`)
