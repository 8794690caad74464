// `npm run sbom`: prints the software bill of materials.

import { nodeFromNpm } from './node-build.ts'
import { sbom } from './sbom.ts'

process.stdout.write(sbom(nodeFromNpm()))
