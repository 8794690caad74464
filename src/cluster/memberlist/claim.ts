// Decides which of two claims about a member wins. The order is that of SWIM (Das, Gupta and Motivala, 2002, section
// 4.2), except that a dead member may come back.

import type { KnownMember, MemberAddress } from './message.ts'

/** What the record of a member should be, according to the member `from`. */
export interface Claim extends KnownMember {
  readonly from: string
}

/** Within one incarnation, worse news wins. Only the member itself can undo it, with a new incarnation. */
const severity = { alive: 0, suspect: 1, dead: 2, left: 2 } as const

/** Whether a member is known and counts as running. A suspect member still does. */
export function takesPart(member: KnownMember | undefined): boolean {
  return member?.status === 'alive' || member?.status === 'suspect'
}

/** Whether both the IP addresses and the ports are equal. */
export function isSameAddress(a: MemberAddress, b: MemberAddress): boolean {
  return a.ip === b.ip && a.port === b.port
}

/** Whether `claim` wins against `record`. In a tie it does not, so that gossip stops once everyone has heard it. */
export function overrides(claim: KnownMember, record: KnownMember): boolean {
  const lead = claim.incarnation - record.incarnation
  if (takesPart(record)) return lead === 0 ? severity[claim.status] > severity[record.status] : lead > 0
  // A process at another address has its own count of incarnations: a restarted Alertmanager begins with 1 again.
  return claim.status === 'alive' && (lead > 0 || !isSameAddress(claim, record))
}

/** Whether others who believe `claim` would keep a wrong record of this member, even after hearing `self`. */
export function misrepresents(claim: KnownMember, self: KnownMember): boolean {
  const isAccurate = isSameAddress(claim, self) && claim.meta.equals(self.meta) && claim.versions.equals(self.versions)
  // With wrong details, even a tie does harm, because the others then keep what they have.
  return isAccurate ? overrides(claim, self) : !overrides(self, claim)
}
