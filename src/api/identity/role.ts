// The roles, and what each of them permits.

import type { Matcher } from '../../model/matchers/matcher.ts'

/** Each role permits all that the ones before it do. */
export const roles = ['viewer', 'silencer', 'admin'] as const

export type Role = (typeof roles)[number]

/**
 * What a route requires. Silencers may not post alerts, because whoever can post them can also resolve or inhibit any
 * alert, whatever the bounds are.
 */
export type Permission = 'read' | 'silence' | 'post alerts' | 'administer'

/** What all role bindings of an identity allow together. */
export interface Grant {
  readonly role: Role
  /** A silence must imply all matchers of one of these lists. Undefined if there are no bounds. */
  readonly bounds: readonly (readonly Matcher[])[] | undefined
  readonly mayPostAlerts: boolean
}

/** Without the key `role_bindings`, whoever gets in may do everything, as in Alertmanager. */
export const unrestricted: Grant = { role: 'admin', bounds: undefined, mayPostAlerts: true }

/** Returns what a grant lacks for a permission, in words, or undefined if it has the permission. */
export function findMissingRole({ role, mayPostAlerts }: Grant, permission: Permission): string | undefined {
  if (role === 'admin') return undefined
  switch (permission) {
    case 'read':
      return undefined
    case 'silence':
      return role === 'silencer' ? undefined : 'the role silencer'
    case 'post alerts':
      return mayPostAlerts ? undefined : 'the role admin, or post_alerts: true in a role binding'
    case 'administer':
      return 'the role admin'
    default:
      return permission satisfies never
  }
}
