title: { en: A canary beside a Deployment, es: Un canary junto a un Deployment }
certs: [CKAD/blue-green-canary]
weight: 7
study: [half-blue, nine-of-ten]
skills: [gateways, rollouts]
draw: { tenths: 2..4, tag: ["1.27", "1.28"] }
namespace: <ns>
setup: |
  k create deployment <app> --image=nginx:1.26 --replicas=10 --dry-run=client -o json |
    jq '{app: "<app>", track: "stable"} as $own | .spec.selector.matchLabels = $own | .spec.template.metadata.labels = $own' | k create -f -
  k create service clusterip <app> --tcp=80
text:
  en: The Service `<app>` leads to the 10 pods of the Deployment `<app>`. Do not change the Service.
  es: El Service `<app>` lleva a los 10 pods del Deployment `<app>`. No cambies el Service.
goals:
  canary:
    en: Create the Deployment `<canary>` with the image `nginx:<tag>`, behind the same Service.
    es: Crea el Deployment `<canary>` con la imagen `nginx:<tag>`, detrás del mismo Service.
    check:
      like:
        target: deployment/<ns>/<canary>
        ready: true
        has: { spec: { template: { metadata: { labels: { app: <app> } }, spec: { containers: [{ image: "nginx:<tag>" }] } } } }
  share:
    en: It gets <tenths>0 % of the requests. Both Deployments together have 10 pods.
    es: El canary debe recibir el <tenths>0 % de las peticiones. Entre los dos Deployments suman 10 pods.
    check:
      like: { target: deployment/<ns>/<canary>, ready: true, has: { spec: { replicas: <tenths>, template: { metadata: { labels: { app: <app> } } } } } }
      and:
        - object: { target: service/<ns>/<app>, path: spec.selector, equals: '{"app":"<app>"}' }
        - like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { metadata: { labels: { app: <app> } } } } } }
        - endpoints: { target: service/<ns>/<app>, of: [deployment/<ns>/<app>, deployment/<ns>/<canary>] }
        - succeeds: |
            seen=$(kubectl -n <ns> get deployment <app> -o jsonpath='{.spec.replicas}')
            [ "$seen" = $((10 - <tenths>)) ] ||
              found "The Deployment <app> has $seen replicas, not $((10 - <tenths>))." \
                "El Deployment <app> tiene $seen réplicas, no $((10 - <tenths>))."
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <canary> }
    spec:
      replicas: <tenths>
      selector: { matchLabels: { app: <app>, track: canary } }
      template:
        metadata: { labels: { app: <app>, track: canary } }
        spec:
          containers: [{ name: nginx, image: "nginx:<tag>" }]
    EOF
    kubectl -n <ns> scale deployment <app> --replicas=$((10 - <tenths>))
alsoWrong: { 10 - <tenths>: "10", "app: <app>": "app: <canary>" }
