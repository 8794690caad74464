# Who may connect to Tocsin, and where Tocsin may connect to. An example for tocsin.yaml: adapt the labels and the ports, then run:
#
#   kubectl apply -n monitoring -f network-policy.yaml
#
# It has an effect only if the cluster's network plugin supports network policies.

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tocsin
  labels: { app.kubernetes.io/name: tocsin }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: tocsin }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        # Prometheus sends alerts, and scrapes metrics.
        - podSelector:
            matchLabels: { app.kubernetes.io/name: prometheus }
        # People reach the page through the ingress controller.
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: ingress-nginx }
      ports:
        - { protocol: TCP, port: 9093 }
    # The replicas share silences and the notification log.
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: tocsin }
      ports:
        - { protocol: TCP, port: 9094 }
        - { protocol: UDP, port: 9094 }
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: tocsin }
      ports:
        - { protocol: TCP, port: 9094 }
        - { protocol: UDP, port: 9094 }
    # DNS
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
      ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
    # The API server of Kubernetes, for AlertmanagerConfig resources and for logins with service accounts. A policy sees the address behind the
    # Service, so put in what `kubectl get endpointslice kubernetes -n default` prints. Managed clusters mostly have the port 443, which should be
    # open for those addresses only. An engine, a mail relay or an identity provider at a private address needs such a rule too.
    - to:
        - ipBlock: { cidr: 10.0.0.0/8 }
        - ipBlock: { cidr: 172.16.0.0/12 }
        - ipBlock: { cidr: 192.168.0.0/16 }
      ports:
        - { protocol: TCP, port: 6443 }
    # Receivers on the internet: chat services and mail servers. Private addresses are left out, so neither a receiver's URL nor a redirect
    # can lead to other services of the cluster, or to the metadata service of a cloud (169.254.169.254).
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
      ports:
        - { protocol: TCP, port: 443 }
        - { protocol: TCP, port: 465 }
        - { protocol: TCP, port: 587 }
