title: { en: Switch from blue to green, es: Pasar de blue a green }
certs: [CKAD/blue-green-canary, CKAD/services]
weight: 6
study: [half-blue]
skills: [labels, rollouts]
draw: { count: 2..3, tag: ["1.27", "1.28"] }
namespace: <ns>
setup: |
  k create deployment <app>-blue --image=nginx:1.26 --replicas=<count> --dry-run=client -o json |
    jq '{app: "<app>", slot: "blue"} as $own | .metadata.labels = $own | .spec.selector.matchLabels = $own | .spec.template.metadata.labels = $own' | k create -f -
  k expose deployment <app>-blue --name=<app> --port=80
text:
  en: The Service `<app>` leads to the Deployment `<app>-blue`.
  es: El Service `<app>` lleva al Deployment `<app>-blue`.
goals:
  green:
    en: Create the Deployment `<app>-green` with <count> replicas of `nginx:<tag>` and the pod labels `app=<app>` and `slot=green`.
    es: Crea el Deployment `<app>-green` con <count> réplicas de `nginx:<tag>` y las etiquetas de pod `app=<app>` y `slot=green`.
    check:
      like:
        target: deployment/<ns>/<app>-green
        ready: true
        has: { spec: { replicas: <count>, template: { metadata: { labels: { app: <app>, slot: green } }, spec: { containers: [{ image: "nginx:<tag>" }] } } } }
  switched:
    en: Send all of the Service’s traffic to green. Blue keeps its pods, for a quick way back.
    es: Envía todo el tráfico del Service a green. Blue conserva sus pods, para poder volver atrás rápido.
    check:
      like: { target: deployment/<ns>/<app>-blue, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "nginx:1.26" }] } } } } }
      and:
        - endpoints: { target: service/<ns>/<app>, of: [deployment/<ns>/<app>-green] }
solutions:
  - |
    kubectl -n <ns> get deployment <app>-blue -o yaml | sed 's/blue/green/; s/nginx:1.26/nginx:<tag>/' | kubectl create -f -
    kubectl -n <ns> rollout status deployment <app>-green
    kubectl -n <ns> set selector service <app> app=<app>,slot=green
alsoWrong: { ",slot=green": "" }
