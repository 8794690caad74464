// The note that a person adds to an acknowledgement, an escalation or an override.

import * as v from 'valibot'

const problem = 'must be a text of at most 1024 characters'

export const comment = v.pipe(v.string(problem), v.maxLength(1024, problem))
