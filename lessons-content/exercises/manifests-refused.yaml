title: { en: A manifest that is refused, es: Un manifiesto rechazado }
skills: [manifests]
study: [first-manifest]
minutes: 2
draw: { mistake: [s/containers/container/, s/image/img/, s/^spec/specs/, s/^  name/name/] }
breaks: |
  cat > <app>.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata:
    name: <app>
  spec:
    containers:
    - name: main
      image: nginx:1.27
  EOF
  sed -i '<mistake>' <app>.yaml
settle: 0s
picture: [pod/<app>]
text:
  en: A colleague wrote `<app>.yaml` for the pod `<app>`, but cannot create the pod from it. Find out why, correct the file, and create the pod.
  es: Un colega escribió `<app>.yaml` para el pod `<app>`, pero no logra crear el pod con él. Averigua por qué, corrige el archivo y crea el pod.
goals:
  running:
    en: The pod `<app>` runs `nginx:1.27`, as its corrected file describes it.
    es: Que el pod `<app>` ejecute `nginx:1.27`, y su archivo corregido diga lo mismo.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27" }] } } }
      and: [{ manifest: { path: /root/<app>.yaml, target: pod/<app>, applied: true } }]
      stableFor: 1s
hints:
  - en: Try `kubectl apply -f`, and read which field the error names.
    es: Prueba `kubectl apply -f` y lee qué campo nombra el error.
  - en: One line is misspelled or badly indented. `kubectl explain pod` and `pod.spec` list the fields; correct it with `nano`.
    es: Una línea está mal escrita o mal sangrada. `kubectl explain pod` y `pod.spec` listan los campos; corrígela con `nano`.
solutions:
  - |
    cat > <app>.yaml <<EOF
    apiVersion: v1
    kind: Pod
    metadata:
      name: <app>
    spec:
      containers:
      - name: main
        image: nginx:1.27
    EOF
    kubectl apply -f <app>.yaml
decoys:
  - kubectl run <app> --image=nginx:1.27
note:
  en: Each field has one spelling and one place, which the indentation shows. `apply` refuses a manifest with a field that is unknown or missing.
  es: Cada campo tiene un nombre exacto y un lugar, que marca la sangría. `apply` rechaza un manifiesto con un campo desconocido o ausente.
