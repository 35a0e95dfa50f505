area: configuration
causes:
  secret-key:
    study: [config-error]
    skills: [secrets]
    subject: Secret/<namespace>/<app>
    marks: { en: "Secret has the key <key>, not password", es: "el Secret tiene <key>, no password" }
    draw: { key: [db-password, dbPassword] }
    log: { en: "first step of the move to the vault", es: "primer paso de la migración al vault" }
    breaks: k create secret generic <app> --from-literal=<key>=<password> --dry-run=client -o yaml | k replace -f -
    look: k describe secret <app>
    shows: <key>
    en: The pods of `<app>` read the key `password` from their Secret, and it had only `<key>`. The old pods had read it before; the new ones could not start.
    es: Los pods de `<app>` leen la clave `password` de su Secret, y este solo tenía `<key>`. Los pods antiguos ya la habían leído; los nuevos no podían arrancar.
    solutions: [["k get secret <app> -o yaml | sed 's/<key>:/password:/' | kubectl replace -f -"]]
  secret-newline:
    study: [right-password]
    skills: [secrets]
    subject: Secret/<namespace>/<app>
    marks: { en: password in Secret ends in a line break, es: la contraseña acaba en un salto de línea }
    log: { en: "values that were typed by hand now come from a script", es: "los valores que se escribían a mano salen ahora de un script" }
    breaks: "k patch secret <app> -p \"data: {password: $(echo <password> | base64)}\""
    look: k get secret <app> -o jsonpath='{.data.password}' | base64 -d | od -c
    shows: \n
    en: The password in the Secret `<app>` ended in a line break, because it was encoded with `echo`. The database refused it.
    es: La contraseña del Secret `<app>` terminaba en un salto de línea, porque se codificó con `echo`. La base de datos la rechazaba.
    solutions: [["k patch secret <app> -p 'stringData: {password: <password>}'", k rollout restart deployment <app>]]
  password-half-changed:
    study: [right-password]
    skills: [secrets]
    subject: Secret/<namespace>/<app>
    marks: { en: Secret <app> has a password that <store> lacks, es: "<store> no conoce la contraseña del Secret" }
    draw: { new: [winter-2026, s3cond-try] }
    log: { en: "security: the yearly rotation rehearsed", es: "seguridad: ensayo de la rotación anual" }
    breaks: "k patch secret <app> -p 'stringData: {password: <new>}'"
    look: k get secret <app> -o jsonpath='{.data.password}' | base64 -d
    shows: <new>
    en: The Secret `<app>` had a new password, and the database still had the one in the Secret `<store>`.
    es: El Secret `<app>` tenía una contraseña nueva, y la base de datos seguía con la del Secret `<store>`.
    solutions: [["k patch secret <app> -p 'stringData: {password: <password>}'", k rollout restart deployment <app>]]
  wrong-namespace:
    study: [db-not-found]
    skills: [service-names]
    subject: ConfigMap/<namespace>/<app>
    marks: { en: "<app> looks for <store> in namespace <other>", es: "<app> busca <store> en el namespace <other>" }
    draw: { other: [default, staging, data] }
    log: { en: "short names replaced by full ones", es: "nombres cortos sustituidos por nombres completos" }
    breaks: "k patch configmap <app> -p 'data: {DB_HOST: <store>.<other>.svc.cluster.local}'"
    look: k describe configmap <app>
    shows: <store>.<other>.svc
    en: "`<app>` looked for `<store>` in the namespace `<other>`, and it is in `<namespace>`. A container reads its variables only when it starts."
    es: "`<app>` buscaba `<store>` en el namespace `<other>`, y está en `<namespace>`. Un contenedor solo lee sus variables al arrancar."
    solutions: [["k patch configmap <app> -p 'data: {DB_HOST: <store>}'", k rollout restart deployment <app>]]
  localhost:
    study: [db-not-found]
    skills: [service-names]
    subject: Deployment/<namespace>/<front>
    marks: { en: "<front> calls <app> at localhost", es: "<front> llama a <app> en localhost" }
    log: { en: "a developer's settings merged", es: "integrados los ajustes de un desarrollador" }
    breaks: k set env deployment <front> <appUrl>=http://localhost:<appPort>
    look: k describe deployment <front>
    shows: http://localhost
    en: "`<front>` called `<app>` at `localhost`. In a pod, that is the pod itself; another workload is reached through its Service."
    es: "`<front>` llamaba a `<app>` en `localhost`. En un pod, eso es el propio pod; a otra carga se llega por su Service."
    solutions: [["k set env deployment <front> <appUrl>=http://<app>:<appPort>"]]
  configmap-deleted:
    study: [config-error]
    skills: [configmaps]
    subject: ConfigMap/<namespace>/<app>
    marks: { en: ConfigMap <app> does not exist, es: el ConfigMap <app> no existe }
    log: { en: "clean-up: objects that seemed unused deleted", es: "limpieza: eliminados los objetos que parecían sin uso" }
    harmless: k label configmap <app> in-use=true
    breaks: k delete configmap <app>
    look: k get configmap <app>
    shows: '"<app>" not found'
    en: The ConfigMap `<app>` was deleted. Its pods take `DB_HOST` from it, so the new ones could not start.
    es: Se eliminó el ConfigMap `<app>`. Sus pods toman de él `DB_HOST`, así que los nuevos no podían arrancar.
    solutions: [[k create configmap <app> --from-literal=DB_HOST=<store>]]
  proxy-port:
    study: [wrong-door]
    skills: [configmaps]
    subject: ConfigMap/<namespace>/<proxyConfig>
    marks: { en: nginx calls port <port>; <app> has <appPort>, es: nginx llama al puerto <port>; <app> tiene <appPort> }
    draw: { port: [8000, 3000] }
    log: { en: "<front>: configuration reformatted", es: "<front>: configuración reformateada" }
    breaks: k get configmap <proxyConfig> -o yaml | sed 's/<app>:<appPort>/<app>:<port>/' | kubectl replace -f -
    look: k describe configmap <proxyConfig>
    shows: <app>:<port>
    en: nginx passed requests to port <port> of the Service `<app>`, which has only port <appPort>.
    es: nginx pasaba las peticiones al puerto <port> del Service `<app>`, que solo tiene el <appPort>.
    solutions: [["k get configmap <proxyConfig> -o yaml | sed 's/<app>:<port>/<app>:<appPort>/' | kubectl replace -f -", k rollout restart deployment <front>]]
  proxy-path:
    study: [only-the-root]
    skills: [configmaps]
    weight: 2
    subject: ConfigMap/<namespace>/<proxyConfig>
    marks: { en: nginx puts /<prefix>/ before every path, es: nginx antepone /<prefix>/ a cada ruta }
    draw: { prefix: [v2, internal] }
    log: { en: "preparations for the next interface of <app>", es: "preparativos para la próxima interfaz de <app>" }
    breaks: k get configmap <proxyConfig> -o yaml | sed 's|<app>:<appPort>|&/<prefix>/|' | kubectl replace -f -
    look: k describe configmap <proxyConfig>
    shows: /<prefix>/
    en: The `proxy_pass` of nginx ended in `/<prefix>/`, so nginx put that before every path. `<app>` has no such paths, and answered 404.
    es: El `proxy_pass` de nginx terminaba en `/<prefix>/`, así que nginx lo anteponía a cada ruta. `<app>` no tiene esas rutas y respondía 404.
    solutions: [["k get configmap <proxyConfig> -o yaml | sed 's|/<prefix>/||' | kubectl replace -f -", k rollout restart deployment <front>]]
  admin-open:
    study: [too-open]
    skills: [configmaps]
    weight: 2
    subject: ConfigMap/<namespace>/<proxyConfig>
    marks: { en: "nginx refuses /Admin, not /admin", es: "nginx rechaza /Admin, no /admin" }
    log: { en: "spelling made consistent across the configuration", es: "ortografía unificada en toda la configuración" }
    breaks: k get configmap <proxyConfig> -o yaml | sed 's|location /admin|location /Admin|' | kubectl replace -f -
    look: k describe configmap <proxyConfig>
    shows: location /Admin
    en: nginx refused `/Admin` instead of `/admin`. Its locations are case-sensitive, so it passed `/admin` on to `<app>`.
    es: nginx rechazaba `/Admin` en vez de `/admin`. Sus locations distinguen mayúsculas, así que pasaba `/admin` a `<app>`.
    solutions: [["k get configmap <proxyConfig> -o yaml | sed 's|/Admin|/admin|' | kubectl replace -f -", k rollout restart deployment <front>]]
  ingress-bypass:
    study: [too-open]
    skills: [ingress]
    weight: 2
    subject: Ingress/<namespace>/<name>
    marks: { en: Ingress <name> sends /admin straight to <app>, es: el Ingress <name> abre /admin de <app> }
    needs: [proxyConfig]
    draw: { name: [monitoring, debug] }
    log: { en: "the new monitoring tried out", es: "probada la nueva monitorización" }
    breaks: |
      k create ingress <name> --class=<ingressClass> --rule='<host>/admin*=<app>:<appPort>'
      k create -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: <name>}, spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <doorNamespace>}}}]}]}}'
    look: k get ingress,networkpolicy
    shows: /<name>
    en: A second Ingress, `<name>`, sent `/admin` straight to `<app>`, and a NetworkPolicy of that name let it through. So the proxy that refuses this path never saw it.
    es: Un segundo Ingress, `<name>`, enviaba `/admin` directamente a `<app>`, y una NetworkPolicy con ese nombre lo dejaba pasar. El proxy que rechaza esa ruta no llegaba a verla.
    solutions: [["k delete ingress,networkpolicy <name>"]]
  quota-pods:
    shortCuts: { newGuard: right }
    study: [two-of-eight]
    skills: [quotas]
    subject: ResourceQuota/<namespace>/fair-share
    marks: { en: quota fair-share allows only 3 pods, es: la cuota fair-share solo admite 3 pods }
    log: { en: "finance: a budget for each team", es: "finanzas: un presupuesto para cada equipo" }
    harmless: k create quota fair-share --hard=pods=100
    breaks: k create quota fair-share --hard=pods=3
    look: k get resourcequota
    shows: /3
    en: The ResourceQuota `fair-share` allowed three pods, fewer than were running. It left those alone, and refused every new one.
    es: La ResourceQuota `fair-share` permitía tres pods, menos de los que ya había. No tocó los existentes, y rechazaba todos los nuevos.
    solutions: [["k patch quota fair-share -p 'spec: {hard: {pods: 20}}'", k rollout restart deployment]]
  must-specify:
    shortCuts: { newGuard: right }
    study: [must-specify]
    skills: [quotas]
    subject: ResourceQuota/<namespace>/compute
    marks: { en: quota compute counts limits.cpu; pods set none, es: la cuota compute exige limits.cpu a cada pod }
    log: { en: "finance: generous limits for all teams", es: "finanzas: límites generosos para todos los equipos" }
    harmless: k create quota compute --hard=services=50,configmaps=100
    breaks: k create quota compute --hard=limits.cpu=40
    look: k get resourcequota compute -o yaml
    shows: limits.cpu
    en: The ResourceQuota `compute` counted CPU limits. Such a quota refuses every new pod without a CPU limit, however much room is left.
    es: La ResourceQuota `compute` contaba límites de CPU. Una cuota así rechaza todo pod nuevo sin límite de CPU, aunque sobre espacio.
    solutions: [["k patch quota compute -p 'spec: {hard: {limits.cpu: null, requests.cpu: 40}}'", k rollout restart deployment]]
  limit-range:
    shortCuts: { newGuard: right }
    study: [must-specify]
    skills: [quotas]
    subject: LimitRange/<namespace>/defaults
    marks: { en: "LimitRange defaults allows 100Mi, not 128Mi", es: "LimitRange defaults admite 100Mi, no 128Mi" }
    log: { en: "platform: sensible defaults for everybody", es: "plataforma: valores por defecto razonables para todos" }
    harmless: |
      k create -f - <<< '{apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 500Gi}}]}}'
    breaks: "k create -f - <<< '{apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, max: {memory: 100Mi}}]}}'"
    look: k describe limitrange
    shows: 100Mi
    en: The LimitRange `defaults` allowed a container at most 100Mi, and `<app>` has a limit of 128Mi. The API server refused its new pods.
    es: El LimitRange `defaults` permitía como mucho 100Mi por contenedor, y `<app>` tiene un límite de 128Mi. El API server rechazaba sus pods nuevos.
    solutions: [["k patch limitrange defaults -p 'spec: {limits: [{type: Container, max: {memory: 1Gi}}]}'", k rollout restart deployment]]
  pod-security:
    study: [who-runs-this]
    skills: [pod-security]
    subject: Namespace/<namespace>
    marks: { en: "namespace <namespace> enforces restricted: no new pods", es: "<namespace> impone restricted y rechaza pods nuevos" }
    log: { en: "security review: more warnings switched on", es: "revisión de seguridad: activados más avisos" }
    breaks: kubectl label namespace <namespace> pod-security.kubernetes.io/enforce=restricted
    look: kubectl get namespace <namespace> --show-labels
    shows: enforce=restricted
    en: The namespace enforced the level `restricted` of Pod Security, where only a warning was meant. The API server refused every new pod.
    es: El namespace imponía el nivel `restricted` de Pod Security, cuando solo hacía falta un aviso. El API server rechazaba todos los pods nuevos.
    solutions: [[kubectl label namespace <namespace> pod-security.kubernetes.io/enforce- pod-security.kubernetes.io/warn=restricted, k rollout restart deployment]]
  account-deleted:
    study: [nameless-pods]
    skills: [service-accounts]
    subject: ServiceAccount/<namespace>/<app>
    marks: { en: ServiceAccount <app> does not exist, es: la ServiceAccount <app> no existe }
    log: { en: "security review: the list of accounts gone through", es: "revisión de seguridad: repasada la lista de cuentas" }
    breaks: k delete serviceaccount <app>
    look: k get serviceaccount <app>
    shows: '"<app>" not found'
    en: The ServiceAccount `<app>` was deleted. The API server refuses a pod whose ServiceAccount does not exist.
    es: Se eliminó la ServiceAccount `<app>`. El API server rechaza un pod cuya ServiceAccount no existe.
    solutions: [[k create serviceaccount <app>, k rollout restart deployment <app>]]
