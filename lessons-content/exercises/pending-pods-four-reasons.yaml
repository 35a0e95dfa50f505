title: { en: Four pods and four reasons, es: Cuatro pods y cuatro motivos }
skills: [pending-pods]
study: [nobodys-pod, scheduler]
minutes: 2
find: [<short>, <ignored>]
draw: { resource other: [cpu, memory] }
settle: 3s
setup: |
  pod() { echo "{ apiVersion: v1, kind: Pod, metadata: { name: $1 }, spec: { $2 containers: [{ name: web, image: nginx, resources: { requests: { $3 } } }] } }" > /tmp/pod-$1.yaml; }
  large() { [ $1 = cpu ] && echo 'cpu: 6, memory: 1Gi' || echo 'cpu: 1, memory: 12Gi'; }
  pod <short> '' "$(large <resource>)"
  pod <big> '' "$(large <other>)"
  pod <picky> 'nodeSelector: { disk: ssd },' 'cpu: 1, memory: 1Gi'
  pod <ignored> 'schedulerName: batch-scheduler,' 'cpu: 1, memory: 1Gi'
  for file in /tmp/pod-*.yaml; do k create -f $file; rm $file; done
picture: [control-plane]
text:
  en: Four pods are Pending, each for another reason. Do not fix them. Label two of them for your colleagues, and no others.
  es: Hay cuatro pods en Pending, cada uno por un motivo distinto. No los arregles. Ponles una etiqueta a dos de ellos para tus colegas, y a ningún otro.
goals:
  short:
    en: The pod for which no node has enough `<resource>` has the label `cause=<resource>`.
    es: La etiqueta `cause=<resource>` en el pod para el que ningún nodo tiene bastante `<resource>`.
    check:
      succeeds: kubectl get pods -l cause=<resource> -o name | xargs | grep -qx pod/<short>
      and: [{ objects: { kind: pods, selector: "cause,cause notin (<resource>,scheduler)", count: 0 } }]
      stableFor: 1s
  ignored:
    en: The pod that no scheduler has looked at has the label `cause=scheduler`.
    es: La etiqueta `cause=scheduler` en el pod que ningún scheduler ha mirado.
    check: { succeeds: kubectl get pods -l cause=scheduler -o name | xargs | grep -qx pod/<ignored>, stableFor: 1s }
hints:
  - en: When the scheduler finds no node for a pod, it says why in an event. `kubectl get events` shows them all.
    es: Cuando el scheduler no encuentra nodo para un pod, dice por qué en un evento. `kubectl get events` los muestra todos.
  - en: Look for `Insufficient`, and for the pod without any event. Then use `kubectl label pod`.
    es: Busca `Insufficient`, y el pod que no tiene ningún evento. Después usa `kubectl label pod`.
solutions:
  - |
    kubectl get events
    kubectl label pod <short> cause=<resource>
    kubectl label pod <ignored> cause=scheduler
alsoWrong: { "pod <short>": "pod <short> <big>" }
note:
  en: "`FailedScheduling` names what each node lacks. A Pending pod without events has not been tried: its `schedulerName` is wrong, or the scheduler does not run."
  es: "`FailedScheduling` dice qué le falta a cada nodo. Un pod Pending sin eventos ni se ha intentado colocar: su `schedulerName` está mal, o el scheduler no corre."
