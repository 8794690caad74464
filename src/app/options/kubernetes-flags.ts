// The flags with which Tocsin reads AlertmanagerConfig resources.

import { CommandLineError, type FlagValues } from '../../platform/command-line/command-line.ts'
import { choice, duration, text, texts, toggle } from '../../platform/command-line/flag-kinds.ts'

export const kubernetesFlags = {
  'kubernetes.alertmanager-configs': toggle({
    help: "Read the Prometheus Operator's AlertmanagerConfig resources from Kubernetes, each as a part of the configuration. (Tocsin only)",
  }),
  'kubernetes.kubeconfig': text({
    help: "Path to a kubeconfig file, in which a user's tokenFile is ignored. By default, the pod's service account is used. (Tocsin only)",
  }),
  'kubernetes.namespace': texts({
    help: 'Only read resources in this namespace, not all namespaces. May be repeated. (Tocsin only)',
  }),
  'kubernetes.namespace-selector': text({
    help: 'Only read resources in namespaces that match this label selector. (Tocsin only)',
  }),
  'kubernetes.selector': text({ help: 'Only read resources that match this label selector. (Tocsin only)' }),
  'kubernetes.matcher-strategy': choice({
    default: 'OnNamespace',
    choices: ['OnNamespace', 'OnNamespaceExceptForAlertmanagerNamespace', 'None'] as const,
    noun: 'matcher strategy',
    help: "Which resources apply only to alerts whose namespace label matches the resource's namespace. (Tocsin only)",
  }),
  'kubernetes.name': text({
    default: 'tocsin',
    help: "This installation's name in resource statuses. Use the same name on all replicas. (Tocsin only)",
  }),
  'kubernetes.resync-interval': duration({
    default: '1m',
    positive: true,
    help: 'How often to reread the Secrets and ConfigMaps that resources refer to. (Tocsin only)',
  }),
} as const

/** Returns undefined without --kubernetes.alertmanager-configs. Throws a CommandLineError for an invalid namespace. */
export function readKubernetesOptions(flags: FlagValues<typeof kubernetesFlags>) {
  if (!flags['kubernetes.alertmanager-configs']) return undefined
  const invalid = flags['kubernetes.namespace'].find((name) => !/^[a-z\d-]+$/.test(name))
  if (invalid !== undefined)
    throw new CommandLineError(`--kubernetes.namespace: "${invalid}" is not a namespace; repeat the flag for several`)
  return {
    kubeconfig: flags['kubernetes.kubeconfig'],
    namespaces: flags['kubernetes.namespace'],
    namespaceSelector: flags['kubernetes.namespace-selector'],
    selector: flags['kubernetes.selector'],
    matcherStrategy: flags['kubernetes.matcher-strategy'],
    name: flags['kubernetes.name'],
    resyncInterval: flags['kubernetes.resync-interval'],
  }
}
