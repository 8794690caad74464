// Who the user is, and what the page offers them. The server checks each request, whatever the page offers.

import { useQuery } from '@tanstack/react-query'
import type { WireIdentity } from '../../api/tocsin/schema.ts'
import { identityQuery } from '../api/identity-query.ts'
import { useServices } from '../services.tsx'

/** Undefined until the server has responded. */
export function useIdentity(): WireIdentity | undefined {
  return useQuery(identityQuery(useServices().client)).data
}

/** True while the role is not known yet, so the page does not change for the many servers without roles. */
export function useMaySilence(): boolean {
  return useIdentity()?.role !== 'viewer'
}
