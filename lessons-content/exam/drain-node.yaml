title: { en: Empty a node for maintenance, es: Vaciar un nodo para mantenimiento }
certs: [CKA/life-cycle]
weight: 4
study: [drain-hangs]
skills: [draining]
draw: { node other: [node-1, node-2], count: 2..4 }
cluster: "workers: 2"
namespace: <ns>
setup: |
  kubectl cordon <other>
  k create deployment <app> --image=nginx:1.27 --replicas=<count>
  k run <bare> --image=nginx:1.27
  sleep 2
  kubectl uncordon <other>
text:
  en: The node `<node>` needs maintenance.
  es: El nodo `<node>` necesita mantenimiento.
goals:
  lost:
    en: One pod on it has no controller, so nothing will replace it. Write its name to `/opt/answer`.
    es: Uno de sus pods no tiene controlador, así que nada lo va a reemplazar. Escribe su nombre en `/opt/answer`.
    check: { answer: { names: [<bare>] } }
  cordoned:
    en: Make the node unschedulable.
    es: Haz que el nodo no acepte pods nuevos.
    check: { like: { target: node/<node>, has: { spec: { unschedulable: true } } } }
  empty:
    en: Evict its pods, except those of DaemonSets. The Deployment `<app>` must keep <count> Ready pods.
    es: Desaloja sus pods, salvo los de DaemonSets. El Deployment `<app>` debe conservar <count> pods listos.
    check:
      containers: { pods: <ns>/, host: <node>, count: 0 }
      and:
        - objects: { kind: pods, namespace: "", where: { spec: { nodeName: <node> }, metadata: { ownerReferences: { $not: [{ kind: DaemonSet }] } } }, count: 0 }
        - podsReady: { namespace: <ns>, selector: app=<app>, count: <count>, of: deployment/<ns>/<app> }
solutions:
  - |
    kubectl get pods -A -o wide --field-selector spec.nodeName=<node>
    echo <bare> > /opt/answer
    kubectl drain <node> --ignore-daemonsets --force
alsoWrong: { " --force": "", "echo <bare>": "kubectl -n <ns> get pods -o name" }
