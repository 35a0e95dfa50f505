title: { en: A Deployment does not scale, es: Un Deployment no escala }
certs: [CKA/components]
weight: 6
study: [frozen-manager, static-pod-typo]
skills: [controllers]
draw: { count: 3..5, wrong: [leader-select, leader-election, elect-leader] }
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27
breaks: |
  ssh cp-1 sed -i s/--leader-elect=/--<wrong>=/ /etc/kubernetes/manifests/kube-controller-manager.yaml
  sleep 30
  k scale deployment <app> --replicas=<count>
text:
  en: The Deployment `<app>` was scaled to <count> replicas, but it still has one pod.
  es: El Deployment `<app>` se escaló a <count> réplicas, pero sigue con un solo pod.
goals:
  repaired:
    en: Repair the cause in the control plane, so that the Deployment gets its pods.
    es: Repara la causa en el control plane, de modo que el Deployment tenga sus pods.
    check: { like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { replicas: <count> } } } }
solutions:
  - |
    kubectl -n kube-system logs kube-controller-manager-cp-1 | tail -n 3
    ssh cp-1 sed -i s/<wrong>=/leader-elect=/ /etc/kubernetes/manifests/kube-controller-manager.yaml
decoys: [kubectl -n kube-system delete pod kube-controller-manager-cp-1]
