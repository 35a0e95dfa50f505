title: { en: Each new pod fails too, es: Cada pod nuevo falla también }
skills: [deployments]
study: [first-deployment]
minutes: 2
find: [<typo>]
draw: { typo: [ngnix, ngix, nginz], count: 2..3 }
breaks: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: <count>
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: web
          image: <typo>:1.27
  EOF
  k apply -f <app>.yaml
picture: [deployment/<app>]
text:
  en: The Deployment `<app>`, from the file `<app>.yaml`, should run <count> pods of nginx 1.27. None of them starts, and deleting them has not helped. Find out why, and fix it.
  es: El Deployment `<app>`, del archivo `<app>.yaml`, debería tener <count> pods de nginx 1.27. Ninguno arranca, y borrarlos no ha servido. Averigua por qué y arréglalo.
goals:
  running:
    en: The Deployment `<app>` has <count> Ready pods of nginx 1.27.
    es: Que el Deployment `<app>` tenga <count> pods listos de nginx 1.27.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: { $has: "nginx:1.27" } }] } } } } }
      stableFor: 1s
hints:
  - en: "A pod that does not start says why in its events: `kubectl describe`."
    es: "Un pod que no arranca dice por qué en sus eventos: `kubectl describe`."
  - en: Each pod is made from the Deployment's `template`. Correct `image` there, with `nano` and `kubectl apply`, or with `kubectl edit`.
    es: Cada pod sale del `template` del Deployment. Corrige ahí `image`, con `nano` y `kubectl apply`, o con `kubectl edit`.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail
    sed -i 's/<typo>/nginx/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - kubectl delete pods -l app=<app>
shortCuts: { withoutFile: right }
note:
  en: The image was misspelled in the template, so every new pod had the same mistake. Repair the Deployment, not its pods.
  es: La imagen estaba mal escrita en la plantilla, así que cada pod nuevo tenía el mismo error. Arregla el Deployment, no sus pods.
