title: { en: No more than allowed, es: No más de lo permitido }
skills: [look-around]
study: [first-look]
minutes: 1
find: [<first>, <third>]
draw: { limit: 2..3, many more: 4..5 }
setup: |
  k create deployment <first> --image=nginx:1.27 --replicas=<many>
  k create deployment <second> --image=nginx:1.27
  k create deployment <third> --image=nginx:1.27 --replicas=<more>
settle: 5s
picture: [deployment/<first>, deployment/<third>]
text:
  en: To save money, no Deployment here may have more than <limit> pods. Bring those that have more down to that limit.
  es: Para ahorrar, ningún Deployment de aquí puede tener más de <limit> pods. Baja hasta ese límite los que tengan más.
goals:
  limited:
    en: Deployments that had more have <limit> Ready pods, and no other changes.
    es: <limit> pods listos en los Deployments que tenían más, y el resto igual.
    check:
      like: { target: deployment/<first>, ready: true, has: { spec: { replicas: <limit> } } }
      and:
        - like: { target: deployment/<third>, ready: true, has: { spec: { replicas: <limit> } } }
        - like: { target: deployment/<second>, has: { spec: { replicas: 1 } } }
      stableFor: 1s
hints:
  - en: Without a name, `kubectl get` lists all Deployments. Which ones are above the limit?
    es: Sin un nombre, `kubectl get` lista todos los Deployments. ¿Cuáles superan el límite?
  - en: Use `kubectl scale` for each of them. `--replicas` is the new total, not the number to remove.
    es: Usa `kubectl scale` con cada uno. `--replicas` es el nuevo total, no cuántos hay que quitar.
solutions:
  - |
    kubectl get deployments
    kubectl scale deployment <first> --replicas=<limit>
    kubectl scale deployment <third> --replicas=<limit>
decoys:
  - kubectl scale deployment --all --replicas=<limit>
note:
  en: "`--replicas` sets an exact number, not a maximum. On `<second>`, which had one pod, it would have added pods."
  es: "`--replicas` fija un número exacto, no un máximo. En `<second>`, que tenía un pod, habría añadido pods."
