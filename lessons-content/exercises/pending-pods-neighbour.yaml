title: { en: No room on an idle node, es: Sin sitio en un nodo ocioso }
skills: [pending-pods]
study: [fits-nowhere, scheduler]
minutes: 3
find: [<far>, <greedy>]
draw: { requests: ["cpu=3,memory=128Mi", "cpu=100m,memory=6Gi"] }
settle: 5s
setup: |
  deploy() {
    kubectl -n $1 create deployment $2 --image=nginx:1.27 --dry-run=client -o yaml |
      kubectl set resources --local -f - --requests=$3 -o yaml | kubectl -n $1 create -f -
  }
  kubectl create namespace <far>
  sleep 1
  deploy <far> <greedy> <requests>
  deploy <far> <modest> cpu=100m,memory=128Mi
breaks: |
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
    k set resources --local -f - --requests=cpu=1500m,memory=3Gi -o yaml | k create -f -
picture: [deployment/<app>, nodes]
text:
  en: The pod of the Deployment `<app>` is Pending, and it really needs what it requests. The other applications each need `100m` of CPU and `128Mi`. Do not change the nodes.
  es: El pod del Deployment `<app>` está Pending, y de verdad necesita lo que pide. Las demás aplicaciones necesitan `100m` de CPU y `128Mi` cada una. No cambies los nodos.
goals:
  running:
    en: "`<app>` runs with its requests, and the other applications with exactly what they need."
    es: Que `<app>` corra con sus requests, y las demás aplicaciones, con justo lo que necesitan.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 1500m, memory: 3Gi } } }] } } } } }
      and:
        - like: { target: deployment/<far>/<greedy>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 128Mi } } }] } } } } }
        - like: { target: deployment/<far>/<modest>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 128Mi } } }] } } } } }
        - like: { target: node/cp-1, has: { spec: { taints: [{ effect: NoSchedule }] } } }
      stableFor: 1s
hints:
  - en: The pod's event says what is short. `kubectl describe node node-1` lists who has requested it.
    es: El evento del pod dice qué escasea. `kubectl describe node node-1` lista quién lo ha pedido.
  - en: One pod, in another namespace, requests far more than it needs. Change its Deployment with `kubectl set resources`.
    es: Un pod de otro namespace pide mucho más de lo que necesita. Cambia su Deployment con `kubectl set resources`.
solutions:
  - |
    kubectl describe node node-1
    kubectl -n <far> set resources deployment <greedy> --requests=cpu=100m,memory=128Mi
decoys:
  - kubectl set resources deployment <app> --requests=cpu=100m,memory=128Mi
note:
  en: "`<greedy>` requested `<requests>`. A request reserves room on the node whether it is used or not, so the cause of a Pending pod can be its neighbour."
  es: "`<greedy>` pedía `<requests>`. Un request reserva sitio en el nodo, se use o no, así que la causa de un pod Pending puede ser su vecino."
