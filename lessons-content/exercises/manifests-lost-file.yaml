title: { en: A pod without a file, es: Un pod sin archivo }
skills: [manifests]
study: [first-manifest]
minutes: 2
find: [<image>, <key>, <value>]
draw: { image: ["nginx:1.27", "nginx:1.28", "redis:7", "httpd:2.4"], key: [THEME, REGION, SHOP_NAME] }
setup: k run <app> --image=<image> --env=<key>=<value>
settle: 5s
picture: [pod/<app>]
text:
  en: Somebody started the pod `<app>` by hand, and nobody remembers the command. Write the manifest `<app>.yaml`, so that the pod can be created again if it is lost.
  es: Alguien arrancó el pod `<app>` a mano, y nadie recuerda el comando. Escribe el manifiesto `<app>.yaml`, para poder crear el pod de nuevo si se pierde.
goals:
  written:
    en: "`<app>.yaml` describes the pod `<app>`, with its image and its variable."
    es: Que `<app>.yaml` describa el pod `<app>`, con su imagen y su variable.
    check:
      manifest: { path: /root/<app>.yaml, target: pod/<app>, has: { spec: { containers: [{ image: "<image>", env: [{ name: <key>, value: <value> }] }] } } }
      stableFor: 1s
hints:
  - en: The cluster has stored all fields of the pod. `kubectl get` prints them with `-o yaml`.
    es: El clúster guarda todos los campos del pod. `kubectl get` los imprime con `-o yaml`.
  - en: "`> FILE` saves what a command prints. Or copy `image` and `env` into a short manifest with `nano`."
    es: "`> ARCHIVO` guarda lo que imprime un comando. O copia `image` y `env` en un manifiesto corto con `nano`."
solutions:
  - |
    kubectl describe pod <app> | grep -A1 -E 'Image:|Environment:'
    kubectl run <app> --image=<image> --env=<key>=<value> --dry-run=client -o yaml > <app>.yaml
  - kubectl get pod <app> -o yaml > <app>.yaml
alsoWrong: { " --env=<key>=<value>": "" }
note:
  en: "`kubectl get -o yaml` prints a manifest too, but with `status` and every default. A file that has only what you chose is easier to read."
  es: "`kubectl get -o yaml` también imprime un manifiesto, pero con `status` y todos los valores por defecto. Un archivo que solo tiene lo que elegiste se lee mejor."
