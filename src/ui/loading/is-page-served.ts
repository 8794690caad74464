// Finds out whether the page can be loaded again. A reload that fails leaves an empty page or the browser's own, and
// neither tries again.

/**
 * Resolves with true if the server sends the page and the files that it begins with. During a rolling upgrade, these
 * requests may reach different versions. The files that have arrived are in the browser's cache afterwards, so the
 * reload does not depend on that.
 */
export async function isPageServed(): Promise<boolean> {
  try {
    const index = await fetch(location.pathname, { redirect: 'error' })
    const page = new DOMParser().parseFromString(await index.text(), 'text/html')
    const paths = [...page.querySelectorAll('script[src], link[rel=stylesheet]')].map(
      (element) => element.getAttribute('src') ?? element.getAttribute('href') ?? '',
    )
    return index.ok && paths.length > 0 && (await Promise.all(paths.map(isServed))).every(Boolean)
  } catch {
    return false
  }
}

async function isServed(path: string): Promise<boolean> {
  const response = await fetch(path)
  // The browser caches only what has been read to its end.
  await response.blob()
  return response.ok
}
