// All functions that a template can call: Go's own, Alertmanager's from template/template.go, and three of Sprig's.

import { sprint, sprintf, sprintln } from '../../../formats/go/format/printf.ts'
import { isTrue, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import { anyType, type GoFunction, rawValueType, stringType } from '../../../formats/go/value/value.ts'
import { comparisons } from './comparison.ts'
import { escaping } from './escaping.ts'
import { indexing } from './indexing.ts'
import { regexpFunctions } from './regexp-functions.ts'
import { sprigFunctions } from './sprig-functions.ts'
import { textFunctions } from './text-functions.ts'
import { timeFunctions } from './time-functions.ts'

const operands = { parameters: [anyType], isVariadic: true }

/**
 * A placeholder for `and`, `or` and `call`. calls.ts implements them, because they need the parsed form of their
 * arguments.
 */
const carriedOutByTheCaller: GoFunction = {
  parameters: [rawValueType, rawValueType],
  isVariadic: true,
  call: () => undefined,
}

const ownOfGo: Readonly<Record<string, GoFunction>> = {
  and: carriedOutByTheCaller,
  or: carriedOutByTheCaller,
  call: carriedOutByTheCaller,
  not: { parameters: [rawValueType], call: ([value]) => !isTrue(unwrapped(value)) },
  print: { ...operands, call: (args) => sprint(args) },
  printf: {
    parameters: [stringType, anyType],
    isVariadic: true,
    call: ([format, ...args]) => sprintf(format as string, args),
  },
  println: { ...operands, call: (args) => sprintln(args) },
}

/** Returns the functions by name. Each call creates new caches for patterns and time zones. */
export function templateFunctions(): ReadonlyMap<string, GoFunction> {
  return new Map(
    Object.entries({
      ...ownOfGo,
      ...comparisons,
      ...indexing,
      ...escaping,
      ...textFunctions,
      ...regexpFunctions(),
      ...timeFunctions(),
      ...sprigFunctions,
    }),
  )
}
