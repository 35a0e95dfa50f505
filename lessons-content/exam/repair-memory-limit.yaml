title: { en: A container that is killed, es: Un contenedor que muere }
certs: [CKA/resource-usage, CKAD/debugging, CKAD/resource-requirements]
weight: 5
study: [exit-137]
skills: [crashing-pods, resources]
draw: { need: [150, 180, 200], limit: [256, 384, 512] }
namespace: <ns>
settle: 20s
breaks: |
  k create deployment <other> --image=nginx:1.27
  k create deployment <app> --image=polinux/stress --dry-run=client -o yaml -- stress --vm 1 --vm-bytes <need>M --vm-hang 1 |
    k set resources --local -f - --limits=memory=64Mi -o yaml | k create -f -
text:
  en: The pod of one Deployment restarts again and again.
  es: El pod de un Deployment se reinicia una y otra vez.
goals:
  reason:
    en: Write the reason that its status gives for the container’s last termination to `/opt/answer`.
    es: Escribe en `/opt/answer` el motivo (reason) que da su status para la última terminación del contenedor.
    check: { answer: { is: OOMKilled } }
  running:
    en: Raise the limit that is too low to `<limit>Mi`. The pod must stay Ready.
    es: Sube a `<limit>Mi` el límite que se queda corto. El pod debe mantenerse listo.
    check:
      stableFor: 15s
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: <limit>Mi } } }] } } } } }
solutions:
  - |
    kubectl -n <ns> describe pods -l app=<app> | grep -A 2 'Last State'
    echo OOMKilled > /opt/answer
    kubectl -n <ns> set resources deployment <app> --limits=memory=<limit>Mi
alsoWrong: { echo OOMKilled: echo CrashLoopBackOff }
