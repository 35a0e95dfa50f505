title: { en: Pods that do not fit, es: Pods que no caben }
certs: [CKA/resource-usage]
weight: 5
study: [fits-nowhere, one-node-full]
skills: [pending-pods]
draw: { count: 3..4, memory: [3, 5] }
namespace: <ns>
breaks: |
  k create deployment <app> --image=nginx:1.27 --replicas=<count> --dry-run=client -o yaml |
    k set resources --local -f - --requests=cpu=100m,memory=<memory>Gi -o yaml | k create -f -
text:
  en: Some pods of the Deployment `<app>` are Pending. Do not change the nodes.
  es: Algunos pods del Deployment `<app>` están Pending. No cambies los nodos.
goals:
  resource:
    en: Write the name of the resource that is short to `/opt/answer`, as it is spelled in a manifest.
    es: Escribe en `/opt/answer` el nombre del recurso que falta, tal como se escribe en un manifiesto.
    check: { answer: { is: memory } }
  running:
    en: Lower that request to `512Mi`, so that all <count> replicas are Ready. Keep the other request.
    es: Baja ese request a `512Mi`, de modo que las <count> réplicas queden listas. Conserva el otro request.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has: { spec: { replicas: <count>, template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 512Mi } } }] } } } }
      and: [{ like: { target: node/cp-1, has: { spec: { taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] } } } }]
solutions:
  - |
    kubectl -n <ns> get events --field-selector reason=FailedScheduling
    echo memory > /opt/answer
    kubectl -n <ns> set resources deployment <app> --requests=memory=512Mi
alsoRight: { 512Mi: 0.5Gi }
alsoWrong: { echo memory: echo cpu memory }
