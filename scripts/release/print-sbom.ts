// `npm run sbom`: prints the software bill of materials.

import { sbom } from './sbom.ts'

process.stdout.write(sbom())
