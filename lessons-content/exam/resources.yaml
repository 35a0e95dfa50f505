title: { en: Requests and limits, es: Requests y límites }
certs: [CKAD/resource-requirements, CKA/pod-placement]
weight: 4
study: [requests-and-limits, exit-137]
skills: [resources]
draw: { cpu: [100, 200, 250], most: [500, 750], memory: [128, 256] }
namespace: <ns>
setup: k create deployment <other> --image=nginx:1.27
goals:
  pod:
    en: Create the pod `<app>` with the image `httpd:2.4`. It requests `<cpu>m` of CPU, and is limited to `<most>m`.
    es: Crea el pod `<app>` con la imagen `httpd:2.4`. Pide `<cpu>m` de CPU y tiene un límite de `<most>m`.
    check:
      like: { target: pod/<ns>/<app>, ready: true, has: { spec: { containers: [{ image: "httpd:2.4", resources: { requests: { cpu: <cpu>m }, limits: { cpu: <most>m } } }] } } }
  guaranteed:
    en: Give the pods of the Deployment `<other>` the QoS class Guaranteed, with `<cpu>m` of CPU and `<memory>Mi` of memory.
    es: Dales a los pods del Deployment `<other>` la clase de QoS Guaranteed, con `<cpu>m` de CPU y `<memory>Mi` de memoria.
    check:
      like:
        target: deployment/<ns>/<other>
        ready: true
        has:
          spec:
            template:
              spec:
                containers:
                  - resources:
                      limits: { cpu: <cpu>m, memory: <memory>Mi }
                      requests: { cpu: { $any: [null, <cpu>m] }, memory: { $any: [null, <memory>Mi] } }
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: Pod
    metadata: { name: <app> }
    spec:
      containers:
        - name: web
          image: httpd:2.4
          resources: { requests: { cpu: <cpu>m }, limits: { cpu: <most>m } }
    EOF
    kubectl -n <ns> set resources deployment <other> --limits=cpu=<cpu>m,memory=<memory>Mi
alsoRight: { <most>m: "0.<most>", --limits=: "--requests=cpu=<cpu>m,memory=<memory>Mi --limits=" }
alsoWrong: { --limits=: --requests= }
note:
  en: A container with limits and no requests gets requests equal to its limits.
  es: Un contenedor con límites y sin requests recibe requests iguales a sus límites.
