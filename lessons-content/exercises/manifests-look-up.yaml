title: { en: A field that you do not know, es: Un campo que no conoces }
skills: [manifests]
study: [first-manifest]
minutes: 3
draw: { folder: [/tmp, /var, /etc, /usr] }
setup: |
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
settle: 0s
picture: [pod/<app>]
text:
  en: The container in `<app>.yaml` must start in the working directory `<folder>`. A container has a field for that. Look it up, add it to the file, and create the pod.
  es: El contenedor de `<app>.yaml` debe arrancar en el directorio de trabajo (working directory) `<folder>`. Un contenedor tiene un campo para eso. Búscalo, añádelo al archivo y crea el pod.
goals:
  running:
    en: The pod `<app>` runs in `<folder>`, as its file describes it.
    es: Que el pod `<app>` corra en `<folder>`, y su archivo diga lo mismo.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27", workingDir: <folder> }] } } }
      and: [{ manifest: { path: /root/<app>.yaml, target: pod/<app>, applied: true, has: { spec: { containers: [{ workingDir: <folder> }] } } } }]
      stableFor: 1s
hints:
  - en: "`kubectl explain` lists the fields of `pod.spec.containers`, in alphabetical order."
    es: "`kubectl explain` lista los campos de `pod.spec.containers`, en orden alfabético."
  - en: It is the last one. Add it with `nano`, lined up with `image`. If the pod exists already, delete it before you apply the file.
    es: Es el último. Añádelo con `nano`, alineado con `image`. Si el pod ya existe, bórralo antes de aplicar el archivo.
solutions:
  - |
    kubectl explain pod.spec.containers | tail
    echo '    workingDir: <folder>' >> <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
alsoWrong: { "'    workingDir": "'  workingDir" }
note:
  en: The path that you give to `kubectl explain` is also the field's place in the file. `workingDir` belongs to a container, so it lines up with `image`.
  es: La ruta que le das a `kubectl explain` es también el lugar del campo en el archivo. `workingDir` es de un contenedor, así que va alineado con `image`.
