title: { en: Disks that nobody needs, es: Discos que nadie necesita }
skills: [volumes]
study: [first-volume]
minutes: 3
find: [<fourth>, <fifth>]
cluster: "{ workers: 1, addons: { localPath: true } }"
setup: |
  for name in <first> <second> <third> <fourth> <fifth>; do
    echo "{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: $name, annotations: { owner: web-team } }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }" | k create -f -
  done
  deploy() {
    k create deployment $1 --image=nginx:1.27 --dry-run=client -o json |
      jq --arg claim $2 '.spec.template.spec |= (.volumes = [{ name: "disk", persistentVolumeClaim: { claimName: $claim } }] | .containers[0].volumeMounts = [{ name: "disk", mountPath: "/data" }])' |
      k create -f -
  }
  deploy <one> <first>; deploy <two> <second>; deploy <three> <third>; deploy <four> <fourth>; deploy <five> <fifth>
  k wait --for=condition=Available deployments --all --timeout=60s
  k delete deployment <four> <five>
  k scale deployment <three> --replicas=0
settle: 5s
picture: [deployment/<one>, volumes]
text:
  en: Your team pays for five disks. Some belonged to Deployments that were deleted long ago, and their data may go. Remove those claims. Every Deployment that still exists needs its data.
  es: Tu equipo paga por cinco discos. Algunos eran de Deployments que se borraron hace tiempo, y sus datos ya no hacen falta. Borra esos claims. Cada Deployment que aún existe necesita sus datos.
goals:
  removed:
    en: The claims that no Deployment needs are gone, and the others are untouched.
    es: Borrar los claims que ningún Deployment necesita, sin tocar el resto.
    check:
      objects: { kind: persistentvolumeclaims, where: { metadata: { name: { $any: [<fourth>, <fifth>] } } }, count: 0 }
      # A claim that was deleted and created again lacks the annotation.
      and: [{ objects: { kind: persistentvolumeclaims, where: { metadata: { annotations: { owner: web-team }, deletionTimestamp: null } }, count: 3 } }]
      stableFor: 1s
hints:
  - en: "`kubectl get pvc` lists the claims. A Deployment needs its claim even while it has no pods."
    es: "`kubectl get pvc` lista los claims. Un Deployment necesita su claim aunque ahora no tenga pods."
  - en: Look for `ClaimName` in `kubectl describe deployments`, and delete the other claims. If you have deleted a wrong one, type `undo`.
    es: Busca `ClaimName` en `kubectl describe deployments`, y borra los demás claims. Si borraste uno que no era, escribe `deshacer`.
solutions:
  - |
    kubectl get pvc
    kubectl describe deployments | grep ClaimName
    kubectl delete pvc <fourth> <fifth>
alsoWrong: { "<fifth>": "<fifth> <third>" }
note:
  en: A claim outlives its Deployment, and deleting the claim deletes the data. No pod used `<third>`, but `<three>` was only scaled to zero.
  es: Un claim sobrevive a su Deployment, y borrar el claim borra los datos. Ningún pod usaba `<third>`, pero `<three>` solo estaba escalado a cero.
