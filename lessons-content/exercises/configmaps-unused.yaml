title: { en: "Which ones are still needed?", es: "¿Cuáles hacen falta todavía?" }
skills: [configmaps]
study: [first-configmap]
minutes: 2
find: [<old>, <older>]
setup: |
  for name in <used> <shared> <needed> <old> <older>; do k create configmap $name --from-literal=${name}_mode=on; done
  start() { kubectl create deployment $1 --image=nginx:1.27 --replicas=$2 --dry-run=client -o json | jq ".spec.template.spec.containers[0].envFrom = [{configMapRef: {name: \"$3\"}}, {configMapRef: {name: \"<shared>\"}}]" | kubectl create -f -; }
  start <app> 1 <used>
  start <other> 0 <needed>
settle: 5s
picture: [deployment/<app>, deployment/<other>]
text:
  en: ConfigMaps have piled up here. Delete those that no Deployment needs. Leave `kube-root-ca.crt`, which belongs to Kubernetes.
  es: Aquí se han acumulado ConfigMaps. Borra los que ningún Deployment necesita. Deja `kube-root-ca.crt`, que es de Kubernetes.
goals:
  tidy:
    en: The unused ConfigMaps are gone, and those in use are still there.
    es: Borrar los ConfigMaps sin uso, y conservar los que se usan.
    check: { objects: { kind: configmaps, names: [kube-root-ca.crt, <used>, <shared>, <needed>] }, stableFor: 1s }
hints:
  - en: A ConfigMap does not know who uses it. `kubectl describe` shows which ones a Deployment names.
    es: Un ConfigMap no sabe quién lo usa. `kubectl describe` muestra cuáles nombra un Deployment.
  - en: Look at every Deployment, also one without pods. Then use `kubectl delete configmap`. If you deleted too much, type `undo`.
    es: Mira todos los Deployments, también el que no tiene pods. Después usa `kubectl delete configmap`. Si borraste de más, escribe `deshacer`.
solutions:
  - |
    kubectl get configmaps
    kubectl describe deployments | grep ConfigMap
    kubectl delete configmap <old> <older>
alsoWrong: { "<old> <older>": "<old> <older> <needed>" }
note:
  en: Kubernetes lets you delete a ConfigMap that is in use. You notice only when the next pod cannot start, as one of `<other>` would.
  es: Kubernetes te deja borrar un ConfigMap en uso. Solo lo notas cuando el siguiente pod no arranca, como le pasaría a uno de `<other>`.
