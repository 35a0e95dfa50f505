title: { en: "Which ones have crashed?", es: "¿Cuáles se han caído?" }
skills: [pods]
study: [first-pod]
minutes: 1
find: [<second>, <fifth>]
setup: |
  for name in <first> <second> <third> <fourth> <fifth> <sixth>; do k run $name --image=nginx:1.27 --annotations=owner=web-team; done
  k wait --for=condition=Ready pods --all
  for name in <second> <fifth>; do k exec $name -- nginx -s stop; done
settle: 15s
picture: [node/node-1]
text:
  en: Six pods run, and all of them work now. But in some, the program has crashed earlier, and your team no longer trusts those. Remove them.
  es: Hay seis pods en marcha, y ahora todos funcionan. Pero en algunos el programa se cayó antes, y tu equipo ya no confía en ellos. Bórralos.
goals:
  removed:
    en: The pods that have crashed are gone, and the others are untouched.
    es: Borrar los pods que se cayeron, sin tocar los demás.
    check:
      objects: { kind: pods, where: { metadata: { name: { $any: [<second>, <fifth>] } } }, count: 0 }
      # A pod that was deleted and started again lacks the annotation.
      and: [{ objects: { kind: pods, where: { metadata: { annotations: { owner: web-team }, deletionTimestamp: null } }, count: 4 } }]
      stableFor: 1s
hints:
  - en: After a crash, the node starts the container again, and counts that. List the pods with `kubectl get`.
    es: Tras una caída, el nodo vuelve a arrancar el contenedor, y lleva la cuenta. Lista los pods con `kubectl get`.
  - en: Read the column `RESTARTS`, then use `kubectl delete`. If you have deleted a wrong pod, type `undo`.
    es: Lee la columna `RESTARTS` y después usa `kubectl delete`. Si borraste un pod que no era, escribe `deshacer`.
solutions:
  - |
    kubectl get pods
    kubectl delete pod <second> <fifth>
decoys:
  - kubectl delete pods --all
note:
  en: "`Running` says only how a pod is now. `RESTARTS` says how often its container has ended and was started again."
  es: "`Running` solo dice cómo está un pod ahora. `RESTARTS` dice cuántas veces terminó su contenedor y volvió a arrancar."
