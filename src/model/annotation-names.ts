// The annotations of alerts that have a meaning by convention.

/** The annotations in which an alert says what is wrong, the shortest first. */
export const textNames: readonly string[] = ['summary', 'description', 'message']

/** The annotations that are sentences, and need no name. The first that an alert has is its main text. */
export const sentenceNames: readonly string[] = ['summary', 'title', 'description', 'message']

/** The annotations that may have the runbook of an alert. */
export const runbookNames: readonly string[] = ['runbook_url', 'runbook']
