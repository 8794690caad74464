// Decides which names of the last release may be missing today: only those that the changelog tells users about.

/**
 * Returns the lines of the released surface that today's lacks, unless "Upgrading" of an unreleased version has them:
 * - A name may go if a sentence says so, as in "`--web.old` is gone" or "`a` and `b` are removed". That covers the
 *   fields below it. Any other mention does not count, because upgrade steps name many flags that stay.
 * - A flag's default may change if a step has the old one, as in "set `--history.retention=30d`".
 */
export function unannouncedChanges(
  released: readonly string[],
  today: ReadonlySet<string>,
  changelog: string,
): readonly string[] {
  const [unreleased = ''] = changelog.split(/^## .*\(commit /m)
  const steps = unreleased.match(/^### Upgrading\n(?:(?!#+ ).*\n)*/gm)?.join('') ?? ''
  const removals = steps.match(/(?:`[^`\n]+`(?:,| and)? )+(?:is|are) (?:gone|removed)\b/g) ?? []
  const names = removals.flatMap((sentence) => sentence.split('`').filter((_, index) => index % 2 === 1))
  const patterns = names.map((name) => new RegExp(`(?<![\\w-])${name.replace(/[^\w-]/g, '\\$&')}(?![\\w-])`))
  const isAnnounced = (line: string): boolean => {
    const [, flag, value] = /(--\S+) has the default (.*)/.exec(line) ?? []
    return patterns.some((pattern) => pattern.test(line)) || steps.includes(`\`${flag}=${value}\``)
  }
  return released.filter((line) => !today.has(line) && !isAnnounced(line))
}
