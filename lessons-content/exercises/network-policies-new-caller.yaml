title: { en: The newcomer is locked out, es: El recién llegado no puede entrar }
skills: [network-policies]
study: [first-policy]
minutes: 2
find: [<ours>]
draw: { key: [team, role, access] }
cluster: "{ workers: 1, addons: { calico: true } }"
breaks: |
  k run <app> --image=hashicorp/http-echo:1.0 --labels=app=<app> -- -text=<page>
  k expose pod <app> --port=80 --target-port=5678
  k run <caller> --image=curlimages/curl:8.11.1 --labels=app=<caller> --command -- sleep infinity
  allow() {
    echo "{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: $1 }, spec: { podSelector: { matchLabels: { app: $2 } }, ingress: [{ from: [{ podSelector: { matchLabels: { <key>: $3 } } }] }] } }" | k create -f -
  }
  allow <first> <app> <ours>; allow <second> <elsewhere> <theirs>
picture: [pod/<caller>, service/<app>]
text:
  en: The new pod `<caller>` has permission to call `<app>`, but its calls time out. The NetworkPolicies belong to another team, so you may not change, add or remove any. Get it through.
  es: El nuevo pod `<caller>` tiene autorización para llamar a `<app>`, pero sus llamadas agotan el tiempo. Las NetworkPolicies son de otro equipo, así que no puedes cambiar, añadir ni quitar ninguna. Haz que pase.
goals:
  reached:
    en: "`<caller>` reaches `<app>`, which the same policies still protect."
    es: Que `<caller>` llegue a `<app>`, protegido por las mismas políticas.
    check:
      reach: { from: pod/<caller>, to: "http://<app>/", says: <page> }
      and:
        - endpoints: { target: service/<app>, of: [pod/<app>] }
        - like: { target: pod/<app>, has: { metadata: { labels: { app: <app> } } } }
        - objects: { kind: networkpolicies, count: 2 }
        - objects:
            kind: networkpolicies
            where:
              spec:
                $any:
                  - { podSelector: { matchLabels: { app: <app> } }, policyTypes: [Ingress], ingress: { $only: [{ from: { $only: [{ podSelector: { matchLabels: { <key>: <ours> } } }] } }] } }
                  - { podSelector: { matchLabels: { app: <elsewhere> } }, ingress: { $only: [{ from: { $only: [{ podSelector: { matchLabels: { <key>: <theirs> } } }] } }] } }
            count: 2
      stableFor: 1s
hints:
  - en: Which policy protects `<app>`, and whom does it let in? Read `kubectl describe networkpolicies`.
    es: ¿Qué política protege a `<app>`, y a quién deja entrar? Lee `kubectl describe networkpolicies`.
  - en: A policy knows pods only by their labels. Give the caller the one that it lacks, with `kubectl label`.
    es: Una política solo conoce a los pods por sus etiquetas. Ponle al pod que llama la que le falta, con `kubectl label`.
solutions:
  - |
    kubectl describe networkpolicies
    kubectl label pod <caller> <key>=<ours>
decoys:
  - kubectl delete networkpolicy <first>
note:
  en: The policy admits every pod with `<key>=<ours>`, from the moment that it has the label. Neither the policy nor the pod needs a restart.
  es: La política admite a todo pod con `<key>=<ours>`, desde el momento en que tiene la etiqueta. No hace falta reiniciar nada.
