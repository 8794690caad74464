// Adds the parts of JavaScript's standard library that older browsers lack, such as the iterator helpers before iOS
// 18.4. A browser with `RegExp.escape` and `Iterator` has all that the page uses, and downloads nothing.

// If the download fails, the page starts anyway, because many of these browsers lack only what it seldom needs.
if (!('Iterator' in globalThis && 'escape' in RegExp)) await import('core-js/stable').catch(() => undefined)

export {}
