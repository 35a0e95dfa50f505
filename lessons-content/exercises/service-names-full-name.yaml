title: { en: The short name is not enough, es: El nombre corto no basta }
skills: [service-names]
study: [service-names]
minutes: 3
setup: |
  k run <service> --image=hashicorp/http-echo:1.0 -- '-text=12 items in stock'
  k expose pod <service> --port=80 --target-port=5678
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: |
  cat > <caller>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <caller>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <caller>
    template:
      metadata:
        labels:
          app: <caller>
      spec:
        containers:
        - name: <caller>
          image: curlimages/curl:8.11.1
          command: [sh, -c, 'while true; do curl -sS -m 3 \$STOCK_URL; sleep 1; done']
          env:
          - name: STOCK_URL
            value: http://<service>
        dnsPolicy: None
        dnsConfig:
          nameservers: [10.96.0.10]
        terminationGracePeriodSeconds: 1
  EOF
  k apply -f <caller>.yaml
settle: 5s
picture: [deployment/<caller>, service/<service>]
text:
  en: The pod `client` reaches the Service `<service>` by that name. The Deployment `<caller>`, from `<caller>.yaml`, asks the same DNS server and fails. Fix its URL; its DNS settings have to stay.
  es: El pod `client` llega al Service `<service>` por ese nombre. El Deployment `<caller>`, de `<caller>.yaml`, pregunta al mismo servidor DNS y falla. Corrige su URL; sus ajustes de DNS deben quedar igual.
goals:
  answered:
    en: "`<caller>` logs the stock, by a name and with its own DNS settings."
    es: Que `<caller>` escriba las existencias, usando un nombre y sus ajustes de DNS.
    check:
      log: { pods: default/<caller>-, has: in stock, within: 3s }
      and:
        - like:
            target: deployment/<caller>
            ready: true
            has: { spec: { template: { spec: { dnsPolicy: None, dnsConfig: { searches: null }, hostAliases: null, containers: { $not: { $has: "10." } } } } } }
      stableFor: 5s
hints:
  - en: A short name works because a pod tries the endings in its `/etc/resolv.conf`. Compare that file in both pods, with `kubectl exec`.
    es: Un nombre corto funciona porque el pod prueba las terminaciones de su `/etc/resolv.conf`. Compara ese archivo en los dos pods, con `kubectl exec`.
  - en: In `client`, `nslookup` prints the Service's full name after `Name:`. Put that into `STOCK_URL` with `nano`, and apply the file.
    es: En `client`, `nslookup` muestra el nombre completo del Service tras `Name:`. Ponlo en `STOCK_URL` con `nano` y aplica el archivo.
solutions:
  - |
    kubectl exec client -- cat /etc/resolv.conf
    sed -i 's|http://<service>|&.default.svc.cluster.local|' <caller>.yaml   # nano <caller>.yaml
    kubectl apply -f <caller>.yaml
alsoWrong: { ".svc.cluster.local": "" }
shortCuts: { withoutFile: right }
note:
  en: CoreDNS knows only full names, such as `<service>.default.svc.cluster.local`. The pod adds the ending to a short name, and this pod had no endings to try.
  es: CoreDNS solo conoce nombres completos, como `<service>.default.svc.cluster.local`. Es el pod quien añade la terminación a un nombre corto, y este no tenía ninguna que probar.
