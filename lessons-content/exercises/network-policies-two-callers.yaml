title: { en: Two may call, es: Dos pueden llamar }
skills: [network-policies]
study: [first-policy]
minutes: 3
find: [<store>, <key>, <ours>]
draw: { key: [team, role, group] }
cluster: "{ workers: 1, addons: { calico: true } }"
setup: |
  k run <app> --image=hashicorp/http-echo:1.0 --labels=store=<store> -- -text=<page>
  k expose pod <app> --port=80 --target-port=5678
  caller() { k run $1 --image=curlimages/curl:8.11.1 --labels=app=$1,<key>=$2 --command -- sleep infinity; }
  caller <first> <ours>; caller <second> <ours>; caller <stranger> <theirs>
  cat > example.yaml <<EOF
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: example
  spec:
    podSelector:
      matchLabels:
        app: one
    ingress:
    - from:
      - podSelector:
          matchLabels:
            app: two
  EOF
picture: [pod/<stranger>, service/<app>]
text:
  en: Every pod can call the pod `<app>`, through the Service of the same name. Limit that. You can start from `example.yaml`.
  es: Cualquier pod puede llamar al pod `<app>`, por el Service del mismo nombre. Limita ese acceso. Puedes partir de `example.yaml`.
goals:
  limited:
    en: The pods `<first>` and `<second>` reach `<app>`, and the pod `<stranger>` does not.
    es: Que `<first>` y `<second>` lleguen a `<app>`, y el pod `<stranger>` no.
    check:
      reach: { from: pod/<stranger>, to: "http://<app>/", status: 0 }
      and:
        - like: { target: pod/<stranger>, ready: true }
        - reach: { from: pod/<first>, to: "http://<app>/", says: <page> }
        - reach: { from: pod/<second>, to: "http://<app>/", says: <page> }
      stableFor: 1s
hints:
  - en: A policy knows pods only by their labels. Look for one that both callers share, with `kubectl get pods --show-labels`.
    es: Una política solo conoce a los pods por sus etiquetas. Busca una que compartan los dos pods que llaman, con `kubectl get pods --show-labels`.
  - en: The first selector names the pod to protect, and the one under `from` the callers. Change both with `nano`, and apply the file.
    es: El primer selector indica el pod protegido, y el que está bajo `from`, quién puede llamar. Cambia los dos con `nano` y aplica el archivo.
solutions:
  - |
    sed -i 's/app: one/store: <store>/; s/app: two/<key>: <ours>/' example.yaml
    kubectl apply -f example.yaml
alsoWrong: { "<key>: <ours>": "app: <first>" }
shortCuts: { withoutFile: right }
note:
  en: One shared label lets in a whole group, also pods that start later. So whoever may set labels on pods decides who gets in.
  es: Una etiqueta compartida deja entrar a todo un grupo, también a los pods que arranquen después. Por eso, quien puede poner etiquetas a los pods decide quién entra.
