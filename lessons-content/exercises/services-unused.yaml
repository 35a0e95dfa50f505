title: { en: Services that lead nowhere, es: Services que no llevan a nada }
skills: [services]
study: [first-service]
minutes: 2
find: [<fourth>, <fifth>]
setup: |
  for name in <one> <two> <three>; do k create deployment $name --image=nginx:1.27; done
  k expose deployment <one> --port=80 --name=<first>
  k expose deployment <two> --port=80 --name=<second>
  k expose deployment <three> --port=80 --name=<third>
  k expose deployment <one> --port=80 --name=<fourth> --selector=app=<gone>
  k expose deployment <two> --port=80 --name=<fifth> --selector=name=<two>
  k annotate service <first> <second> <third> <fourth> <fifth> owner=web-team
settle: 8s
picture: [service/<first>, deployment/<one>]
text:
  en: Over the years, your team has collected five Services, and some of them no longer lead to any pod. Remove those. The Service `kubernetes` belongs to the cluster, and stays.
  es: Con los años, tu equipo ha acumulado cinco Services, y algunos ya no llevan a ningún pod. Bórralos. El Service `kubernetes` es del clúster, y se queda.
goals:
  removed:
    en: The Services that lead to no pod are gone, and the others are untouched.
    es: Borrar los Services que no llevan a ningún pod, sin tocar el resto.
    check:
      objects: { kind: services, where: { metadata: { name: { $any: [<fourth>, <fifth>] } } }, count: 0 }
      # A Service that was deleted and created again lacks the annotation.
      and: [{ objects: { kind: services, where: { metadata: { annotations: { owner: web-team } } }, count: 3 } }]
      stableFor: 1s
hints:
  - en: A Service's name says nothing about its pods. Its endpoints do, and `kubectl describe services` shows them.
    es: El nombre de un Service no dice nada de sus pods. Sus endpoints sí, y `kubectl describe services` los muestra.
  - en: Use `kubectl delete` on each Service whose line `Endpoints` has no address. If you have deleted a wrong one, type `undo`.
    es: Usa `kubectl delete` con cada Service cuya línea `Endpoints` no tenga direcciones. Si borraste uno que no era, escribe `deshacer`.
solutions:
  - |
    kubectl describe services | grep -E '^(Name|Endpoints):'
    kubectl delete service <fourth> <fifth>
alsoWrong: { " <fifth>": "" }
note:
  en: One selector named pods that are gone, and the other had the right value under the wrong key. In `kubectl get services`, both looked like the rest.
  es: Un selector nombraba pods que ya no existen, y el otro tenía el valor correcto con la clave equivocada. En `kubectl get services`, los dos se veían como los demás.
