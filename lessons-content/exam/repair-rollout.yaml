title: { en: A rollout with two mistakes, es: Un rollout con dos errores }
certs: [CKAD/debugging]
weight: 6
study: [config-error, two-faults]
skills: [rollouts]
draw: { wrong: [ngnix, ngimx, nginz] }
namespace: <ns>
breaks: |
  k create configmap <config> --from-literal=<key>=<value>
  k create deployment <app> --image=<wrong>:1.27 --replicas=2 --dry-run=client -o json |
    jq '.spec.template.spec.containers[0] += {name: "web", env: [{name: "MODE", valueFrom: {configMapKeyRef: {name: "<config>", key: "<wrongKey>"}}}]}' | k create -f -
text:
  en: The Deployment `<app>` should run nginx 1.27, but no pod starts. Change only the Deployment.
  es: El Deployment `<app>` debería ejecutar nginx 1.27, pero no arranca ningún pod. Cambia solo el Deployment.
goals:
  image:
    en: The image is the official one with the tag `1.27`.
    es: La imagen debe ser la oficial, con el tag `1.27`.
    check: { like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } } } }
  running:
    en: Both pods are Ready, and still take the variable `MODE` from their ConfigMap.
    es: Los dos pods deben estar listos y seguir tomando la variable `MODE` de su ConfigMap.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has: { spec: { replicas: 2, template: { spec: { containers: [{ env: [{ name: MODE, valueFrom: { configMapKeyRef: { name: <config>, key: <key> } } }] }] } } } }
      and: [{ object: { target: configmap/<ns>/<config>, path: data, equals: '{"<key>":"<value>"}' } }]
solutions:
  - |
    kubectl -n <ns> set image deployment/<app> web=nginx:1.27
    kubectl -n <ns> describe configmap <config>
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          containers:
            - name: web
              env:
                - { name: MODE, valueFrom: { configMapKeyRef: { key: <key> } } }'
decoys: ["kubectl -n <ns> set image deployment/<app> web=nginx:1.27; kubectl -n <ns> set env deployment/<app> MODE-"]
