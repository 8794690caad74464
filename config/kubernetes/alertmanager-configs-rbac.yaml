# What --kubernetes.alertmanager-configs needs, for Tocsin in the namespace monitoring. In the pod, set `serviceAccountName: tocsin` and
# `automountServiceAccountToken: true`.
#
# The ClusterRoleBinding lets Tocsin read any Secret whose name it knows. To allow less, replace it by a RoleBinding in each namespace that
# has resources, and list these namespaces with --kubernetes.namespace.

apiVersion: v1
kind: ServiceAccount
metadata:
  name: tocsin
  namespace: monitoring
  labels: { app.kubernetes.io/name: tocsin }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tocsin-alertmanager-configs
  labels: { app.kubernetes.io/name: tocsin }
rules:
  - { apiGroups: [monitoring.coreos.com], resources: [alertmanagerconfigs], verbs: [list, watch] }
  - { apiGroups: [monitoring.coreos.com], resources: [alertmanagerconfigs/status], verbs: [patch] }
  - { apiGroups: [""], resources: [secrets, configmaps], verbs: [get] }
  # Only for --kubernetes.namespace-selector.
  - { apiGroups: [""], resources: [namespaces], verbs: [list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tocsin-alertmanager-configs
  labels: { app.kubernetes.io/name: tocsin }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tocsin-alertmanager-configs }
subjects:
  - { kind: ServiceAccount, name: tocsin, namespace: monitoring }
