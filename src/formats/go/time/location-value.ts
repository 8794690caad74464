// Go's *time.Location as a value in templates.

import { type GoType, pointerTo, type StructValue, type Value } from '../value/value.ts'
import type { Zone } from './zone.ts'

/** A time.Location. The method `.Location` of a time returns a pointer to this value. */
export class LocationValue implements StructValue {
  readonly zone: Zone
  readonly values: readonly Value[] = []

  constructor(zone: Zone) {
    this.zone = zone
  }

  get type(): GoType {
    return locationType
  }
}

const locationType: GoType = {
  name: 'time.Location',
  kind: 'struct',
  isNamed: true,
  fields: [],
  methods: new Map([['String', { parameters: [], call: (receiver: Value) => (receiver as LocationValue).zone.name }]]),
}

export const locationPointerType: GoType = pointerTo(locationType)
