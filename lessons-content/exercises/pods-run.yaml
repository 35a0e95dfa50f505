title: { en: "One pod comes, one goes", es: Un pod llega y otro se va }
skills: [pods]
study: [first-pod]
minutes: 1
draw: { image: ["nginx:1.28", "redis:7", "httpd:2.4"] }
setup: k run <old> --image=nginx:1.27
settle: 5s
picture: [pod/<app>, pod/<old>]
text:
  en: Your team needs a new pod, `<app>`. Nobody uses the pod `<old>` any more.
  es: Tu equipo necesita un pod nuevo, `<app>`. Ya nadie usa el pod `<old>`.
goals:
  started:
    en: The pod `<app>` runs the image `<image>`.
    es: Un pod `<app>` que ejecute la imagen `<image>`.
    check: { like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "<image>" }] } } }, stableFor: 1s }
  removed:
    en: The pod `<old>` is gone.
    es: Que desaparezca el pod `<old>`.
    check: { containers: { pods: default/<old>, count: 0 }, stableFor: 1s }
hints:
  - en: kubectl has `run` to start a pod, and `delete` to remove one.
    es: kubectl tiene `run` para arrancar un pod y `delete` para borrarlo.
  - en: "`run` takes a name and `--image`. `delete` takes the kind, `pod`, and then the name."
    es: "`run` recibe un nombre y `--image`. `delete` recibe el tipo, `pod`, y después el nombre."
solutions:
  - |
    kubectl run <app> --image=<image>
    kubectl delete pod <old>
note:
  en: A pod needs only a name and an image. Kubernetes chooses the node.
  es: Un pod solo necesita un nombre y una imagen. El nodo lo elige Kubernetes.
