title: { en: Pods stay Pending, es: Los pods se quedan en Pending }
certs: [CKA/components]
weight: 6
study: [static-pod-typo, nobodys-pod]
skills: [controllers]
draw: { count: 2..4, wrong: [schedulr.conf, scheduler.cfg, scheduler.config] }
namespace: <ns>
breaks: |
  ssh cp-1 sed -i s#--kubeconfig=/etc/kubernetes/scheduler.conf#--kubeconfig=/etc/kubernetes/<wrong># /etc/kubernetes/manifests/kube-scheduler.yaml
  sleep 30
  k create deployment <app> --image=nginx:1.27 --replicas=<count>
text:
  en: The pods of the Deployment `<app>` stay Pending.
  es: Los pods del Deployment `<app>` se quedan en Pending.
goals:
  cause:
    en: Write the name of the pod that is the cause to `/opt/answer`.
    es: Escribe en `/opt/answer` el nombre del pod que es la causa.
    check: { answer: { names: [kube-scheduler-cp-1] } }
  repaired:
    en: Repair it, so that the Deployment’s pods become Ready.
    es: Repáralo, de modo que los pods del Deployment queden listos.
    check:
      like: { target: deployment/<ns>/<app>, ready: true }
      and: [{ process: { process: cp-1/kube-scheduler } }]
solutions:
  - |
    kubectl -n kube-system logs kube-scheduler-cp-1
    echo kube-scheduler-cp-1 > /opt/answer
    ssh cp-1 sed -i s/<wrong>/scheduler.conf/ /etc/kubernetes/manifests/kube-scheduler.yaml
decoys:
  - |
    echo kube-scheduler-cp-1 > /opt/answer
    kubectl -n <ns> patch deployment <app> -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
