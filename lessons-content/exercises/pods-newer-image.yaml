title: { en: "The same name, a newer image", es: "El mismo nombre, una imagen más nueva" }
skills: [pods]
study: [first-pod]
minutes: 1
find: [<app>]
draw: { image: ["nginx:1.28", "nginx:1.29"] }
setup: k run <app> --image=nginx:1.27
settle: 5s
picture: [pod/<app>]
text:
  en: The only pod in this cluster works, but its image is out of date. Move it to `<image>`. Your team's scripts know it by its name, so that must not change.
  es: El único pod de este clúster funciona, pero su imagen está anticuada. Pásalo a `<image>`. Los scripts de tu equipo lo conocen por su nombre, así que este no debe cambiar.
goals:
  updated:
    en: There is one pod. It has the same name as before, and runs `<image>`.
    es: Un solo pod, con el nombre de antes, que ejecute `<image>`.
    check:
      objects: { kind: pods, where: { metadata: { name: <app> }, spec: { containers: [{ image: "<image>" }] }, status: { containerStatuses: [{ ready: true }] } }, count: 1 }
      and: [{ objects: { kind: pods, count: 1 } }]
      stableFor: 1s
hints:
  - en: Look up its name with `kubectl get`. `kubectl run` only creates pods; it does not change one.
    es: Busca su nombre con `kubectl get`. `kubectl run` solo crea pods; no cambia los que ya existen.
  - en: Free the name with `kubectl delete`, then start the pod again with the new image.
    es: Libera el nombre con `kubectl delete` y vuelve a arrancar el pod con la imagen nueva.
solutions:
  - |
    kubectl get pods
    kubectl delete pod <app>
    kubectl run <app> --image=<image>
decoys:
  - kubectl run <app>-new --image=<image>; kubectl delete pod <app>
note:
  en: Two pods cannot have the same name, so the old one went first, and for a moment nothing ran. A Deployment avoids that gap.
  es: Dos pods no pueden llamarse igual, así que el viejo se fue primero, y por un momento no corrió ninguno. Un Deployment evita ese hueco.
