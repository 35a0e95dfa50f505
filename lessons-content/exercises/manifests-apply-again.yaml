title: { en: A second file, es: Un segundo archivo }
skills: [manifests]
study: [first-manifest]
draw: { name: [<app>, <app>, <app>-2], tag: ["1.27", "1.28"] }
setup: |
  cat > first.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata:
    name: <app>
  spec:
    containers:
    - name: main
      image: nginx:1.27
  EOF
  k apply -f first.yaml
  sed 's/name: <app>/name: <name>/; s/1.27/<tag>/' first.yaml > second.yaml
settle: 5s
picture: [pod/<app>]
text:
  en: You applied `first.yaml`, with the pod `<app>` and the image `nginx:1.27`. Now you apply `second.yaml`, with the pod `<name>` and the image `nginx:<tag>`. Their other lines are equal. What happens?
  es: Aplicaste `first.yaml`, con el pod `<app>` y la imagen `nginx:1.27`. Ahora aplicas `second.yaml`, con el pod `<name>` y la imagen `nginx:<tag>`. Las demás líneas son iguales. ¿Qué pasa?
options:
  created: { en: a second pod is created, es: se crea un segundo pod, shows: "created" }
  configured: { en: the existing pod is changed, es: cambia el pod que ya existe, shows: "configured" }
  unchanged: { en: "nothing changes, without an error", es: "nada cambia, y no hay error", shows: "unchanged" }
  refused: { en: an error says that the pod exists, es: un error dice que el pod ya existe, shows: "already exists" }
run:
  - kubectl apply -f second.yaml
hints:
  - en: "`apply` makes the cluster match the file. It finds an object by its kind and name."
    es: "`apply` hace que el clúster coincida con el archivo. Busca cada objeto por su tipo y su nombre."
note:
  en: The name of the object counts, not that of the file. `apply` creates the object if it is missing, changes it if it differs, and otherwise does nothing.
  es: Cuenta el nombre del objeto, no el del archivo. `apply` crea el objeto si falta, lo cambia si es distinto y, si no, no hace nada.
