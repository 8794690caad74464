// Prepares texts for SQLite's full-text search. What is indexed and what is searched for have to be prepared in the same way.

/**
 * Returns a text in which SQLite finds the words. Chinese and Japanese have no spaces, so a whole sentence would be one word; each of their
 * characters becomes a word instead. NUL would end the text.
 */
export function indexText(text: string): string {
  return text.replaceAll('\0', ' ').replace(/[\u3040-\u30ff\u3400-\u9fff]/g, ' $& ')
}
