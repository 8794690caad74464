// The schema of a part of the configuration.

import { type Infer, member } from '../../../platform/schema/field.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { routeConfig } from '../../routing/route-schema.ts'
import { configFile } from '../schema/config-schema.ts'

export const partFile = object('a part', {
  routes: member(listOfEntries(routeConfig), 'Child routes of the root route, added after those in the main file.'),
  inhibit_rules: configFile.members.inhibit_rules,
  receivers: configFile.members.receivers,
  templates: configFile.members.templates,
  time_intervals: configFile.members.time_intervals,
})

export type PartFile = Infer<typeof partFile>
