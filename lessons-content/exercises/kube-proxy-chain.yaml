title: { en: Find a Service in the rules, es: Encontrar un Service en las reglas }
skills: [kube-proxy]
study: [kube-proxy, after-the-reboot]
minutes: 2
draw: { port second: 8001..8099, host: 100..199 }
settle: 6s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=2
  k create service clusterip <app> --clusterip=10.96.0.<host> --tcp=<port>:80,<second>:80
picture: [service/<app>, deployment/<app>]
text:
  en: kube-proxy writes one iptables chain, `KUBE-SVC-…`, for each port of a Service. Look at the rules of `node-1`, and answer in a file on `laptop`.
  es: kube-proxy escribe una cadena de iptables, `KUBE-SVC-…`, por cada puerto de un Service. Mira las reglas de `node-1` y responde en un archivo de `laptop`.
goals:
  chain:
    en: "`/opt/answer` holds the name of the chain for port <port> of the Service `<app>`."
    es: Que `/opt/answer` contenga el nombre de la cadena del puerto <port> del Service `<app>`.
    check:
      succeeds: >-
        [ "$(xargs < /opt/answer)" = "$(ssh node-1 iptables-save -t nat | grep 'KUBE-SERVICES.*--dport <port> ' | grep -o 'KUBE-SVC-.*')" ] && [ -s /opt/answer ]
      stableFor: 1s
hints:
  - { en: "`iptables-save` prints the rules of a machine. Those of Services are in the table `nat`.", es: "`iptables-save` muestra las reglas de una máquina. Las de los Services están en la tabla `nat`." }
  - { en: Search for the port with `grep`. The name after `-j` is the chain to which the rule jumps., es: Busca el puerto con `grep`. El nombre que sigue a `-j` es la cadena a la que salta la regla. }
solutions:
  - ssh node-1 iptables-save -t nat | grep 'KUBE-SERVICES.*dport <port>' | grep -o 'KUBE-SVC-.*' > /opt/answer
alsoWrong: { "dport <port>": "dport <second>" }
note:
  en: "`KUBE-SERVICES` matches the address and port of a Service. Its `KUBE-SVC` chain picks an endpoint at random, and a `KUBE-SEP` chain puts in that pod's address. The mode nftables, planned as the default in v1.40, has other chains."
  es: "`KUBE-SERVICES` reconoce la dirección y el puerto de un Service. Su cadena `KUBE-SVC` elige un endpoint al azar, y una cadena `KUBE-SEP` pone la dirección de ese pod. El modo nftables, previsto como predeterminado en la v1.40, tiene otras cadenas."
