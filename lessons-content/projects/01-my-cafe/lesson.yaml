id: my-cafe
track: projects
level: 1
mode: learn
minutes: 60
concepts: [manifest, Deployment, Service, ConfigMap, Secret, probes, PersistentVolumeClaim, Ingress, NetworkPolicy]
world:
  cluster: |
    workers: 3
    addons: { localPath: true, traefik: true, metallb: true, calico: true }
  manifests: [client.yaml]
  breaks:
    - { at: 0s, run: "echo '192.168.56.240 cafe.example' >> /etc/hosts" }
picture: [pod/client, service/cafe]
project:
  draw: { order: [lattes, churros, muffins, empanadas] }
steps:
  - { id: welcome }

  - id: serve
    stage:
      title: { en: A Deployment and its Service, es: Un Deployment y su Service }
      taughtBy: [first-manifest, first-deployment, first-service]
      cluster: &plain |
        workers: 3
        addons: { localPath: true }
      hints: [{ say: draft }, { say: ports }, { say: target }]
      success:
        en: 'A customer called http://cafe/ and got "<answer>".'
        es: 'Un cliente llamó a http://cafe/ y recibió "<answer>".'
      right: ["sed -i 's/app: cafe/tier: front/; s/kind: Deployment/kind: StatefulSet/; /strategy/d' cafe.yaml service.yaml"]
      wrong: ["sed -i '/targetPort/d' service.yaml"]
      trial:
        # Every trial begins with these parts. They find the café's pods through its Service, whatever their names and labels are.
        - &service
          doing: { en: The café starts, es: El café arranca }
          expect: { exists: service/cafe }
          within: 1s
          failure:
            en: <found> Your files need a Service named cafe, in the namespace default.
            es: <found> Tus archivos necesitan un Service llamado cafe, en el namespace default.
        - &selector
          run: |
            kubectl get service cafe -o json | jq -er '.spec.selector // empty | to_entries | map("\(.key)=\(.value)") | join(",")'
          keep: selector
          failure:
            en: The Service cafe has no selector, so it leads to no pod. Give it the labels of your pods.
            es: El Service cafe no tiene selector, así que no lleva a ningún pod. Dale las etiquetas de tus pods.
        - &selects
          run: |
            for second in 1 2 3 4 5; do
              sleep 1
              if [ -n "$(kubectl get pods -l '<selector>' -o name)" ]; then exit 0; fi
            done
            exit 1
          failure:
            en: The Service cafe leads to no pod.
            es: El Service cafe no lleva a ningún pod.
        - &ready
          expect: { podsReady: { selector: <selector>, count: 1 } }
          within: 60s
          failure:
            en: No pod of the café became Ready within a minute.
            es: Ningún pod del café llegó a estar listo en un minuto.
        - &answers
          expect: { reach: { from: pod/client, to: "http://cafe/", says: '"message"' } }
          within: 8s
          failure:
            en: The pods are Ready, but http://cafe/ does not show podinfo's page. The Service must lead its port 80 to the targetPort on which podinfo listens, 9898.
            es: Los pods están listos, pero http://cafe/ no muestra la página de podinfo. El Service debe llevar su port 80 al targetPort en el que escucha podinfo, 9898.
        - doing: { en: Its pods are deleted, es: Se borran sus pods }
          run: kubectl delete pods -l '<selector>' --grace-period=1
          expect: { reach: { from: pod/client, to: "http://cafe/", says: '"message"' } }
          failure:
            en: The café's pods were deleted, and no new pod took over. A Pod that you write yourself stays deleted; a Deployment replaces its pods.
            es: Se borraron los pods del café y ningún pod nuevo tomó el relevo. Un Pod que escribes tú no vuelve; un Deployment reemplaza sus pods.
        - &customer
          run: kubectl exec client -- curl -s -m 2 --retry 3 --retry-all-errors cafe | jq -r .message || true
          keep: answer

  - id: settings
    stage:
      title: { en: Settings and a password, es: Ajustes y una contraseña }
      taughtBy: [first-configmap, first-secret]
      cluster: *plain
      hints: [{ say: objects }, { say: items }, { say: variables }]
      success:
        en: 'A customer called http://cafe/ and got your greeting: "<answer>".'
        es: 'Un cliente llamó a http://cafe/ y recibió tu saludo: "<answer>".'
      wrong: ["sed -i '/secretRef/,+1d' cafe.yaml", "sed -i s/ZXNwcmVzc28=/espresso/ secret.yaml"]
      trial:
        - *service
        - *selector
        - *selects
        - *ready
        - *answers
        - run: kubectl get configmap cafe -o json 2> /dev/null | jq -e .data.PODINFO_UI_MESSAGE
          failure:
            en: Your files have no ConfigMap cafe with the key PODINFO_UI_MESSAGE.
            es: Tus archivos no tienen un ConfigMap cafe con la clave PODINFO_UI_MESSAGE.
        - run: kubectl get secret cafe -o json 2> /dev/null | jq -e .data.DB_PASSWORD
          failure:
            en: Your files have no Secret cafe with the key DB_PASSWORD.
            es: Tus archivos no tienen un Secret cafe con la clave DB_PASSWORD.
        - run: kubectl get secret cafe -o json | jq -e '.data.DB_PASSWORD | @base64d | explode | length > 0 and all(. > 32 and . < 127)'
          failure:
            en: The password that the pods get is not plain letters and digits. In a Secret, data takes base64, without a line end inside; write plain text below stringData.
            es: La contraseña que reciben los pods no son solo letras y dígitos ASCII. En un Secret, data espera base64, sin un salto de línea dentro; el texto normal va bajo stringData.
        - run: |
            password=$(kubectl get secret cafe -o jsonpath='{.data.DB_PASSWORD}' | base64 -d)
            kubectl get deployments,statefulsets,daemonsets,configmaps -o json | jq -r --arg password "$password" '
              .items[] | select([.data[]?, (.spec.template.spec.containers[]? | .env[]?.value, .args[]?)]
                | any(. != null and (. == $password or contains(":\($password)@"))))
              | "\(.kind) \(.metadata.name)"' > /tmp/copies
            if [ -s /tmp/copies ]; then cat /tmp/copies >&2; exit 1; fi
          failure:
            en: The password is also written in <found>, where everybody can read it. Keep it only in the Secret.
            es: La contraseña también está escrita en <found>, donde cualquiera puede leerla. Déjala solo en el Secret.
        - *customer
        - doing: { en: The greeting and the password change, es: Cambian el saludo y la contraseña }
          run: |
            kubectl get configmap cafe -o json | jq '.data.PODINFO_UI_MESSAGE = "Try our <greeting>"' | kubectl replace --force -f -
            kubectl get secret cafe -o json | jq '.data.DB_PASSWORD = ("<password>42" | @base64)' | kubectl replace --force -f -
            kubectl delete pods -l '<selector>' --grace-period=1
          expect: { reach: { from: pod/client, to: "http://cafe/", says: '"message"' } }
          failure:
            en: The greeting and the password changed, and the café's pods were deleted. No new pod took over.
            es: Cambiaron el saludo y la contraseña, y se borraron los pods del café. Ningún pod nuevo tomó el relevo.
        - run: |
            shown=$(kubectl exec client -- curl -s -m 2 cafe | jq -r .message)
            if [ "$shown" != 'Try our <greeting>' ]; then echo "$shown" >&2; exit 1; fi
          failure:
            en: The trial changed the greeting in the ConfigMap to "Try our <greeting>", but new pods show "<found>". The container must take its variable PODINFO_UI_MESSAGE from the ConfigMap cafe.
            es: La prueba cambió el saludo del ConfigMap a "Try our <greeting>", pero los pods nuevos muestran "<found>". El contenedor debe tomar su variable PODINFO_UI_MESSAGE del ConfigMap cafe.
        - run: kubectl exec client -- curl -sS -m 2 cafe/env | grep -q '"DB_PASSWORD=<password>42"'
          failure:
            en: The password in the Secret changed, but new pods do not have it. The container must take its variable DB_PASSWORD from the Secret cafe.
            es: La contraseña del Secret cambió, pero los pods nuevos no la tienen. El contenedor debe tomar su variable DB_PASSWORD del Secret cafe.

  - id: release
    stage:
      title: { en: Probes and resources, es: Sondas y recursos }
      taughtBy: [rolling-update, first-probes, requests-and-limits]
      cluster: *plain
      hints: [{ say: ready }, { say: fields }, { say: probe }]
      success:
        en: 'While the broken version was held back, a customer got "<answer>".'
        es: 'Mientras se frenaba la versión rota, un cliente recibió "<answer>".'
      wrong: ["sed -i /limits:/,+1d cafe.yaml"]
      trial:
        - *service
        - *selector
        - *selects
        - run: kubectl get pods -l '<selector>' -o jsonpath='{..limits.memory}' | { ! grep -q '[0-9]m'; }
          failure:
            en: The memory limit is less than one byte, because m means thousandths. For megabytes, write Mi.
            es: El límite de memoria es de menos de un byte, porque m significa milésimas. Para megabytes, escribe Mi.
        - *ready
        - *answers
        - &workload
          run: |
            kubectl get deployments,statefulsets,daemonsets -o json | jq -er '
              [.items[] | select(any(.spec.template.spec.containers[]; .image | contains("podinfo")))][0] // empty
              | "\(.kind | ascii_downcase)/\(.metadata.name)"'
          keep: cafe
          failure:
            en: No Deployment runs podinfo, so nothing can roll out a new version of the café.
            es: Ningún Deployment ejecuta podinfo, así que nada puede desplegar una versión nueva del café.
        # A release is the learner's own container, behind a shell that delays it.
        - doing: { en: A version that starts slowly is released, es: Se publica una versión que tarda en arrancar }
          client: { from: pod/client, to: "http://cafe/", every: 500ms }
        - run: |
            kubectl get <cafe> -o json | jq 'del(.metadata.resourceVersion)
              | (.spec.template.spec.containers[] | select(.image | contains("podinfo")))
              |= (.command = ["sh", "-c", "sleep 5; exec \"$@\"", "sh"] + (.command // if .args then [] else ["./podinfo"] end))' | kubectl replace -f -
            kubectl rollout status <cafe> --timeout=150s
          within: 160s
          wait: 4s
          failure:
            en: The version that needs 5 seconds to start never finished its rollout. Does a liveness probe kill it too early, or does the new pod find no node?
            es: La versión que tarda 5 segundos en arrancar nunca terminó su despliegue. ¿La mata una sonda de liveness antes de tiempo, o el pod nuevo no encuentra nodo?
        - lost: 0
          failure:
            en: The old pods went away before the new version could answer. A readinessProbe makes a rolling update wait for it. A livenessProbe does not, nor does the strategy Recreate.
            es: Los pods anteriores se fueron antes de que la versión nueva pudiera responder. Una readinessProbe hace que la actualización gradual la espere. Una livenessProbe no, ni la estrategia Recreate.
        - doing: { en: A version that never starts is released, es: Se publica una versión que nunca arranca }
          run: kubectl get <cafe> -o json | jq 'del(.metadata.resourceVersion)' | sed 's/sleep 5; exec/sleep 3600; exec/' | kubectl replace -f -
          wait: 30s
        - lost: 0
          failure:
            en: A version that never starts was not held back. The probe must really ask the program, and an old pod must stay until a new one is Ready.
            es: No se frenó una versión que nunca arranca. La sonda debe preguntar de verdad al programa, y un pod anterior debe quedarse hasta que uno nuevo esté listo.
        - *customer
        - doing: { en: A version that leaks memory is released, es: Se publica una versión con una fuga de memoria }
          run: |
            kubectl get <cafe> -o json | jq 'del(.metadata.resourceVersion)' | sed 's/sleep 3600; exec/PODINFO_STRESS_MEMORY=270 exec/' | kubectl replace -f -
            kubectl delete pods -l '<selector>' --grace-period=1
            for attempt in 1 2 3 4; do
              sleep 4
              if kubectl get pods -l '<selector>' -o jsonpath='{..reason}' | grep -q OOMKilled; then exit 0; fi
            done
            exit 1
          failure:
            en: A version that leaks memory grew beyond 256Mi, and nothing stopped it. A request only reserves memory; the container needs a limit of 256Mi or less.
            es: Una versión con una fuga de memoria creció más allá de 256Mi y nada la detuvo. Un request solo reserva memoria; el contenedor necesita un límite de 256Mi o menos.

  - id: orders
    picture: [pod/client, service/cafe, service/db]
    stage:
      title: { en: A database on a volume, es: Una base de datos en un volumen }
      taughtBy: [service-names, first-volume]
      cluster: *plain
      hints: [{ say: files }, { say: claim }, { say: mount }]
      success:
        en: 'A customer asked the new pods for their order, and got "<answer>".'
        es: 'Un cliente consultó su pedido en los pods nuevos y recibió "<answer>".'
      right: ["sed -i 's/^  ports:/  clusterIP: None\\n&/' db.yaml"]
      wrong: ["sed -i 's|mountPath: /data|mountPath: /orders|' db.yaml"]
      trial:
        - *service
        - *selector
        - *selects
        - *ready
        - &database
          run: |
            kubectl get service db -o json 2> /dev/null | jq -er '.spec.selector // empty | to_entries | map("\(.key)=\(.value)") | join(",")'
          keep: db
          failure:
            en: Your files have no Service db with a selector for the database's pod.
            es: Tus archivos no tienen un Service db con un selector para el pod de la base de datos.
        - &databaseReady
          expect: { podsReady: { selector: <db>, count: 1 } }
          failure:
            en: No pod that the Service db selects (<db>) became Ready within a minute.
            es: Ningún pod de los que selecciona el Service db (<db>) llegó a estar listo en un minuto.
        - run: |
            kubectl get pods -l '<db>' -o json | jq -r '.items | select(length > 1 or any(.[].spec.containers[]; .image | contains("podinfo"))) | map(.metadata.name) | join(", ")' > /tmp/pods
            if [ -s /tmp/pods ]; then cat /tmp/pods >&2; exit 1; fi
          failure:
            en: "The Service db leads to <found>. Orders need one database: give it one replica, and labels that no other pod has."
            es: "El Service db lleva a <found>. Los pedidos necesitan una sola base de datos: dale una réplica y etiquetas que no tenga otro pod."
        - *answers
        - doing: { en: A customer orders, es: Un cliente hace un pedido }
          run: kubectl exec client -- sh -c 'sleep 2; echo PING | nc -w 2 db 6379' | grep -E 'PONG|NOAUTH'
          keep: pong
          failure:
            en: The database's pod is Ready, but Redis does not answer at db:6379. Check port and targetPort of the Service db.
            es: El pod de la base de datos está listo, pero Redis no responde en db:6379. Revisa port y targetPort del Service db.
        - run: echo '<pong>' | grep -q NOAUTH
          failure:
            en: The database answers anybody, without a password. Its container needs the args --requirepass and $(DB_PASSWORD).
            es: La base de datos responde a cualquiera, sin contraseña. Su contenedor necesita los args --requirepass y $(DB_PASSWORD).
        - run: kubectl exec client -- curl -sS -m 2 cafe/cache/<table> | { ! grep -q offline; }
          failure:
            en: The café answers "cache server is offline". It knows no database, because its container has no variable PODINFO_CACHE_SERVER. See cafe.yaml.
            es: El café responde "cache server is offline". No conoce ninguna base de datos, porque su contenedor no tiene la variable PODINFO_CACHE_SERVER. Mira cafe.yaml.
        - &order
          run: |
            if [ "$(kubectl exec client -- curl -sS -m 3 -o /dev/null -w '%{http_code}' -d '2 <order>' cafe/cache/<table>)" = 202 ]; then exit 0; fi
            kubectl logs -l '<selector>' | grep 'cache set failed' | jq -r .error >&2
            exit 1
          failure:
            en: The café could not store an order. PODINFO_CACHE_SERVER must be tcp://:$(DB_PASSWORD)@db:6379, with a colon before the password; db is the Service. Both containers must get DB_PASSWORD before they use it. That works in env and args, not in a ConfigMap. See cafe.yaml.
            es: El café no pudo guardar un pedido. PODINFO_CACHE_SERVER debe ser tcp://:$(DB_PASSWORD)@db:6379, con dos puntos antes de la contraseña; db es el Service. Ambos contenedores deben recibir DB_PASSWORD antes de usarla. Eso funciona en env y args, no en un ConfigMap. Mira cafe.yaml.
        - doing: { en: The database's pod is deleted, es: Se borra el pod de la base de datos }
          run: kubectl delete pods -l '<db>' --grace-period=20
          expect: { podsReady: { selector: <db>, count: 1 } }
          failure:
            en: The database's pod was deleted, and no new one became Ready. It needs a Deployment or a StatefulSet.
            es: Se borró el pod de la base de datos y ninguno nuevo llegó a estar listo. Necesita un Deployment o un StatefulSet.
        # The DNS keeps the old address of a StatefulSet's pod for 30 s.
        - expect: { reach: { from: pod/client, to: "http://cafe/cache/<table>", says: 2 <order> } }
          within: 45s
          failure:
            en: The order "2 <order>" was lost with the database's pod. Redis writes to /data, and only a claim that is mounted there outlives the pod.
            es: El pedido "2 <order>" se perdió con el pod de la base de datos. Redis escribe en /data, y solo un claim montado ahí sobrevive al pod.
        - run: kubectl get pods -l '<db>' -o jsonpath='{..claimName}' | grep -q .
          failure:
            en: The order survived only because the new pod came to the same node. Keep /data on a PersistentVolumeClaim, not in a folder of the node.
            es: El pedido sobrevivió solo porque el pod nuevo llegó al mismo nodo. Guarda /data en un PersistentVolumeClaim, no en una carpeta del nodo.
        - doing: { en: The password changes, es: Cambia la contraseña }
          run: |
            kubectl get secret cafe -o json | jq '.data.DB_PASSWORD = ("<password>42" | @base64)' | kubectl replace --force -f -
            kubectl delete pods --field-selector 'metadata.name!=client' --grace-period=20
        - *databaseReady
        - run: kubectl exec client -- sh -c 'sleep 2; echo AUTH <password>42 | nc -w 2 db 6379' | grep -q OK
          failure:
            en: The password in the Secret changed, but the database's new pod does not accept it. Its container must get the variable DB_PASSWORD from the Secret cafe, or $(DB_PASSWORD) stays plain text.
            es: La contraseña del Secret cambió, pero el pod nuevo de la base de datos no la acepta. Su contenedor debe recibir la variable DB_PASSWORD del Secret cafe; si no, $(DB_PASSWORD) queda como texto.
        - *ready
        - expect: { reach: { from: pod/client, to: "http://cafe/cache/<table>", says: 2 <order> } }
          within: 45s
          failure:
            en: The password in the Secret changed, and the café's new pods can no longer read orders. Write $(DB_PASSWORD) in PODINFO_CACHE_SERVER, not the password itself. See cafe.yaml.
            es: La contraseña del Secret cambió y los pods nuevos del café ya no pueden leer pedidos. Escribe $(DB_PASSWORD) en PODINFO_CACHE_SERVER, no la contraseña misma. Mira cafe.yaml.
        - run: kubectl exec client -- curl -s -m 2 --retry 3 --retry-all-errors cafe/cache/<table> || true
          keep: answer

  - id: doors
    picture: [laptop, "http://cafe.example/", service/db]
    stage:
      title: { en: An Ingress and a policy, es: Un Ingress y una política }
      taughtBy: [first-ingress, first-policy]
      hints: [{ say: paths }, { say: rules }, { say: policy }]
      success:
        en: 'A customer outside called http://cafe.example/ and got "<answer>".'
        es: 'Un cliente llamó desde fuera a http://cafe.example/ y recibió "<answer>".'
      wrong: ["sed -i s/Exact/Prefix/ ingress.yaml"]
      trial:
        - *service
        - *selector
        - *selects
        - *ready
        - *database
        - *databaseReady
        - run: kubectl get ingresses -o name | grep -q .
          failure:
            en: Your files have no Ingress, so nobody outside the cluster finds the café.
            es: Tus archivos no tienen un Ingress, así que nadie encuentra el café desde fuera del clúster.
        - doing: { en: A visitor orders from outside, es: Un visitante pide desde fuera }
          # A policy drops packets, so curl times out (28). A wrong Ingress answers at once.
          run: |
            for attempt in 1 2 3 4; do
              if curl -s -m 3 -o /dev/null cafe.example || [ $? != 28 ]; then exit 0; fi
            done
            test -z "$(kubectl get networkpolicies -o name)"
          failure:
            en: The Ingress controller gets no answer from the café, because a NetworkPolicy protects the café's pods. Its first podSelector must select the database (<db>), and the one below from, the café (<selector>). See policy.yaml.
            es: El controlador de Ingress no recibe respuesta del café, porque una NetworkPolicy protege los pods del café. Su primer podSelector debe seleccionar la base de datos (<db>), y el que está bajo from, el café (<selector>). Mira policy.yaml.
        - expect: { reach: { from: laptop, to: "http://cafe.example/", says: '"message"' } }
          within: 10s
          failure:
            en: A visitor does not get http://cafe.example/. The Ingress needs this host, the path /, and the Service cafe with its port 80; it needs no ingressClassName. See ingress.yaml.
            es: Un visitante no recibe http://cafe.example/. El Ingress necesita ese host, la ruta / y el Service cafe con su puerto 80; no necesita ingressClassName. Mira ingress.yaml.
        - run: curl -s -m 3 -o /dev/null -w '%{http_code}' -d '2 <order>' cafe.example/cache/<table> || true
          keep: status
        - run: test <status> != 404 -a <status> != 503
          failure:
            en: An order to cafe.example/cache/<table> got <status> from the Ingress controller. The Ingress needs the path /cache with the pathType Prefix, to the Service cafe.
            es: Un pedido a cafe.example/cache/<table> recibió <status> del controlador de Ingress. El Ingress necesita la ruta /cache con el pathType Prefix, hacia el Service cafe.
        - run: test <status> = 202
          failure:
            en: The café got an order and could not reach its database. Your NetworkPolicy must let the café's pods (<selector>) connect to port 6379; rules for egress must also allow DNS. See policy.yaml.
            es: El café recibió un pedido y no pudo llegar a su base de datos. Tu NetworkPolicy debe dejar que los pods del café (<selector>) se conecten al puerto 6379; las reglas de egress también deben permitir el DNS. Mira policy.yaml.
        - run: curl -s -m 3 cafe.example/env | { ! grep -q PODINFO; }
          failure:
            en: Anybody can read your password at http://cafe.example/env. With the pathType Prefix, the path / matches every page; Exact matches only that one.
            es: Cualquiera puede leer tu contraseña en http://cafe.example/env. Con el pathType Prefix, la ruta / coincide con todas las páginas; con Exact, solo con esa.
        - doing: { en: Strangers try the database, es: Unos extraños prueban la base de datos }
          run: "! kubectl exec client -- nc -z -w 2 db 6379"
          failure:
            en: The pod client is not part of the café, and it can connect to db:6379. A NetworkPolicy must select the database's pod (<db>), and let in only the café's pods (<selector>). See policy.yaml.
            es: El pod client no es parte del café y puede conectarse a db:6379. Una NetworkPolicy debe seleccionar el pod de la base de datos (<db>) y dejar entrar solo a los pods del café (<selector>). Mira policy.yaml.
        - run: |
            kubectl run stranger -n kube-public --image=curlimages/curl:8.11.1 --command -- sleep infinity
            kubectl wait pod/stranger -n kube-public --for=condition=Ready
        - run: "! kubectl exec stranger -n kube-public -- nc -z -w 2 db.default 6379"
          failure:
            en: A pod in another namespace can connect to the database. Each item below from is one more way in; keep only the one for the café's pods. See policy.yaml.
            es: Un pod de otro namespace puede conectarse a la base de datos. Cada elemento bajo from es una entrada más; deja solo el de los pods del café. Mira policy.yaml.
        - run: curl -s -m 3 cafe.example | jq -r .message || true
          keep: answer

  - id: night
    picture: [pod/client, service/cafe, nodes]
    stage:
      title: { en: A bad night, es: Una mala noche }
      taughtBy: [grand-opening]
      cluster: *plain
      hints: [{ say: spare }, { say: budget }, { say: pdb }]
      success:
        en: 'While <node> had no power, a customer got "<answer>".'
        es: 'Con <node> apagado, un cliente recibió "<answer>".'
      wrong: ["rm budget.yaml"]
      trial:
        - run: kubectl cordon node-2 node-3
        - start: true
        - *service
        - *selector
        - *selects
        - *ready
        - *database
        - *databaseReady
        - *answers
        - *order
        # Customers call the Service's address, because the cluster's DNS may be on a node that the night takes away.
        - run: kubectl get service cafe -o jsonpath='{.spec.clusterIP}'
          keep: address
        - doing: { en: node-1 is drained, es: Se drena node-1 }
          client: { from: pod/client, to: "http://<address>/", every: 500ms }
        - run: |
            kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=10s > /dev/null 2>&1 &
            sleep 10
            kubectl uncordon node-2 node-3
            kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=90s > /dev/null 2>&1 && exit 0
            kubectl get pods --field-selector 'spec.nodeName=node-1' -o jsonpath='{.items[*].metadata.name}' >&2
            kubectl uncordon node-1
            sleep 10
            exit 1
          within: 130s
          failure:
            en: "The drain of node-1 never finished. A PodDisruptionBudget must let one pod go, so it needs more replicas than it keeps. Still there: <found>"
            es: "El drenaje de node-1 nunca terminó. Un PodDisruptionBudget debe dejar salir un pod, así que necesita más réplicas de las que retiene. Siguen ahí: <found>"
        - *workload
        - run: |
            kubectl uncordon node-1
            kubectl rollout status <cafe> --timeout=30s || true
        - *databaseReady
        - lost: 3
          failure:
            en: The drain evicted every pod of the café before a new one was Ready. One must stay, which takes a second replica and a PodDisruptionBudget that selects <selector>.
            es: El drenaje desalojó todos los pods del café antes de que uno nuevo estuviera listo. Uno debe quedarse, y eso requiere una segunda réplica y un PodDisruptionBudget que seleccione <selector>.
        - expect: { reach: { from: pod/client, to: "http://<address>/cache/<table>", says: 2 <order> } }
          failure:
            en: node-1 is back, but the order "2 <order>" from before the drain is not. Is /data of the database on a claim?
            es: node-1 ha vuelto, pero no el pedido "2 <order>" de antes del drenaje. ¿Está /data de la base de datos en un claim?
        - run: kubectl get pods -l '<selector>' -o json | jq -r '[.items[].spec.nodeName // empty] | group_by(.) | max_by(length)[0]'
          keep: node
        - doing: { en: A node loses power, es: Un nodo se apaga }
          fault: { kind: power, host: <node> }
        - run: |
            kubectl exec client -- sh -c '
              gone=0
              for customer in $(seq 10); do
                curl -fs -m 1 --retry 9 --retry-delay 1 --retry-all-errors <address> || gone=$((gone + 1))
                if [ $gone -gt 2 ]; then exit 1; fi
              done' 2> /dev/null > /tmp/answers
            jq -r .message /tmp/answers | tail -1
          keep: answer
          within: 240s
          failure:
            en: <node> lost power, and three customers gave up. The café needs a Ready pod on another node; do your manifests keep its pods together?
            es: <node> se apagó y tres clientes se rindieron. El café necesita un pod listo en otro nodo; ¿tus manifiestos mantienen juntos sus pods?

  - { id: yours }
