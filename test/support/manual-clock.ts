// The clock of tests in virtual time. The server's simulations use it, too.

export { ManualClock, settle } from '../../src/features/simulation/manual-clock.ts'
