title: { en: A pod on every node, es: Un pod en cada nodo }
certs: [CKA/self-healing, CKA/pod-placement, CKAD/workload-types]
weight: 5
study: [first-daemonset, new-nodes-empty, zero-of-four]
skills: [daemonsets, placement]
draw: { cpu: [10, 20, 50], memory: [16, 32, 64] }
namespace: <ns>
goals:
  set:
    en: Create the DaemonSet `<app>` with the image `httpd:2.4`.
    es: Crea el DaemonSet `<app>` con la imagen `httpd:2.4`.
    check: { like: { target: daemonset/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "httpd:2.4" }] } } } } } }
  requests:
    en: Each pod requests `<cpu>m` of CPU and `<memory>Mi` of memory.
    es: Cada pod debe pedir `<cpu>m` de CPU y `<memory>Mi` de memoria.
    check:
      like: { target: daemonset/<ns>/<app>, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu>m, memory: <memory>Mi } } }] } } } } }
  everywhere:
    en: It runs on all nodes, also on the control plane. Do not change the nodes.
    es: Debe correr en todos los nodos, también en el control plane. No cambies los nodos.
    check:
      like: { target: daemonset/<ns>/<app>, has: { status: { numberReady: 2 } } }
      and: [{ like: { target: node/cp-1, has: { spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] } } } }]
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: <app> }
    spec:
      selector: { matchLabels: { app: <app> } }
      template:
        metadata: { labels: { app: <app> } }
        spec:
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              operator: Exists
          containers:
            - name: web
              image: httpd:2.4
              resources: { requests: { cpu: <cpu>m, memory: <memory>Mi } }
    EOF
alsoWrong: { /control-plane: /master }
