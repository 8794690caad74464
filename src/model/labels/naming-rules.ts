// The rules that choose the labels in an alert's name, such as `DiskFull on db-7 /var in eu-1`. Each is a pure
// function, and has a row in naming-labels.test.ts. People filter their mail by titles, so change a rule with care.
//
// Most rules look only at the first alert, because the alerts of one name are usually alike. But a rule that removes a
// label must hold for all of them: `TargetDown` fires for the node exporter and for the shop's API.

import { byImportance, compareLabels, isIdentifying, type NamedValues } from './distinguishing-labels.ts'
import { diskNames, isExporterLabel, machineNames, placeNames, Rank, rankOf, regionNames } from './label-ranks.ts'
import { alertNameLabel } from './label-set.ts'

/** What the rules know about the alerts of one alerting rule. Each list has names of labels. */
export interface Evidence {
  /** The labels of the first alert. The ranks and the lists below are about that alert. */
  readonly labels: NamedValues
  /** The labels of all alerts. */
  readonly sets: readonly NamedValues[]
  /** The labels that are shown in any case. */
  readonly title: readonly string[]
  readonly rank: (name: string) => number
  /** Sorts names by their ranks. */
  readonly order: (names: Iterable<string>) => readonly string[]
  /** The labels that have a value and pass `isName`, the best first. */
  readonly candidates: readonly string[]
  /** Those candidates that the alert's text names, or whose names are known. */
  readonly evident: readonly string[]
  /** Whether a text has an address such as `(instance 10.0.0.7:9100)`, which many rules append to every summary. */
  readonly endsWithAddress: boolean
}

/** The labels that the rules have chosen so far. */
export interface Choice {
  /** What the alerts are on: a machine, or another object such as a pod or a queue. */
  readonly host: readonly string[]
  /** Where they are. */
  readonly places: readonly string[]
  /** What tells them apart, including places. */
  readonly distinguishing: readonly string[]
  /** What names an alert that has none of `distinguishing`. */
  readonly extra: readonly string[]
}

/** Returns what a rule changes, or undefined if it does not apply. */
type NamingRule = (choice: Choice, evidence: Evidence) => Partial<Choice> | undefined

/** The rules, in the order in which they apply. */
export const namingRules: readonly NamingRule[] = [
  mostEvidentLabel,
  knownObject,
  machineInsteadOfService,
  addressOutsideKubernetes,
  nameBesideAddress,
  mentionedNameOrId,
  objectsOfOthers,
  distinguishingLabels,
  knownPlaces,
  noNamespaceForMachines,
  anyLabelIfUnnamed,
  diskInsteadOfRegion,
  labelForTheRest,
]

/** Whether a label can say what an alert is on. The alert's name, its severity and its places are shown apart. */
export function isName(name: string): boolean {
  return name !== alertNameLabel && name !== 'severity' && !placeNames.includes(name)
}

/** "orders has deadlocks" is on `datname=orders`. Without such a text, the known name counts: `pod`, or `instance`. */
function mostEvidentLabel(_: Choice, { evident }: Evidence): Partial<Choice> {
  return { host: evident.slice(0, 1) }
}

/** After a label that only the text names, the machine still matters: `datname=orders, db-1`. */
function knownObject({ host }: Choice, { evident }: Evidence): Partial<Choice> {
  return { host: [...new Set([...host, ...evident.filter(isIdentifying).slice(0, 1)])] }
}

/** A text may have a service's name by chance. "ssh is down" is on `web-1`, and not on `ssh`. */
function machineInsteadOfService({ host }: Choice, evidence: Evidence): Partial<Choice> | undefined {
  const machine = namedMachine(evidence)
  if (host.join() !== 'service' || machine === undefined) return undefined
  return { host: evidence.sets.every((each) => isMachineName(each.get(machine))) ? [machine] : [machine, ...host] }
}

/** Without a namespace, the address in "Full (instance 10.0.0.7:15692)" may be all that says where a queue is. */
function addressOutsideKubernetes({ host }: Choice, evidence: Evidence): Partial<Choice> | undefined {
  const { labels, evident, endsWithAddress } = evidence
  const lacksMachine = labels.get('namespace') === '' && !host.some((name) => machineNames.includes(name))
  return endsWithAddress && lacksMachine && evident.includes('instance') ? { host: [...host, 'instance'] } : undefined
}

/** cAdvisor has the container in `name`, and the systemd collector the unit: `10.0.0.7:8080, name=redis`. */
function nameBesideAddress({ host }: Choice, evidence: Evidence): Partial<Choice> | undefined {
  const isOnlyAddress = host.join() === 'instance' && namedMachine(evidence) === undefined
  return isOnlyAddress && evidence.candidates.includes('name') ? { host: [...host, 'name'] } : undefined
}

