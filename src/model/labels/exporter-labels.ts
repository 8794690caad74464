// Guesses which labels of an alert are about whatever has measured the problem, and not about the problem. The function is pure.

import type { LabelSet } from './label-set.ts'

/** One process that reports on a whole cluster. */
const clusterJobs = /kube-state-metrics|ceph/

/** Exporters whose `instance` is what they measure. */
const targetJobs = /node-exporter|blackbox|snmp/

/** In Kubernetes, an alert also has the labels of the pod that was scraped. That pod's IP address says less than any other label. */
export function isExporterLabel(name: string, labels: Pick<LabelSet, 'get'>): boolean {
  const [job, pod, value] = [labels.get('job'), labels.get('pod'), labels.get(name)]
  if (name === 'instance')
    return clusterJobs.test(job) || (pod !== '' && /^[\d.:]+$/.test(value) && !targetJobs.test(job))
  if (!['pod', 'container', 'service', 'job'].includes(name)) return false
  if (!clusterJobs.test(job) && !job.endsWith('exporter')) return false
  const isOwn = (text: string): boolean => text.includes(job) || /kube-state-metrics|^kube-rbac-proxy/.test(text)
  return isOwn(value) || (name === 'container' && isOwn(pod))
}
