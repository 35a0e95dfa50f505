title: { en: Two pods of four, es: Dos pods de cuatro }
skills: [quotas]
study: [must-specify]
minutes: 2
draw: { requests: ["cpu=350m,memory=128Mi", "cpu=100m,memory=350Mi"] }
namespace: <ns>
breaks: |
  k create quota <quota> --hard=requests.cpu=1,requests.memory=1Gi
  sleep 2
  k create deployment <app> --image=nginx:1.27 --replicas=4 --dry-run=client -o yaml |
    k set resources --local -f - --requests=<requests> -o yaml | k create -f -
picture: [deployment/<ns>/<app>]
text:
  en: The Deployment `<app>` in the namespace `<ns>` has only 2 of its 4 pods. Each needs `100m` of CPU and `128Mi` of memory. Change nothing but the Deployment.
  es: El Deployment `<app>` del namespace `<ns>` solo tiene 2 de sus 4 pods. Cada uno necesita `100m` de CPU y `128Mi` de memoria. No cambies nada más que el Deployment.
goals:
  complete:
    en: All 4 replicas are Ready, and each requests exactly what it needs.
    es: Las 4 réplicas listas, y que cada una pida justo lo que necesita.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { replicas: 4 } } }
      and:
        - like: { target: resourcequota/<ns>/<quota>, has: { spec: { hard: { requests.cpu: 1, requests.memory: 1Gi } } } }
        - like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m, memory: 128Mi } } }] } } } } }
      stableFor: 1s
hints:
  - en: A pod that does not exist has no events. Read those of its ReplicaSet.
    es: Un pod que no existe no tiene eventos. Lee los de su ReplicaSet.
  - en: "`kubectl describe quota` shows what is used up. Lower that request with `kubectl set resources`."
    es: "`kubectl describe quota` muestra qué se agotó. Baja ese request con `kubectl set resources`."
solutions:
  - |
    kubectl -n <ns> describe quota
    kubectl -n <ns> set resources deployment <app> --requests=cpu=100m,memory=128Mi
decoys:
  - kubectl -n <ns> delete quota <quota>
  - kubectl -n <ns> set resources deployment <app> --requests=cpu=10m,memory=16Mi
note:
  en: The pods requested `<requests>`, so a third one exceeded the quota. A quota adds up requests, not usage. During a rollout it counts both the old and the new pods.
  es: Los pods pedían `<requests>`, así que un tercero superaba la cuota. Una cuota suma requests, no uso real. Durante un rollout cuenta los pods viejos y los nuevos.
