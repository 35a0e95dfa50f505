title: { en: Reserve a node, es: Reservar un nodo }
certs: [CKA/pod-placement]
weight: 6
study: [zero-of-four, fits-nowhere]
skills: [placement]
draw: { node: [node-1, node-2], count: 2..4 }
cluster: "workers: 2"
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27 --replicas=<count>
goals:
  node:
    en: Give `<node>` the label `team=<team>` and the taint `team=<team>:NoSchedule`.
    es: Ponle a `<node>` la etiqueta `team=<team>` y el taint `team=<team>:NoSchedule`.
    check:
      like: { target: node/<node>, has: { metadata: { labels: { team: <team> } }, spec: { taints: [{ key: team, value: <team>, effect: NoSchedule }] } } }
  pods:
    en: Make all pods of the Deployment `<app>` run there. Select the node by that label, not by its name.
    es: Haz que todos los pods del Deployment `<app>` corran allí. Elige el nodo por esa etiqueta, no por su nombre.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                nodeName: null
                $not: { $has: <node> }
                tolerations:
                  - effect: { $any: [NoSchedule, null] }
                    $any: [{ key: team, value: <team> }, { key: { $any: [team, null] }, operator: Exists }]
                $any:
                  - nodeSelector: { team: <team> }
                  - affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { $has: <team> } } }
      and: [{ containers: { pods: <ns>/<app>-, host: <node>, count: <count> } }]
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      read_spec 'tostring | contains("<node>")' &&
        found "The pods select <node> by its name, and must use only the label team=<team>." \
          "Los pods eligen <node> por su nombre, y solo deben usar la etiqueta team=<team>."
      seen=$(read_spec '[.tolerations[]? | "\(.key // "*")=\(if .operator == "Exists" then "*" else .value // "" end):\(.effect // "*")"] | join(" ")')
      echo "$seen" | grep -qE '(^| )(team|[*])=(<team>|[*]):(NoSchedule|[*])' ||
        found "The pods do not tolerate the taint team=<team>:NoSchedule. They tolerate %s." \
          "Los pods no toleran el taint team=<team>:NoSchedule. Toleran %s." "$seen"
      read_spec '.nodeSelector // .affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution' ||
        found "The pods may run on other nodes too: they have no nodeSelector and no required node affinity for team=<team>." \
          "Los pods también pueden correr en otros nodos: no tienen nodeSelector ni node affinity obligatoria para team=<team>."
solutions:
  - |
    kubectl label node <node> team=<team>
    kubectl taint node <node> team=<team>:NoSchedule
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          nodeSelector: { team: <team> }
          tolerations: [{ key: team, value: <team>, effect: NoSchedule }]'
alsoRight:
  "nodeSelector: { team: <team> }": "affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: team, operator: In, values: [<team>] }] }] } } }"
alsoWrong: { "nodeSelector: { team: <team> }": "nodeName: <node>", "key: team": "key: other" }
