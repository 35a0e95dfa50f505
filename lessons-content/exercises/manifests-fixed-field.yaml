title: { en: A change that a pod refuses, es: Un cambio que el pod rechaza }
skills: [manifests]
study: [first-manifest]
minutes: 2
find: [<old>]
draw: { key: [THEME, REGION, SHOP_NAME] }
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
      env:
      - name: <key>
        value: <old>
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [pod/<app>]
text:
  en: The pod `<app>` was created from `<app>.yaml`. From now on its variable `<key>` must be `<value>`, in the file and in the cluster.
  es: El pod `<app>` se creó a partir de `<app>.yaml`. Desde ahora su variable `<key>` debe valer `<value>`, en el archivo y en el clúster.
goals:
  changed:
    en: The pod runs with `<key>=<value>`, as its file describes it.
    es: Que el pod corra con `<key>=<value>`, y su archivo diga lo mismo.
    check:
      like: { target: pod/<app>, ready: true, has: { spec: { containers: [{ image: "nginx:1.27", env: [{ name: <key>, value: <value> }] }] } } }
      and:
        - manifest: { path: /root/<app>.yaml, target: pod/<app>, applied: true, has: { spec: { containers: [{ env: [{ name: <key>, value: <value> }] }] } } }
      stableFor: 1s
hints:
  - en: Change the value with `nano`, try `kubectl apply -f`, and read the start of its answer.
    es: Cambia el valor con `nano`, prueba `kubectl apply -f` y lee el principio de su respuesta.
  - en: A pod's variables cannot be changed. Remove the pod with `kubectl delete`, and apply the file again.
    es: Las variables de un pod no se pueden cambiar. Borra el pod con `kubectl delete` y aplica el archivo otra vez.
solutions:
  - |
    sed -i 's/<old>/<value>/' <app>.yaml   # nano <app>.yaml
    kubectl delete pod <app>
    kubectl apply -f <app>.yaml
alsoWrong: { "kubectl delete pod <app>": "" }
shortCuts: { recreate: right }
note:
  en: Few fields of a pod can change, such as its image. For the others you delete the pod, and the file creates it again.
  es: Pocos campos de un pod pueden cambiar, como su imagen. Para los demás se borra el pod, y el archivo lo crea de nuevo.