/** "pve-1 cannot start qemu/104" is on `pve-1, id=qemu/104`. */
function mentionedNameOrId({ host }: Choice, { evident }: Evidence): Partial<Choice> {
  return { host: [...new Set([...host, ...evident.filter((name) => name === 'name' || name === 'id')])] }
}

/** `pod` is the exporter's in the first alert, but another one is about `pod=api-0`. The same goes for `instance`. */
function objectsOfOthers({ host }: Choice, { sets, rank }: Evidence): Partial<Choice> {
  const isObject = (name: string): boolean =>
    sets.some((each) => each.get(name) !== '' && !isExporterLabel(name, each) && objectOf(each) === name)
  return { host: [...host, ...['pod', 'instance'].filter((name) => rank(name) === Rank.exporters && isObject(name))] }
}

/** Two alerts on `db-1` are `db-1 /` and `db-1 /var`. The host and the places are shown anyway, so they go first. */
function distinguishingLabels({ host }: Choice, { sets, order }: Evidence): Partial<Choice> | undefined {
  if (sets.length < 2) return undefined
  const { distinguishing } = compareLabels(sets, (names) => [
    ...new Set([...host, ...placeNames.filter((name) => names.has(name)), ...order(names)]),
  ])
  return { distinguishing }
}

/** `api-0` is in `shop, eu-1`. */
function knownPlaces(_: Choice, { sets }: Evidence): Partial<Choice> {
  return { places: placeNames.filter((name) => sets.some(({ names }) => names.includes(name))) }
}

/** The node `worker-1` is not in `monitoring`: that is its exporter's namespace. Nor is a volume in one. */
function noNamespaceForMachines(choice: Choice, { labels, sets }: Evidence): Partial<Choice> | undefined {
  const { host, places, distinguishing } = choice
  const object = /^(?:node|persistentvolume)$/.test(host.join()) ? objectOf(labels) : undefined
  const isOutside = (each: NamedValues): boolean =>
    each.get('namespace') === '' ||
    /node[-_]exporter$/.test(each.get('job')) ||
    (object !== undefined && objectOf(each) === object)
  if (distinguishing.includes('namespace') || !sets.every(isOutside)) return undefined
  return { places: places.filter((name) => name !== 'namespace') }
}

/** If nothing else names an alert, it is on `backup, team=db`. Beside a place, only a part such as `job` is added. */
function anyLabelIfUnnamed(choice: Choice, { candidates, rank, title }: Evidence): Partial<Choice> | undefined {
  const { host, places, distinguishing } = choice
  if (host.length > 0 || distinguishing.some(isName)) return undefined
  const isLeft = (name: string): boolean =>
    places.length === 0 ? rank(name) < Rank.minor : rank(name) === Rank.part && isIdentifying(name)
  return { host: candidates.filter((name) => isLeft(name) && !title.includes(name)).slice(0, 2) }
}

/** A title has little room, and the disk says more than the region: `db-1, /var in prod`, not `db-1 in eu, prod`. */
function diskInsteadOfRegion(choice: Choice, { candidates, sets }: Evidence): Partial<Choice> | undefined {
  const { host, places, distinguishing } = choice
  const disk = candidates.find((name) => diskNames.includes(name))
  const region = places.findLast((name) => regionNames.includes(name) && !distinguishing.includes(name))
  const hasDisk = [...host, ...distinguishing].some((name) => diskNames.includes(name))
  if (disk === undefined || region === undefined || host.length === 0 || hasDisk) return undefined
  const isReplaced = sets.every((each) => each.get(disk) !== '')
  return { host: [...host, disk], places: isReplaced ? places.filter((name) => name !== region) : places }
}

/** `queue=mails` tells one alert from another that has no queue. That one is named by its best label, `team=db`. */
function labelForTheRest({ distinguishing }: Choice, { sets, order }: Evidence): Partial<Choice> | undefined {
  const differing = distinguishing.filter(isName)
  const unnamed = sets.find((each) => differing.length > 0 && differing.every((name) => each.get(name) === ''))
  return unnamed && { extra: order(unnamed.names.filter((name) => isName(name) && !name.startsWith('__'))).slice(0, 1) }
}

/** Returns the label that has a machine's name, and not only its address. */
function namedMachine({ evident, labels }: Evidence): string | undefined {
  return evident.find((name) => machineNames.includes(name) && isMachineName(labels.get(name)))
}

function isMachineName(value: string): boolean {
  return /[^\d.:]/.test(value)
}

/** Returns the known label that says most about an alert, whatever its text names. */
function objectOf(labels: NamedValues): string | undefined {
  const known = labels.names.filter((name) => isIdentifying(name) && isName(name) && labels.get(name) !== '')
  return byImportance(known).find((name) => rankOf(name, labels, '') === Rank.known)
}
