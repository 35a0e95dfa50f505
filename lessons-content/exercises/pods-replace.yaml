title: { en: The pod that never started, es: El pod que nunca arrancó }
skills: [pods]
study: [first-pod]
minutes: 2
find: [<app>]
draw: { typo: ["ngnix:1.27", "ngix:1.27", "nginz:1.27"] }
setup: for name in <first> <second>; do k run $name --image=nginx:1.27; done
breaks: k run <app> --image=<typo>
settle: 5s
picture: [pod/<app>]
text:
  en: Three pods should each run the image `nginx:1.27`, but one of them does not work. Find it, and replace it with a working pod of the same name.
  es: Tres pods deberían ejecutar la imagen `nginx:1.27`, pero uno no funciona. Encuéntralo y sustitúyelo por uno que funcione, con el mismo nombre.
goals:
  running:
    en: All three pods run `nginx:1.27`.
    es: Que los tres pods ejecuten `nginx:1.27`.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27" }] } } }
      and:
        - like: { target: pod/<first>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27" }] } } }
        - like: { target: pod/<second>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27" }] } } }
      stableFor: 1s
hints:
  - en: List the pods with `kubectl get`, and read the columns `READY` and `STATUS`.
    es: Lista los pods con `kubectl get` y lee las columnas `READY` y `STATUS`.
  - en: Two pods cannot have the same name. Use `kubectl delete` first, then `kubectl run`.
    es: Dos pods no pueden llamarse igual. Usa primero `kubectl delete` y después `kubectl run`.
solutions:
  - |
    kubectl get pods
    kubectl delete pod <app>
    kubectl run <app> --image=nginx:1.27
decoys:
  - kubectl run <app> --image=nginx:1.27
note:
  en: Its image was misspelled, `<typo>`, so the node could not pull it. `ErrImagePull` and `ImagePullBackOff` both say that.
  es: Su imagen estaba mal escrita, `<typo>`, y el nodo no pudo descargarla. Eso dicen `ErrImagePull` e `ImagePullBackOff`.
