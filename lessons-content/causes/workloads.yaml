area: workloads
causes:
  scaled-to-zero:
    study: [first-look]
    skills: [deployments]
    subject: Deployment/<namespace>/<app>
    marks: { en: scaled to 0 replicas, es: escalado a 0 réplicas }
    log: { en: "savings: the night schedule of the test cluster tried out", es: "ahorro: probado el horario nocturno del clúster de pruebas" }
    breaks: k scale deployment <app> --replicas=0
    look: k get deployment <app>
    shows: 0/0
    en: The Deployment `<app>` was scaled to zero. Kubernetes reported no error, because zero pods was what it had been asked for.
    es: El Deployment `<app>` se escaló a cero. Kubernetes no avisó de ningún error, porque cero pods era lo que se le había pedido.
    solutions: [[k scale deployment <app> --replicas=<appReplicas>]]
  store-scaled-to-zero:
    study: [first-look]
    skills: [deployments]
    subject: StatefulSet/<namespace>/<store>
    marks: { en: scaled to 0 replicas, es: escalado a 0 réplicas }
    log: { en: "a cold backup made", es: "hecha una copia de seguridad en frío" }
    breaks: k scale statefulset <store> --replicas=0
    look: k get statefulset <store>
    shows: 0/0
    en: The StatefulSet `<store>` was scaled to zero for a backup, and nobody scaled it up again. Its claim kept the data.
    es: El StatefulSet `<store>` se escaló a cero para una copia de seguridad, y nadie volvió a subirlo. Su claim conservó los datos.
    solutions: [[k scale statefulset <store> --replicas=1]]
  image-tag:
    study: [first-rollout]
    skills: [rollouts]
    subject: Deployment/<namespace>/<app>
    marks: { en: "image has the tag <tag>, not 1.5", es: "la imagen tiene el tag <tag>, no 1.5" }
    draw: { tag: ['1.50', v1.5, '15'] }
    log: { en: "<app>: version 1.5", es: "<app>: versión 1.5" }
    breaks: k set image deployment <app> <app>=<appImage>:<tag>
    look: k get deployment <app> -o wide
    shows: <appImage>:<tag>
    en: The image of `<app>` had the tag `<tag>` instead of `1.5`. The registry has no such tag, so the kubelet could not pull it.
    es: La imagen de `<app>` tenía el tag `<tag>` en vez de `1.5`. El registro no lo tiene, así que el kubelet no podía descargarla.
    solutions: [[k set image deployment <app> <app>=<appImage>:1.5]]
  pull-never:
    study: [first-rollout]
    skills: [rollouts]
    subject: Deployment/<namespace>/<app>
    marks: { en: imagePullPolicy Never; no node has the image, es: imagePullPolicy Never; ningún nodo tiene la imagen }
    log: { en: "a new version, tested on a laptop", es: "una versión nueva, probada en una laptop" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, image: \"<appImage>:1.5\", imagePullPolicy: Never}]}}}'"
    look: k get deployment <app> -o yaml
    shows: "imagePullPolicy: Never"
    en: "The container of `<app>` had `imagePullPolicy: Never`, and no node had the new image yet."
    es: "El contenedor de `<app>` tenía `imagePullPolicy: Never`, y ningún nodo tenía aún la imagen nueva."
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, imagePullPolicy: IfNotPresent}]}}}'"]]
  probe-port:
    study: [impatient-probe]
    skills: [probes]
    subject: Deployment/<namespace>/<app>
    marks: { en: readiness probe asks <port>; <app> has <appPort>, es: la sonda usa <port>; <app> tiene <appPort> }
    draw: { port: [8081, 9102] }
    log: { en: "health checks aligned with the other teams", es: "comprobaciones de salud igualadas con las de otros equipos" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, readinessProbe: {httpGet: {port: <port>}}}]}}}'"
    look: k describe deployment <app>
    shows: :<port>/healthz
    en: The readiness probe of `<app>` asked port <port>, and the program listens on <appPort>. The new pods ran, but never became Ready.
    es: La sonda de readiness de `<app>` consultaba el puerto <port>, y el programa escucha en el <appPort>. Los pods nuevos funcionaban, pero nunca estaban listos.
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, readinessProbe: {httpGet: {port: <appPort>}}}]}}}'"]]
  impatient-probe:
    study: [impatient-probe]
    skills: [probes]
    subject: Deployment/<namespace>/<app>
    marks: { en: liveness probe gives up before <app> starts, es: la sonda mata a <app> antes de arrancar }
    log: { en: "hung processes should be detected faster", es: "los procesos colgados deben detectarse antes" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, livenessProbe: {tcpSocket: {port: <appPort>}, periodSeconds: 1, failureThreshold: 1}}]}}}'"
    look: k describe deployment <app>
    shows: "failureThreshold=1"
    en: The liveness probe of `<app>` gave up after one failure, a second or two after the start. The program needs four seconds, so the kubelet killed it every time.
    es: La sonda de liveness de `<app>` se rendía al primer fallo, uno o dos segundos después del arranque. El programa necesita cuatro, así que el kubelet lo mataba siempre.
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, livenessProbe: {failureThreshold: 20}}]}}}'"]]
  memory-limit:
    study: [exit-137]
    skills: [resources]
    subject: Deployment/<namespace>/<app>
    marks: { en: memory limit is <limit>; it needs 60Mi, es: el límite de memoria es <limit>; necesita 60Mi }
    draw: { limit: [32Mi, 40Mi, 48Mi] }
    log: { en: "savings: the advice of a cost tool tried out", es: "ahorro: probados los consejos de una herramienta de costes" }
    breaks: k set resources deployment <app> --requests=memory=<limit> --limits=memory=<limit>
    look: k describe deployment <app>
    shows: <limit>
    en: The memory limit of `<app>` was <limit>, and the program needs about 60Mi. The kernel killed it at every start.
    es: El límite de memoria de `<app>` era de <limit>, y el programa necesita unos 60Mi. El kernel lo mataba en cada arranque.
    solutions: [[k set resources deployment <app> --requests=memory=128Mi --limits=memory=128Mi]]
  args-as-command:
    study: [exit-128]
    skills: [crashing-pods]
    subject: Deployment/<namespace>/<app>
    marks: { en: "command replaces the program, and exits", es: command sustituye al programa y termina }
    log: { en: "support: logs should be written as JSON", es: "soporte: los logs deben escribirse en JSON" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, command: [sh, -c, echo log format is json]}]}}}'"
    look: k describe deployment <app>
    shows: echo log format
    en: "`command` replaced the program of `<app>` with a shell that printed one line and exited with 0. The kubelet restarted it again and again."
    es: "`command` sustituía el programa de `<app>` por una shell que escribía una línea y terminaba con 0. El kubelet la reiniciaba una y otra vez."
    solutions: [["k patch deployment <app> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/command}]'"]]
  init-waits:
    study: [init-0-of-1]
    skills: [sidecars]
    subject: Deployment/<namespace>/<app>
    marks: { en: "init container waits for <name>, not <store>", es: "el init container espera a <name>, no <store>" }
    draw: { name: [database, storage, backend-db] }
    log: { en: "an end to the errors at start-up", es: "se acabaron los errores al arrancar" }
    harmless: |
      k patch deployment <app> -p 'spec: {minReadySeconds: 1}'
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {initContainers: [{name: wait, image: \"busybox:1.36\", command: [sh, -c, \"until nc -z <name> <storePort>; do sleep 5; done\"]}]}}}'"
    look: k describe deployment <app>
    shows: nc -z <name>
    en: An init container of `<app>` waited for the host `<name>`. The database's Service is called `<store>`, so it waited for ever.
    es: Un init container de `<app>` esperaba al host `<name>`. El Service de la base de datos se llama `<store>`, así que esperaba para siempre.
    solutions: [["k get deployment <app> -o yaml | sed 's/nc -z <name>/nc -z <store>/' | kubectl replace -f -"]]
  run-as-non-root:
    study: [who-runs-this]
    skills: [pod-security]
    subject: Deployment/<namespace>/<app>
    marks: { en: "runAsNonRoot, but the image runs as root", es: "runAsNonRoot, pero la imagen usa root" }
    log: { en: "security review: first finding closed", es: "revisión de seguridad: cerrado el primer hallazgo" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {securityContext: {runAsNonRoot: true}}}}'"
    look: k get deployment <app> -o jsonpath='{.spec.template.spec.securityContext}'
    shows: '{"runAsNonRoot":true}'
    en: "`<app>` had `runAsNonRoot: true`, and its image runs as root. That field checks the user, but does not choose one."
    es: "`<app>` tenía `runAsNonRoot: true`, y su imagen se ejecuta como root. Ese campo comprueba el usuario, pero no lo elige."
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {securityContext: {runAsUser: 1000}}}}'"]]
  read-only-root:
    study: [last-words]
    skills: [pod-security]
    subject: Deployment/<namespace>/<app>
    marks: { en: "must write in /tmp, which is read-only", es: "escribe en /tmp, que es de solo lectura" }
    log: { en: "security review: containers hardened", es: "revisión de seguridad: contenedores reforzados" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {containers: [{name: <app>, securityContext: {readOnlyRootFilesystem: true}}]}}}'"
    look: "k get deployment <app> -o jsonpath='read-only: {..readOnlyRootFilesystem}, mounts: [{..mountPath}]'"
    shows: "read-only: true, mounts: []"
    en: The root file system of `<app>` was read-only, and the program writes a file in `/tmp` when it starts. It needs a volume there.
    es: El sistema de archivos raíz de `<app>` era de solo lectura, y el programa escribe un archivo en `/tmp` al arrancar. Necesita un volumen ahí.
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {volumes: [{name: tmp, emptyDir: {}}], containers: [{name: <app>, volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}}'"]]
  cpu-request:
    study: [fits-nowhere]
    skills: [pending-pods]
    subject: Deployment/<namespace>/<app>
    marks: { en: "requests <cpu> CPUs, not <cpu>m", es: "pide <cpu> CPU, no <cpu>m" }
    draw: { cpu: [200, 250, 500] }
    log: { en: "a little more capacity for the weekend", es: "algo más de capacidad para el fin de semana" }
    breaks: k set resources deployment <app> --requests=cpu=<cpu>
    look: k get deployment <app> -o yaml
    shows: 'cpu: "<cpu>"'
    en: Each pod of `<app>` requested <cpu> CPUs instead of `<cpu>m`. No node has that many, so the pods stayed Pending.
    es: Cada pod de `<app>` pedía <cpu> CPU en vez de `<cpu>m`. Ningún nodo tiene tantas, así que los pods se quedaban en Pending.
    solutions: [[k set resources deployment <app> --requests=cpu=<cpu>m]]
  scheduler-name:
    study: [nobodys-pod]
    skills: [pending-pods]
    subject: Deployment/<namespace>/<app>
    marks: { en: scheduler <name> is not installed, es: el scheduler <name> no está instalado }
    draw: { name: [volcano, green-scheduler] }
    log: { en: "<app>: takes part in a trial of the platform team", es: "<app>: participa en una prueba del equipo de plataforma" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {schedulerName: <name>}}}'"
    look: k get deployment <app> -o yaml
    shows: "schedulerName: <name>"
    en: The pods of `<app>` named the scheduler `<name>`, which is not installed. The default scheduler ignores such pods, so they got neither a node nor an event.
    es: Los pods de `<app>` nombraban el scheduler `<name>`, que no está instalado. El scheduler por defecto ignora esos pods, así que no recibían ni nodo ni eventos.
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {schedulerName: default-scheduler}}}'"]]
  store-node-selector:
    study: [zero-of-four]
    skills: [placement]
    subject: StatefulSet/<namespace>/<store>
    marks: { en: "needs disk=<disk>, which no node has", es: "exige disk=<disk>, y ningún nodo la tiene" }
    draw: { disk: [nvme, ssd] }
    log: { en: "preparations for the faster disks that are on order", es: "preparativos para los discos más rápidos que se han pedido" }
    breaks: "k patch statefulset <store> -p 'spec: {template: {spec: {nodeSelector: {disk: <disk>}}}}'"
    look: k describe statefulset <store>
    shows: disk=<disk>
    en: The pod of `<store>` required a node with the label `disk=<disk>`, and no node has it. A StatefulSet does not replace a pod that never started, so you delete it.
    es: El pod de `<store>` exigía un nodo con la etiqueta `disk=<disk>`, y ninguno la tiene. Un StatefulSet no sustituye un pod que nunca arrancó, así que hay que borrarlo.
    solutions: [["k patch statefulset <store> --type=json -p '[{op: remove, path: /spec/template/spec/nodeSelector}]'", k delete pod <store>-0]]
  store-memory-limit:
    study: [exit-137]
    skills: [resources]
    subject: StatefulSet/<namespace>/<store>
    marks: { en: memory limit is only 6Mi, es: el límite de memoria es solo 6Mi }
    log: { en: "resources compared with those of the test cluster", es: "recursos comparados con los del clúster de pruebas" }
    breaks: k set resources statefulset <store> --requests=memory=6Mi --limits=memory=6Mi
    look: k describe statefulset <store>
    shows: " 6Mi"
    en: The memory limit of `<store>` was 6Mi, so the kernel killed it at every start. A StatefulSet does not replace a pod that is not Ready, so you delete it.
    es: El límite de memoria de `<store>` era de 6Mi, y el kernel lo mataba en cada arranque. Un StatefulSet no sustituye un pod que no está listo, así que hay que borrarlo.
    solutions: [[k set resources statefulset <store> --requests=memory=512Mi --limits=memory=1Gi, k delete pod <store>-0]]
  store-on-loopback:
    study: [no-shell]
    skills: [services]
    subject: StatefulSet/<namespace>/<redis>
    marks: { en: "--bind 127.0.0.1: nobody else can connect", es: "--bind 127.0.0.1: nadie más puede conectarse" }
    log: { en: "security review: a manual's recommendations gone through", es: "revisión de seguridad: repasadas las recomendaciones de un manual" }
    breaks: "k patch statefulset <redis> --type=json -p '[{op: add, path: /spec/template/spec/containers/0/args/0, value: 127.0.0.1}, {op: add, path: /spec/template/spec/containers/0/args/0, value: --bind}]'"
    look: k describe statefulset <redis>
    shows: --bind
    en: Redis was started with `--bind 127.0.0.1`. Requests and probes arrive at the pod's own address, where nothing listened.
    es: Redis arrancaba con `--bind 127.0.0.1`. Las peticiones y las sondas llegan a la dirección del pod, donde no escuchaba nadie.
    solutions:
      - - "k patch statefulset <redis> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/args/0}, {op: remove, path: /spec/template/spec/containers/0/args/0}]'"
        - k delete pod <redis>-0
  store-read-only:
    study: [last-words]
    skills: [crashing-pods]
    weight: 2
    subject: StatefulSet/<namespace>/<redis>
    marks: { en: "--replicaof: it refuses every write", es: "--replicaof: rechaza toda escritura" }
    log: { en: "<redis>: a rehearsal for the coming second site", es: "<redis>: un ensayo para la futura segunda sede" }
    breaks: "k patch statefulset <redis> --type=json -p '[{op: add, path: /spec/template/spec/containers/0/args/0, value: \"6379\"}, {op: add, path: /spec/template/spec/containers/0/args/0, value: <redis>-primary}, {op: add, path: /spec/template/spec/containers/0/args/0, value: --replicaof}]'"
    look: k describe statefulset <redis>
    shows: --replicaof
    en: Redis was started with `--replicaof`, as the replica of a server that does not exist. A replica answers reads, and refuses every write.
    es: Redis arrancaba con `--replicaof`, como réplica de un servidor que no existe. Una réplica responde a las lecturas, y rechaza todas las escrituras.
    solutions: [["k patch statefulset <redis> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/args/0}, {op: remove, path: /spec/template/spec/containers/0/args/0}, {op: remove, path: /spec/template/spec/containers/0/args/0}]'"]]
  store-frozen:
    study: [last-words]
    skills: [crashing-pods]
    weight: 2
    subject: StatefulSet/<namespace>/<mysql>
    marks: { en: "--read-only: it refuses every write", es: "--read-only: rechaza toda escritura" }
    log: { en: "a consistent export made for the auditors", es: "hecha una exportación coherente para los auditores" }
    breaks: "k patch statefulset <mysql> -p 'spec: {template: {spec: {containers: [{name: <mysql>, args: [--read-only]}]}}}'"
    settle: 20s
    look: k describe statefulset <mysql>
    shows: --read-only
    en: MySQL was started with `--read-only` for an export, and nobody removed the flag. It answered reads, and refused every write.
    es: MySQL se arrancó con `--read-only` para una exportación, y nadie quitó el flag. Respondía a las lecturas, y rechazaba todas las escrituras.
    solutions: [["k patch statefulset <mysql> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/args}]'"]]
