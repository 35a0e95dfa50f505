title: { en: A cluster without CoreDNS, es: Un clúster sin CoreDNS }
skills: [cluster-dns]
study: [sleeping-typo]
draw: { address: 20..99, called: ["<app>", "<app>.default.svc.cluster.local", "10.96.0.<address>", "10.96.0.<address>"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text='page of <app>'
  k create service clusterip <app> --tcp=80:5678 --clusterip=10.96.0.<address>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [dns, service/<app>]
text:
  en: The Service `<app>` has the address `10.96.0.<address>`. You scale CoreDNS to 0. Then a pod that was already running runs `curl <called>`. What does it get?
  es: El Service `<app>` tiene la dirección `10.96.0.<address>`. Escalas CoreDNS a 0. Después, un pod que ya estaba corriendo ejecuta `curl <called>`. ¿Qué recibe?
options:
  page: { en: The page of the Service, es: La página del Service, shows: page of <app> }
  lookup: { en: An error from the name lookup, es: Un error al resolver el nombre, shows: esolv }
  refused: { en: A refused connection, es: Una conexión rechazada, shows: "(7)" }
run:
  - kubectl -n kube-system scale deployment coredns --replicas=0
  - sleep 8; kubectl exec client -- curl -sS -m 2 <called>
hints:
  - en: Which part of a call does CoreDNS take care of, and does this call need it?
    es: ¿De qué parte de una llamada se ocupa CoreDNS? ¿La necesita esta llamada?
note:
  en: CoreDNS only turns names into addresses, short names and full ones alike. No request passes through it. If the address works and the name does not, look at DNS.
  es: CoreDNS solo convierte nombres en direcciones, tanto los cortos como los completos. Ninguna petición pasa por él. Si funciona la dirección y no el nombre, revisa el DNS.
