// What the server and the web page agree on about silences that break the silence policy.

/** The annotation of a silence in which an admin gives the reason for overriding the policy. */
export const overrideAnnotation = 'policy_override'

/** The beginning of the error message for a silence that the policy refuses. */
export const policyRefusal = 'refused by the silence policy: '
