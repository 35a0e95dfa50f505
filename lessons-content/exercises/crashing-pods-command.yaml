title: { en: A server that does not stay up, es: Un servidor que no se mantiene }
skills: [crashing-pods]
study: [exit-128]
minutes: 3
draw: { command: ["[ngnix, -g, 'daemon off;']", "[-g, 'daemon off;']", "[sh, -c, start-server]", "[nginx, -v]"] }
breaks: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: <app>
          image: nginx:1.27
          command: <command>
  EOF
  k apply -f <app>.yaml
picture: [deployment/<app>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, should be a plain nginx web server. Its container restarts again and again. Find out why, and fix it.
  es: El Deployment `<app>`, de `<app>.yaml`, debería ser un servidor web nginx normal. Su contenedor se reinicia una y otra vez. Averigua por qué y arréglalo.
goals:
  serving:
    en: The pod of `<app>` stays up, and nginx answers in it.
    es: Que el pod de `<app>` no se caiga y nginx responda en él.
    check:
      like: { target: deployment/<app>, ready: true }
      and: [{ succeeds: kubectl exec deployment/<app> -- curl -s localhost | grep -q nginx }]
      stableFor: 3s
hints:
  - en: Read its log, and `Last State` in `kubectl describe`. The exit code tells you where to look.
    es: Lee su log, y `Last State` en `kubectl describe`. El código de salida te dice dónde mirar.
  - en: The image starts its server by itself, unless `command` replaces that. Change the file with `nano`, and apply it.
    es: La imagen arranca su servidor por sí sola, salvo que `command` lo sustituya. Cambia el archivo con `nano` y aplícalo.
solutions:
  - |
    kubectl describe pods -l app=<app> | grep -A 3 'Last State'
    sed -i '/command:/d' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - "sed -i 's/command:.*/command: [sleep, infinity]/' <app>.yaml; kubectl apply -f <app>.yaml"
shortCuts: { withoutFile: right }
note:
  en: "`command: <command>` replaced the image's own program, and started no server. A container ends when its program ends, or cannot start."
  es: "`command: <command>` sustituía al programa de la imagen y no arrancaba ningún servidor. Un contenedor termina cuando su programa termina o no puede arrancar."
