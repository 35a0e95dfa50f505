area: network
causes:
  service-selector:
    study: [service-selector]
    skills: [services]
    subject: Service/<namespace>/<app>
    marks: { en: selects app=<app>-<suffix>; pods have app=<app>, es: "busca app=<app>-<suffix>, no app=<app>" }
    draw: { suffix: [v2, next, blue] }
    log: { en: "labels prepared for the next version", es: "etiquetas preparadas para la próxima versión" }
    breaks: k set selector service <app> app=<app>-<suffix>
    look: k get service <app> -o wide
    shows: <app>-<suffix>
    en: The Service `<app>` selected `app=<app>-<suffix>`, and its pods have the label `app=<app>`. So it had no endpoints.
    es: El Service `<app>` seleccionaba `app=<app>-<suffix>`, y sus pods tienen la etiqueta `app=<app>`. Por eso no tenía endpoints.
    solutions: [[k set selector service <app> app=<app>]]
  selector-too-narrow:
    study: [service-selector]
    skills: [services]
    subject: Service/<namespace>/<front>
    marks: { en: "selects tier=<tier>, which no pod has", es: "busca tier=<tier>, y ningún pod la tiene" }
    draw: { tier: [frontend, public, edge] }
    log: { en: "manifests adapted to the company's naming rules", es: "manifiestos adaptados a las normas de nombres de la empresa" }
    breaks: k set selector service <front> app=<front>,tier=<tier>
    look: k get service <front> -o wide
    shows: <tier>
    en: The Service `<front>` also asked for the label `tier=<tier>`. A pod must have every label of a selector, and none had this one.
    es: El Service `<front>` pedía además la etiqueta `tier=<tier>`. Un pod debe tener todas las etiquetas del selector, y ninguno tenía esa.
    solutions: [[k set selector service <front> app=<front>]]
  store-selector:
    study: [service-selector]
    skills: [services]
    subject: Service/<namespace>/<store>
    marks: { en: "selects role=primary, which <store>-0 lacks", es: "busca role=primary, y <store>-0 no la tiene" }
    log: { en: "first step towards a standby replica", es: "primer paso hacia una réplica de reserva" }
    breaks: k set selector service <store> app=<store>,role=primary
    look: k get service <store> -o wide
    shows: primary
    en: The Service `<store>` selected only pods with `role=primary`, and nobody had given that label to `<store>-0`.
    es: El Service `<store>` solo seleccionaba pods con `role=primary`, y nadie le había puesto esa etiqueta a `<store>-0`.
    solutions: [[k set selector service <store> app=<store>]]
  target-port:
    study: [wrong-door]
    skills: [services]
    subject: Service/<namespace>/<app>
    marks: { en: targetPort is <port>; pods listen on <appPort>, es: targetPort es <port>; los pods escuchan en <appPort> }
    draw: { port: [8081, 8443, 9091] }
    log: { en: "a difference from the test cluster removed", es: "eliminada una diferencia con el clúster de pruebas" }
    breaks: "k patch service <app> -p 'spec: {ports: [{port: <appPort>, targetPort: <port>}]}'"
    look: k describe service <app>
    shows: <port>
    en: The Service `<app>` sent requests to port <port> of its pods, which listen on <appPort>. Kubernetes does not check a `targetPort`.
    es: El Service `<app>` enviaba las peticiones al puerto <port> de sus pods, que escuchan en el <appPort>. Kubernetes no comprueba un `targetPort`.
    solutions: [["k patch service <app> -p 'spec: {ports: [{port: <appPort>, targetPort: <appPort>}]}'"]]
  named-port:
    study: [wrong-door]
    skills: [services]
    subject: Service/<namespace>/<front>
    marks: { en: no container has a port named <name>, es: ningún contenedor tiene el puerto <name> }
    draw: { name: [http-main, http-public] }
    log: { en: "ports get names instead of numbers", es: "los puertos llevan nombres en vez de números" }
    breaks: "k patch service <front> -p 'spec: {ports: [{port: <frontPort>, targetPort: <name>}]}'"
    look: k describe service <front>
    shows: <name>
    en: The `targetPort` of the Service `<front>` was the name `<name>`, and no container has a port of that name. So its endpoints had no port.
    es: El `targetPort` del Service `<front>` era el nombre `<name>`, y ningún contenedor tiene un puerto con ese nombre. Sus endpoints no tenían puerto.
    solutions: [["k patch service <front> -p 'spec: {ports: [{port: <frontPort>, targetPort: <frontPort>}]}'"]]
  service-port:
    study: [wrong-door]
    skills: [services]
    subject: Service/<namespace>/<app>
    marks: { en: "<front> calls port <appPort>; <app> has <port>", es: "<front> llama al puerto <appPort>; <app> tiene <port>" }
    draw: { port: [8000, 8888] }
    log: { en: "<app>: aligned with the template of the platform team", es: "<app>: ajustado a la plantilla del equipo de plataforma" }
    breaks: "k patch service <app> --type=json -p '[{op: replace, path: /spec/ports/0/port, value: <port>}]'"
    look: k get service <app>
    shows: <port>/TCP
    en: The Service `<app>` moved to port <port>, and `<front>` still calls port <appPort>. No rule on a node matches that port, so nothing answered.
    es: El Service `<app>` pasó al puerto <port>, y `<front>` sigue llamando al <appPort>. Ninguna regla de los nodos cubre ese puerto, así que nadie respondía.
    solutions: [["k patch service <app> --type=json -p '[{op: replace, path: /spec/ports/0/port, value: <appPort>}]'"]]
  service-protocol:
    study: [wrong-door]
    skills: [services]
    subject: Service/<namespace>/<store>
    marks: { en: Service <store> has UDP; <app> uses TCP, es: el Service <store> tiene UDP; <app> usa TCP }
    log: { en: "a manifest written anew, from a vendor's example", es: "un manifiesto reescrito a partir del ejemplo de un proveedor" }
    breaks: "k patch service <store> --type=json -p '[{op: replace, path: /spec/ports/0/protocol, value: UDP}]'"
    look: k get service <store>
    shows: <storePort>/UDP
    en: The port of the Service `<store>` had the protocol UDP. kube-proxy wrote rules only for UDP, and `<app>` connects with TCP.
    es: El puerto del Service `<store>` tenía el protocolo UDP. kube-proxy solo escribió reglas para UDP, y `<app>` se conecta por TCP.
    solutions: [["k patch service <store> --type=json -p '[{op: replace, path: /spec/ports/0/protocol, value: TCP}]'"]]
  service-deleted:
    study: [init-0-of-1]
    skills: [services]
    subject: Service/<namespace>/<store>
    marks: { en: Service <store> does not exist, es: el Service <store> no existe }
    log: { en: "clean-up: objects without an owner label removed", es: "limpieza: eliminados los objetos sin etiqueta de responsable" }
    harmless: k label service <store> owner=data-team
    breaks: k delete service <store>
    look: k get service <store>
    shows: services "<store>" not found
    en: The Service `<store>` was deleted. Its pod kept running, but the name `<store>` no longer resolved.
    es: Se eliminó el Service `<store>`. Su pod siguió funcionando, pero el nombre `<store>` ya no se resolvía.
    solutions: [[k create service clusterip <store> --tcp=<storePort>]]
  foreign-pods:
    study: [half-blue]
    skills: [labels]
    weight: 2
    subject: Deployment/<namespace>/<name>
    marks: { en: pods of <name> also have app=<front>, es: los pods de <name> también tienen app=<front> }
    draw: { name: [preview, mock-up, prototype] }
    log: { en: "design team: a draft of the new look shown to colleagues", es: "diseño: un borrador de la nueva imagen, para uso interno" }
    breaks: |
      k create -f - <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: <name> }
      spec:
        replicas: 2
        selector: { matchLabels: { app: <front>, draft: <name> } }
        template:
          metadata: { labels: { app: <front>, draft: <name> } }
          spec:
            terminationGracePeriodSeconds: 5
            containers: [{ name: page, image: hashicorp/http-echo:1.0, args: ['-listen=:<frontPort>', -text=Lorem ipsum] }]
      EOF
    look: k get deployments -o wide
    shows: draft=<name>
    en: The pods of the Deployment `<name>` had the label `app=<front>` too. The Service `<front>` selects by that label, so it sent them a share of the visitors.
    es: Los pods del Deployment `<name>` también tenían la etiqueta `app=<front>`. El Service `<front>` selecciona por ella, así que les enviaba parte de los visitantes.
    solutions: [[k delete deployment <name>]]
  ingress-class:
    study: [ingress-404]
    skills: [ingress]
    weight: 2
    subject: Ingress/<namespace>/<ingress>
    marks: { en: no controller serves the class <class>, es: ningún controlador atiende la clase <class> }
    draw: { class: [haproxy, contour, external] }
    log: { en: "preparations for next year's controller", es: "preparativos para el controlador del año que viene" }
    breaks: "k patch ingress <ingress> -p 'spec: {ingressClassName: <class>}'"
    look: k get ingress <ingress>
    shows: <class>
    en: The Ingress had the class `<class>`. The only controller serves the class `<ingressClass>`, so it ignored the Ingress and answered 404.
    es: El Ingress tenía la clase `<class>`. El único controlador atiende la clase `<ingressClass>`, así que lo ignoraba y respondía 404.
    solutions: [["k patch ingress <ingress> -p 'spec: {ingressClassName: <ingressClass>}'"]]
  ingress-backend:
    study: [ingress-404]
    skills: [ingress]
    subject: Ingress/<namespace>/<ingress>
    marks: { en: "calls Service <front>-svc, which does not exist", es: "llama al Service <front>-svc, que no existe" }
    log: { en: "more manifests are now generated from a chart", es: "más manifiestos se generan ahora con un chart" }
    breaks: "k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/http/paths/0/backend/service/name, value: <front>-svc}]'"
    look: k describe ingress <ingress>
    shows: <front>-svc
    en: The Ingress sent requests to the Service `<front>-svc`, which does not exist. The API server does not check such references.
    es: El Ingress enviaba las peticiones al Service `<front>-svc`, que no existe. El API server no comprueba esas referencias.
    solutions: [["k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/http/paths/0/backend/service/name, value: <front>}]'"]]
  ingress-host:
    study: [ingress-404]
    skills: [ingress]
    weight: 2
    subject: Ingress/<namespace>/<ingress>
    marks: { en: its only host is <prefix>.<host>, es: su único host es <prefix>.<host> }
    draw: { prefix: [www, staging, new] }
    log: { en: "a request from marketing implemented", es: "atendida una petición de marketing" }
    breaks: "k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/host, value: <prefix>.<host>}]'"
    look: k get ingress <ingress>
    shows: <prefix>.<host>
    en: The only rule of the Ingress was for the host `<prefix>.<host>`. Visitors ask for `<host>`, so no rule matched.
    es: La única regla del Ingress era para el host `<prefix>.<host>`. Los visitantes piden `<host>`, así que ninguna regla coincidía.
    solutions: [["k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/host, value: <host>}]'"]]
  ingress-exact:
    study: [only-the-root]
    skills: [ingress]
    weight: 2
    subject: Ingress/<namespace>/<ingress>
    marks: { en: pathType Exact matches only /, es: pathType Exact solo coincide con / }
    log: { en: "a linter's warning fixed", es: "corregido un aviso del linter" }
    breaks: "k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/http/paths/0/pathType, value: Exact}]'"
    look: k get ingress <ingress> -o yaml
    shows: "pathType: Exact"
    en: The path `/` of the Ingress had the type `Exact`, so it matched only the home page.
    es: La ruta `/` del Ingress era de tipo `Exact`, así que solo coincidía con la portada.
    solutions: [["k patch ingress <ingress> --type=json -p '[{op: replace, path: /spec/rules/0/http/paths/0/pathType, value: Prefix}]'"]]
  route-hostname:
    study: [gateway-no-address]
    skills: [gateways]
    weight: 2
    subject: HTTPRoute/<namespace>/<route>
    marks: { en: "*.<host> matches only subdomains", es: "*.<host> solo cubre subdominios" }
    log: { en: "marketing: each branch is to get its own address", es: "marketing: cada sucursal tendrá su propia dirección" }
    breaks: "k patch httproute <route> --type=merge -p 'spec: {hostnames: [\"*.<host>\"]}'"
    look: k get httproute <route>
    shows: "*.<host>"
    en: The HTTPRoute had only the hostname `*.<host>`. A wildcard matches subdomains, but not `<host>` itself.
    es: El HTTPRoute solo tenía el hostname `*.<host>`. Un comodín cubre los subdominios, pero no `<host>`.
    solutions: [["k patch httproute <route> --type=merge -p 'spec: {hostnames: [<host>]}'"]]
  route-parent:
    study: [gateway-no-address]
    skills: [gateways]
    weight: 2
    subject: HTTPRoute/<namespace>/<route>
    marks: { en: names <name>; the Gateway is <gateway>, es: nombra <name>; el Gateway es <gateway> }
    draw: { name: [shared-gateway, main-gateway] }
    log: { en: "a manifest taken over from the central template", es: "un manifiesto tomado de la plantilla central" }
    breaks: "k patch httproute <route> --type=merge -p 'spec: {parentRefs: [{name: <name>}]}'"
    look: k get httproute <route> -o jsonpath='{.spec.parentRefs}'
    shows: <name>
    en: The HTTPRoute named the Gateway `<name>`, which does not exist. The Gateway `<gateway>` had no route left, and answered 404.
    es: El HTTPRoute nombraba el Gateway `<name>`, que no existe. El Gateway `<gateway>` se quedó sin rutas y respondía 404.
    solutions: [["k patch httproute <route> --type=merge -p 'spec: {parentRefs: [{name: <gateway>}]}'"]]
  route-canary:
    study: [nine-of-ten]
    skills: [gateways]
    weight: 2
    subject: HTTPRoute/<namespace>/<route>
    marks: { en: "half goes to <front>-canary, without pods", es: "la mitad va a <front>-canary, sin pods" }
    log: { en: "everything is ready for next week's canary", es: "todo listo para el canary de la semana que viene" }
    breaks: |
      k create service clusterip <front>-canary --tcp=<frontPort>
      k patch httproute <route> --type=merge -p 'spec: {rules: [{backendRefs: [{name: <front>, port: <frontPort>}, {name: <front>-canary, port: <frontPort>}]}]}'
    look: k get httproute <route> -o jsonpath='{.spec.rules}'
    shows: <front>-canary
    en: The HTTPRoute had a second backend, `<front>-canary`, which has no pods yet. The default weight is 1, so it got half of the requests.
    es: El HTTPRoute tenía un segundo backend, `<front>-canary`, que aún no tiene pods. El peso por defecto es 1, así que recibía la mitad de las peticiones.
    solutions: [["k patch httproute <route> --type=json -p '[{op: remove, path: /spec/rules/0/backendRefs/1}]'", "k delete service <front>-canary"]]
  gateway-class:
    study: [gateway-no-address]
    skills: [gateways]
    subject: Gateway/<namespace>/<gateway>
    marks: { en: no controller serves the GatewayClass <class>, es: ningún controlador atiende la GatewayClass <class> }
    draw: { class: [istio, envoy, cilium] }
    log: { en: "a manifest updated from a blog post", es: "un manifiesto actualizado según un blog" }
    breaks: "k patch gateway <gateway> --type=merge -p 'spec: {gatewayClassName: <class>}'"
    look: k get gateway <gateway>
    shows: <class>
    en: The Gateway had the class `<class>`, which no controller in this cluster serves. So its routes led nowhere.
    es: El Gateway tenía la clase `<class>`, que ningún controlador de este clúster atiende. Sus rutas no llevaban a ninguna parte.
    solutions: [["k patch gateway <gateway> --type=merge -p 'spec: {gatewayClassName: <gatewayClass>}'"]]
  door-scaled-to-zero:
    study: [first-look]
    skills: [deployments]
    subject: Deployment/<doorNamespace>/<door>
    marks: { en: "<door> has 0 replicas", es: "<door> tiene 0 réplicas" }
    log: { en: "savings: a script now looks for idle workloads", es: "ahorro: un script busca ahora cargas inactivas" }
    breaks: kubectl -n <doorNamespace> scale deployment <door> --replicas=0
    look: kubectl -n <doorNamespace> get deployment <door>
    shows: 0/0
    en: The Deployment `<door>` was scaled to zero. It is the proxy that takes all requests from outside, so its address had no pod behind it.
    es: El Deployment `<door>` se escaló a cero. Es el proxy que recibe todas las peticiones de fuera, así que su dirección no tenía ningún pod detrás.
    solutions: [[kubectl -n <doorNamespace> scale deployment <door> --replicas=1]]
  door-not-exposed:
    study: [local-only]
    skills: [node-ports]
    subject: Service/<doorNamespace>/<door>
    marks: { en: "<door> is NodePort: no address", es: "<door> es NodePort: sin IP" }
    log: { en: "security review: less is exposed to the outside", es: "revisión de seguridad: hay menos cosas expuestas al exterior" }
    harmless: kubectl -n <doorNamespace> annotate service <door> security.example/exposure=needed
    breaks: "kubectl -n <doorNamespace> patch service <door> -p 'spec: {type: NodePort}'"
    look: kubectl -n <doorNamespace> get service <door>
    shows: NodePort
    en: The Service `<door>` got the type `NodePort`. MetalLB then took back its external address, to which `<host>` points.
    es: El Service `<door>` pasó al tipo `NodePort`. MetalLB le retiró entonces la dirección externa a la que apunta `<host>`.
    solutions: [["kubectl -n <doorNamespace> patch service <door> -p 'spec: {type: LoadBalancer}'"]]
  policy-label:
    study: [nothing-resolves]
    skills: [network-policies]
    subject: NetworkPolicy/<namespace>/<appPolicy>
    marks: { en: "policy <appPolicy> admits app=<label>, not <front>", es: "política <appPolicy> admite app=<label>, no <front>" }
    draw: { label: [frontend, proxy, nginx] }
    log: { en: "network policies: reviewed and tidied up", es: "políticas de red: revisadas y ordenadas" }
    breaks: "k patch networkpolicy <appPolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/from/0/podSelector/matchLabels/app, value: <label>}]'"
    look: k describe networkpolicy <appPolicy>
    shows: app=<label>
    en: The NetworkPolicy `<appPolicy>` admitted only pods with `app=<label>`. The pods of `<front>` have `app=<front>`, so their packets were dropped.
    es: La NetworkPolicy `<appPolicy>` solo admitía pods con `app=<label>`. Los de `<front>` tienen `app=<front>`, así que sus paquetes se descartaban.
    solutions: [["k patch networkpolicy <appPolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/from/0/podSelector/matchLabels/app, value: <front>}]'"]]
  policy-namespace:
    study: [too-open]
    skills: [network-policies]
    subject: NetworkPolicy/<namespace>/<frontPolicy>
    marks: { en: policy <frontPolicy> admits only ingress-system, es: la política <frontPolicy> solo admite ingress-system }
    log: { en: "platform: one naming scheme for all teams", es: "plataforma: un mismo esquema de nombres para todos los equipos" }
    breaks: "k patch networkpolicy <frontPolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/from/0/namespaceSelector/matchLabels, value: {kubernetes.io/metadata.name: ingress-system}}]'"
    look: k describe networkpolicy <frontPolicy>
    shows: ingress-system
    en: The NetworkPolicy `<frontPolicy>` admitted only the namespace `ingress-system`. The proxy `<door>` runs in `<doorNamespace>`, so its packets were dropped.
    es: La NetworkPolicy `<frontPolicy>` solo admitía el namespace `ingress-system`. El proxy `<door>` está en `<doorNamespace>`, así que sus paquetes se descartaban.
    solutions: [["k patch networkpolicy <frontPolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/from/0/namespaceSelector/matchLabels, value: {kubernetes.io/metadata.name: <doorNamespace>}}]'"]]
  policy-dns:
    study: [nothing-resolves]
    skills: [network-policies]
    subject: NetworkPolicy/<namespace>/<egressPolicy>
    marks: { en: policy <egressPolicy> opens 5353; DNS uses 53, es: la política <egressPolicy> abre 5353; DNS usa 53 }
    log: { en: "security review: traffic compared with the documentation", es: "revisión de seguridad: tráfico cotejado con la documentación" }
    breaks: "k patch networkpolicy <egressPolicy> --type=json -p '[{op: replace, path: /spec/egress/1/ports/0/port, value: 5353}]'"
    look: k describe networkpolicy <egressPolicy>
    shows: "5353"
    en: The NetworkPolicy `<egressPolicy>` allowed UDP only to port 5353. DNS lookups go to port 53, so no pod could resolve a name.
    es: La NetworkPolicy `<egressPolicy>` solo permitía UDP al puerto 5353. Las consultas DNS van al 53, así que ningún pod podía resolver nombres.
    solutions: [["k patch networkpolicy <egressPolicy> --type=json -p '[{op: replace, path: /spec/egress/1/ports/0/port, value: 53}]'"]]
  policy-port:
    study: [nothing-resolves]
    skills: [network-policies]
    subject: NetworkPolicy/<namespace>/<storePolicy>
    marks: { en: policy <storePolicy> opens 6432; <store> has <storePort>, es: "política <storePolicy> abre 6432, no <storePort>" }
    log: { en: "<app>: preparations for a connection pool", es: "<app>: preparativos para un pool de conexiones" }
    breaks: "k patch networkpolicy <storePolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/ports/0/port, value: 6432}]'"
    look: k describe networkpolicy <storePolicy>
    shows: "6432"
    en: The NetworkPolicy `<storePolicy>` opened only port 6432, and `<store>` listens on <storePort>.
    es: La NetworkPolicy `<storePolicy>` solo abría el puerto 6432, y `<store>` escucha en el <storePort>.
    solutions: [["k patch networkpolicy <storePolicy> --type=json -p '[{op: replace, path: /spec/ingress/0/ports/0/port, value: <storePort>}]'"]]
  policy-too-open:
    study: [too-open]
    skills: [network-policies]
    weight: 2
    subject: NetworkPolicy/<namespace>/<storePolicy>
    marks: { en: policy <storePolicy> admits every namespace, es: política <storePolicy> admite todo namespace }
    log: { en: "preparations for the coming backup job", es: "preparativos para el futuro job de copias de seguridad" }
    breaks: "k patch networkpolicy <storePolicy> --type=json -p '[{op: add, path: /spec/ingress/0/from/-, value: {namespaceSelector: {}}}, {op: add, path: /spec/ingress/0/from/-, value: {podSelector: {matchLabels: {app: backup}}}}]'"
    look: k get networkpolicy <storePolicy> -o yaml
    shows: "- namespaceSelector: {}"
    en: "In the NetworkPolicy `<storePolicy>`, `namespaceSelector: {}` was an item of its own. Each item of `from` admits on its own, and this one admitted every pod."
    es: "En la NetworkPolicy `<storePolicy>`, `namespaceSelector: {}` era un elemento aparte. Cada elemento de `from` admite por sí solo, y este admitía a todos los pods."
    solutions: [["k patch networkpolicy <storePolicy> --type=json -p '[{op: remove, path: /spec/ingress/0/from/1}]'"]]
  policy-left-over:
    study: [too-open]
    skills: [network-policies]
    weight: 2
    subject: NetworkPolicy/<namespace>/<name>
    marks: { en: policy <name> admits everybody to <app>, es: la política <name> abre <app> a todos }
    needs: [appPolicy]
    draw: { name: [debug-session, load-test] }
    log: { en: "slow answers investigated; nothing found", es: "investigadas unas respuestas lentas; no se encontró nada" }
    breaks: "k create -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: <name>}, spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{}]}}'"
    look: k get networkpolicies
    shows: <name>
    en: The NetworkPolicy `<name>` admitted everybody to `<app>`. Policies only add up, so the stricter ones could not take that back.
    es: La NetworkPolicy `<name>` admitía a todo el mundo en `<app>`. Las políticas solo suman, así que las más estrictas no podían anularlo.
    solutions: [[k delete networkpolicy <name>]]
  dns-scaled-to-zero:
    study: [db-not-found]
    skills: [cluster-dns]
    subject: Deployment/kube-system/coredns
    marks: { en: CoreDNS has 0 replicas, es: CoreDNS tiene 0 réplicas }
    log: { en: "savings: spare replicas reviewed", es: "ahorro: revisadas las réplicas que sobran" }
    breaks: kubectl -n kube-system scale deployment coredns --replicas=0
    look: kubectl -n kube-system get deployment coredns
    shows: 0/0
    en: CoreDNS was scaled to zero, so no pod could resolve the name of a Service.
    es: CoreDNS se escaló a cero, así que ningún pod podía resolver el nombre de un Service.
    solutions: [[kubectl -n kube-system scale deployment coredns --replicas=2]]
  dns-zone:
    study: [full-names-only]
    skills: [cluster-dns]
    subject: ConfigMap/kube-system/coredns
    marks: { en: "CoreDNS serves <zone>, not cluster.local", es: "CoreDNS sirve <zone>, no cluster.local" }
    draw: { zone: [cluster.lan, corp.internal] }
    log: { en: "configuration merged with that of the second site", es: "configuración unificada con la de la segunda sede" }
    breaks: |
      kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes <zone>/' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-dns
    look: kubectl -n kube-system get configmap coredns -o yaml
    shows: kubernetes <zone>
    en: CoreDNS served the zone `<zone>`, and the pods look for Services in `cluster.local`.
    es: CoreDNS servía la zona `<zone>`, y los pods buscan los Services en `cluster.local`.
    solutions:
      - - kubectl -n kube-system get configmap coredns -o yaml | sed 's/<zone>/cluster.local/' | kubectl replace -f -
        - kubectl -n kube-system rollout restart deployment coredns
  corefile-typo:
    study: [sleeping-typo]
    skills: [cluster-dns]
    subject: ConfigMap/kube-system/coredns
    marks: { en: "CoreDNS exits: unknown plugin <typo>", es: "CoreDNS termina: plugin desconocido <typo>" }
    draw: { typo: [loadbalancer, loadbalnce] }
    log: { en: "comments and order of a configuration tidied up", es: "ordenados los comentarios y las líneas de una configuración" }
    breaks: |
      kubectl -n kube-system get configmap coredns -o yaml | sed 's/loadbalance/<typo>/' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-dns
    look: kubectl -n kube-system get configmap coredns -o yaml
    shows: <typo>
    en: The Corefile named the plugin `<typo>` instead of `loadbalance`. CoreDNS exits on an unknown plugin, so no name resolved.
    es: El Corefile nombraba el plugin `<typo>` en vez de `loadbalance`. CoreDNS termina ante un plugin desconocido, así que no se resolvía ningún nombre.
    solutions:
      - - kubectl -n kube-system get configmap coredns -o yaml | sed 's/<typo>/loadbalance/' | kubectl replace -f -
        - kubectl -n kube-system rollout restart deployment coredns
  dns-selector:
    study: [mended-and-still]
    skills: [cluster-dns]
    subject: Service/kube-system/kube-dns
    marks: { en: "kube-dns selects k8s-app=coredns: no pods", es: "kube-dns busca k8s-app=coredns: sin pods" }
    log: { en: "old names replaced by the current ones", es: "nombres antiguos sustituidos por los actuales" }
    breaks: kubectl -n kube-system set selector service kube-dns k8s-app=coredns
    look: kubectl -n kube-system get service kube-dns -o wide
    shows: k8s-app=coredns
    en: The Service `kube-dns` selected `k8s-app=coredns`. The pods of CoreDNS still have the label `k8s-app=kube-dns`, so lookups reached none of them.
    es: El Service `kube-dns` seleccionaba `k8s-app=coredns`. Los pods de CoreDNS siguen con la etiqueta `k8s-app=kube-dns`, así que las consultas no llegaban a ninguno.
    solutions: [[kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns]]
  dns-rights:
    study: [behind-the-first]
    skills: [rbac]
    subject: ClusterRole/system:coredns
    marks: { en: "system:coredns may not list EndpointSlices", es: "system:coredns no puede listar EndpointSlices" }
    log: { en: "security review: permissions checked for unused ones", es: "revisión de seguridad: búsqueda de permisos sin usar" }
    breaks: |
      kubectl patch clusterrole system:coredns --type=json -p '[{op: remove, path: /rules/1}]'
      kubectl -n kube-system delete pods -l k8s-app=kube-dns
    look: kubectl auth can-i list endpointslices -A --as=system:serviceaccount:kube-system:coredns 2>&1 | sed 's/^/may list EndpointSlices? /'
    shows: may list EndpointSlices? no
    en: The ClusterRole `system:coredns` no longer allowed reading EndpointSlices. CoreDNS could not fill its cache, and never became Ready.
    es: El ClusterRole `system:coredns` ya no permitía leer EndpointSlices. CoreDNS no podía llenar su caché y nunca llegaba a estar listo.
    solutions: [["kubectl patch clusterrole system:coredns --type=json -p '[{op: add, path: /rules/-, value: {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}}]'"]]
  dns-policy:
    study: [wrong-nameserver]
    skills: [cluster-dns]
    subject: Deployment/<namespace>/<app>
    marks: { en: dnsPolicy Default knows no Service, es: dnsPolicy Default no conoce ningún Service }
    log: { en: "default values written out in a manifest", es: "valores por defecto escritos en un manifiesto" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {dnsPolicy: Default}}}'"
    look: k get deployment <app> -o yaml
    shows: "dnsPolicy: Default"
    en: "The pods of `<app>` had `dnsPolicy: Default`, which is not the default. They used the node's name server, which knows no Service."
    es: "Los pods de `<app>` tenían `dnsPolicy: Default`, que no es el valor por defecto. Usaban el servidor de nombres del nodo, que no conoce ningún Service."
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {dnsPolicy: ClusterFirst}}}'"]]
  host-alias:
    study: [stale-record]
    skills: [service-names]
    subject: Deployment/<namespace>/<app>
    marks: { en: hostAliases sends <store> to <address>, es: hostAliases envía <store> a <address> }
    draw: { address: [10.96.40.17, 10.96.77.3] }
    log: { en: "a trick from the old cluster should save a few milliseconds", es: "un truco del clúster antiguo debería ahorrar unos milisegundos" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {hostAliases: [{ip: <address>, hostnames: [<store>]}]}}}'"
    look: k get deployment <app> -o yaml
    shows: <address>
    en: "`hostAliases` wrote `<store>` into the `/etc/hosts` of `<app>`, with the address <address>. That file wins over DNS, and no Service has that address."
    es: "`hostAliases` escribía `<store>` en el `/etc/hosts` de `<app>`, con la dirección <address>. Ese archivo tiene prioridad sobre el DNS, y ningún Service tiene esa dirección."
    solutions: [["k patch deployment <app> --type=json -p '[{op: remove, path: /spec/template/spec/hostAliases}]'"]]
  proxy-gone:
    study: [kube-proxy]
    skills: [kube-proxy]
    subject: DaemonSet/kube-system/kube-proxy
    marks: { en: "kube-proxy wants os=<os>, so runs nowhere", es: "kube-proxy pide os=<os>: ningún nodo lo tiene" }
    draw: { os: [linus, Linux, ubuntu] }
    log: { en: "add-ons: manifests tidied up", es: "complementos: manifiestos ordenados" }
    breaks: "kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/os: <os>}}}}'"
    look: kubectl -n kube-system get daemonset kube-proxy
    shows: os=<os>
    en: The `nodeSelector` of kube-proxy asked for the system `<os>`, so it left all nodes. Its old rules stayed, and led to the pods from before the release.
    es: El `nodeSelector` de kube-proxy pedía el sistema `<os>`, así que desapareció de todos los nodos. Sus reglas antiguas siguieron llevando a los pods anteriores al despliegue.
    solutions: [["kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/os: linux}}}}'"]]
  proxy-server:
    study: [since-the-move]
    skills: [kube-proxy]
    subject: ConfigMap/kube-system/kube-proxy
    marks: { en: "kube-proxy calls API port <port>, not 6443", es: "kube-proxy llama al puerto <port>, no 6443" }
    draw: { port: [8443, 7443] }
    log: { en: "configuration restored from the repository", es: "configuración restaurada desde el repositorio" }
    breaks: |
      kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/:6443/:<port>/' | kubectl replace -f -
      kubectl -n kube-system delete pods -l k8s-app=kube-proxy
    look: kubectl -n kube-system get configmap kube-proxy -o yaml
    shows: :<port>
    en: kube-proxy looked for the API server on port <port> instead of 6443. It learned of no new pod, so the rules on the nodes went out of date.
    es: kube-proxy buscaba el API server en el puerto <port> en vez del 6443. No se enteraba de los pods nuevos, y las reglas de los nodos quedaron desactualizadas.
    solutions:
      - - kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/:<port>/:6443/' | kubectl replace -f -
        - kubectl -n kube-system delete pods -l k8s-app=kube-proxy
  proxy-rights:
    study: [rbac-forbidden]
    skills: [rbac]
    subject: ClusterRoleBinding/kubeadm:node-proxier
    marks: { en: "kube-proxy lacks the binding kubeadm:node-proxier", es: "kube-proxy perdió su binding kubeadm:node-proxier" }
    log: { en: "security review: access of former staff removed", es: "revisión de seguridad: retirado el acceso de antiguos empleados" }
    breaks: |
      kubectl delete clusterrolebinding kubeadm:node-proxier
      kubectl -n kube-system delete pods -l k8s-app=kube-proxy
    look: kubectl get clusterrolebinding kubeadm:node-proxier
    shows: '"kubeadm:node-proxier" not found'
    en: The ClusterRoleBinding that gives kube-proxy the role `system:node-proxier` was deleted. kube-proxy could not read Services, so its rules went out of date.
    es: Se eliminó el ClusterRoleBinding que da a kube-proxy el rol `system:node-proxier`. kube-proxy no podía leer los Services, y sus reglas quedaron desactualizadas.
    solutions: [[kubectl create clusterrolebinding kubeadm:node-proxier --clusterrole=system:node-proxier --serviceaccount=kube-system:kube-proxy]]
