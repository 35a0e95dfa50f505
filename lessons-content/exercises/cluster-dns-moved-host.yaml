title: { en: The database has moved, es: La base de datos se mudó }
skills: [cluster-dns]
study: [sleeping-typo]
minutes: 2
find: [<old>]
draw: { old new kept: 10..99 }
setup: |
  k run client --image=busybox:1.37 -- sleep infinity
  printf '        hosts {\n           192.0.2.<old> <db>.internal\n           192.0.2.<kept> <other>.internal\n           fallthrough\n        }\n' > /tmp/block
  kubectl -n kube-system get configmap coredns -o yaml | sed '/^ *ready$/r /tmp/block' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-dns
picture: [dns, configmap/kube-system/coredns]
text:
  en: The cluster's DNS knows `<db>.internal`, a database outside the cluster. That database has moved. You can test names with `nslookup` in the pod `client`.
  es: El DNS del clúster conoce `<db>.internal`, una base de datos de fuera del clúster. Esa base de datos se mudó. Puedes probar nombres con `nslookup` en el pod `client`.
goals:
  moved:
    en: "`<db>.internal` resolves only to `192.0.2.<new>`. Other names resolve as before."
    es: Que `<db>.internal` se resuelva solo a `192.0.2.<new>`, y los demás nombres, como antes.
    check:
      like: { target: configmap/kube-system/coredns, has: { data: { $has: 192.0.2.<new> } } }
      and:
        - succeeds: >-
            ask() { kubectl exec client -- nslookup $1 | grep -qwF $2; };
            ask <db>.internal. 192.0.2.<new> && ! ask <db>.internal. 192.0.2.<old> &&
            ask <other>.internal. 192.0.2.<kept> && ask kubernetes.default.svc.cluster.local. 10.96.0.1
      stableFor: 1s
hints:
  - en: CoreDNS reads its Corefile from a ConfigMap in `kube-system`. Look for the name there.
    es: CoreDNS lee su Corefile de un ConfigMap de `kube-system`. Busca ahí el nombre.
  - en: Change the address with `kubectl edit`. CoreDNS takes up to two minutes to notice; `kubectl rollout restart` is faster.
    es: Cambia la dirección con `kubectl edit`. CoreDNS tarda hasta dos minutos en notarlo; `kubectl rollout restart` es más rápido.
solutions:
  - |
    kubectl -n kube-system get configmap coredns -o yaml | sed s/192.0.2.<old>/192.0.2.<new>/ | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
note:
  en: The plugin `hosts` answers fixed names for all pods. Restarting CoreDNS after a change also proves that it can start with the new file.
  es: El plugin `hosts` responde nombres fijos a todos los pods. Reiniciar CoreDNS tras un cambio demuestra además que puede arrancar con el archivo nuevo.
