title: { en: The node changes under a pod, es: El nodo cambia bajo un pod }
skills: [placement]
study: [zero-of-four]
draw: { change: ["label node node-1 disk-", "label node node-1 rack=<rack>", "label node node-1 ssd=false", "taint node node-1 team=<team>:NoSchedule"] }
settle: 5s
setup: |
  kubectl label node node-1 disk=ssd
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k patch deployment <app> -p 'spec: {replicas: 2, template: {spec: {nodeSelector: {disk: ssd}}}}'
picture: [deployment/<app>, nodes]
text:
  en: The 2 pods of `<app>` select `disk=ssd`, and run on `node-1`, the only node with that label. You run `kubectl <change>`, and scale `<app>` to 3. How many of its pods run then?
  es: Los 2 pods de `<app>` seleccionan `disk=ssd` y corren en `node-1`, el único nodo con esa etiqueta. Ejecutas `kubectl <change>` y escalas `<app>` a 3. ¿Cuántos de sus pods corren entonces?
options:
  zero: { en: "0", es: "0", shows: "running: 0" }
  one: { en: "1", es: "1", shows: "running: 1" }
  two: { en: "2", es: "2", shows: "running: 2" }
  three: { en: "3", es: "3", shows: "running: 3" }
run:
  - kubectl <change>
  - kubectl scale deployment <app> --replicas=3
  - "sleep 8; echo running: $(kubectl get pods | grep -c Running)"
hints:
  - { en: The scheduler looks at a pod only until it has a node. A `-` after a key removes that label., es: El scheduler solo mira un pod hasta que tiene nodo. Un `-` tras una clave quita esa etiqueta. }
note:
  en: A `nodeSelector` and a `NoSchedule` taint count only when a pod is scheduled, so running pods stay. Labels that the selector does not name make no difference.
  es: Un `nodeSelector` y un taint `NoSchedule` solo cuentan al asignar el nodo, así que los pods en marcha se quedan. Las etiquetas que el selector no nombra dan igual.
