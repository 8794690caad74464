# A definition of AlertmanagerConfig that accepts any spec, so that Tocsin's own checks are tested. The status is merged as the operator's is.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: alertmanagerconfigs.monitoring.coreos.com }
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: { kind: AlertmanagerConfig, plural: alertmanagerconfigs }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, x-kubernetes-preserve-unknown-fields: true }
            status:
              type: object
              properties:
                bindings:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [group, resource, name, namespace]
                  items:
                    type: object
                    required: [group, resource, name, namespace]
                    properties:
                      group: { type: string, enum: [monitoring.coreos.com] }
                      resource: { type: string, enum: [alertmanagers] }
                      name: { type: string }
                      namespace: { type: string }
                      conditions: { type: array, items: { type: object, x-kubernetes-preserve-unknown-fields: true } }
