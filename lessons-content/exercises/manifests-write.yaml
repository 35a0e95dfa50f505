title: { en: A pod from a file, es: Un pod desde un archivo }
skills: [manifests]
study: [first-manifest]
minutes: 2
draw: { image: ["nginx:1.28", "redis:7", "httpd:2.4"] }
settle: 0s
picture: [pod/<app>]
text:
  en: Describe the pod `<app>`, with the image `<image>`, in the file `<app>.yaml`. Then create the pod from that file.
  es: Describe el pod `<app>`, con la imagen `<image>`, en el archivo `<app>.yaml`. Después crea el pod a partir de ese archivo.
goals:
  written:
    en: "`<app>.yaml` is a valid manifest of the pod `<app>`."
    es: Un manifiesto válido del pod `<app>` en `<app>.yaml`.
    check:
      manifest: { path: /root/<app>.yaml, target: pod/<app>, has: { spec: { containers: [{ image: "<image>" }] } } }
      stableFor: 1s
  running:
    en: The pod `<app>` runs `<image>`, as `<app>.yaml` describes it.
    es: Que el pod `<app>` ejecute `<image>`, según `<app>.yaml`.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "<image>" }] } } }
      and: [{ manifest: { path: /root/<app>.yaml, target: pod/<app>, applied: true } }]
      stableFor: 1s
hints:
  - en: "Write it with `nano`, or let `kubectl run` print a draft: `--dry-run=client -o yaml`."
    es: "Escríbelo con `nano`, o deja que `kubectl run` imprima un borrador: `--dry-run=client -o yaml`."
  - en: "`> FILE` saves what a command prints. `kubectl apply -f` creates what a file describes."
    es: "`> ARCHIVO` guarda lo que imprime un comando. `kubectl apply -f` crea lo que describe un archivo."
solutions:
  - |
    kubectl run <app> --image=<image> --dry-run=client -o yaml > <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - kubectl run <app> --image=<image>
note:
  en: A file changes nothing until you apply it. A draft from `--dry-run=client -o yaml` saves typing, and its indentation is right.
  es: Un archivo no cambia nada hasta que lo aplicas. Un borrador de `--dry-run=client -o yaml` ahorra teclear, y su sangría es correcta.
