title: { en: Left over from tests, es: Restos de las pruebas }
skills: [namespaces]
study: [first-namespace]
minutes: 2
find: [<old>, <older>]
setup: |
  for name in <busy> <asleep> <old> <older>; do kubectl create namespace test-$name; done
  sleep 1
  kubectl -n test-<busy> create deployment <app> --image=nginx:1.27
  kubectl -n test-<asleep> create deployment <app> --image=nginx:1.27 --replicas=0
  kubectl -n test-<old> run <app> --image=nginx:1.27
settle: 5s
picture: [namespace/test-<busy>, namespace/test-<asleep>]
text:
  en: Each namespace whose name begins with `test-` was made for a test. A test is over when its namespace has no Deployment. Remove those namespaces, with whatever is left in them.
  es: Cada namespace cuyo nombre empieza por `test-` se creó para una prueba. Una prueba ha terminado si su namespace no tiene ningún Deployment. Borra esos namespaces, con lo que quede en ellos.
goals:
  tidy:
    en: Finished tests lose their namespaces; the rest keep their Deployments.
    es: Borrar los namespaces de las pruebas terminadas, y que las otras conserven sus Deployments.
    check:
      objects: { kind: namespaces, namespace: "", where: { metadata: { name: { $has: test- } } }, names: [test-<busy>, test-<asleep>] }
      and:
        - exists: deployment/test-<busy>/<app>
        - exists: deployment/test-<asleep>/<app>
      stableFor: 1s
hints:
  - en: Compare `kubectl get namespaces` with the Deployments of all namespaces, which `-A` lists.
    es: Compara `kubectl get namespaces` con los Deployments de todos los namespaces, que `-A` lista.
  - en: "`kubectl delete namespace` also deletes everything in it. If you deleted too much, type `undo`."
    es: "`kubectl delete namespace` también borra todo lo que contiene. Si borraste de más, escribe `deshacer`."
solutions:
  - |
    kubectl get namespaces
    kubectl get deployments -A
    kubectl delete namespace test-<old> test-<older>
alsoWrong: { "test-<old> ": "test-<asleep> " }
note:
  en: "`test-<asleep>` had no pods, but it had a Deployment. Deleting a namespace deletes everything in it without asking, so look first."
  es: "`test-<asleep>` no tenía pods, pero sí un Deployment. Borrar un namespace borra todo su contenido sin preguntar, así que mira antes."
