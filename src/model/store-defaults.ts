// The defaults of the flags that govern the stores. Simulations use them too.

import { hour, minute } from './time/instant.ts'

export const storeDefaults = { retention: 120 * hour, maintenanceInterval: 15 * minute, alertGcInterval: 30 * minute }
