title: { en: A pod that the API refuses, es: Un pod al que la API rechaza }
skills: [service-accounts]
study: [after-an-hour]
minutes: 3
find: [<account>]
draw:
  fault:
    - '{ serviceAccountName: default, serviceAccount: default }'
    - '{ serviceAccountName: <other>, serviceAccount: <other> }'
    - '{ automountServiceAccountToken: false }'
settle: 6s
setup: |
  for name in <account> <other>; do k create serviceaccount $name; done
  k create configmap <config> --from-literal=open=yes
  k create role <role> --verb=get --resource=configmaps
  k create rolebinding <role> --role=<role> --serviceaccount=default:<account>
  k create -f - <<'EOF'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app> }
  spec:
    replicas: 0
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        serviceAccountName: <account>
        terminationGracePeriodSeconds: 1
        containers:
          - name: reader
            image: curlimages/curl:8.11.1
            command:
              - sh
              - -c
              - |
                DIR=/var/run/secrets/kubernetes.io/serviceaccount
                while true; do
                  curl -s --cacert $DIR/ca.crt -H "Authorization: Bearer $(cat $DIR/token)" \
                    https://kubernetes.default.svc/api/v1/namespaces/default/configmaps/<config> | grep -E '"(message|open)"'
                  sleep 10
                done
  EOF
breaks: |
  k patch deployment <app> -p 'spec: { replicas: 1, template: { spec: <fault> } }'
picture: [deployment/<app>]
text:
  en: The Deployment `<app>` should read the ConfigMap `<config>` through the API, and log its key `open`. It does not. The rights in this namespace are correct, so leave them as they are.
  es: El Deployment `<app>` debería leer el ConfigMap `<config>` por la API, y escribir su clave `open` en el log. No lo hace. Los permisos de este namespace son correctos, así que no los cambies.
goals:
  reads:
    en: The pod of `<app>` reads the ConfigMap, and no account has new rights.
    es: Que el pod de `<app>` lea el ConfigMap, sin dar permisos nuevos a nadie.
    check:
      log: { pods: default/<app>-, has: '"open"' }
      and:
        - succeeds: kubectl logs deployment/<app> --tail=1 | grep -q '"open"'
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { serviceAccountName: <account> } } } } }
        - rights: { as: "system:serviceaccount:default:<account>", only: [{ verbs: [get], resources: [configmaps] }] }
        - rights: { as: "system:serviceaccount:default:default", only: [] }
        - rights: { as: "system:serviceaccount:default:<other>", only: [] }
      stableFor: 1s
hints:
  - en: Read the pod's log. Does it have a token, and which user does the API server see?
    es: Lee el log del pod. ¿Tiene un token, y qué usuario ve el API server?
  - en: "`get rolebindings -o wide` shows who has the right. Compare it with `serviceAccountName` and `automountServiceAccountToken` in the Deployment."
    es: "`get rolebindings -o wide` muestra quién tiene el permiso. Compáralo con `serviceAccountName` y `automountServiceAccountToken` en el Deployment."
solutions:
  - |
    kubectl logs deployment/<app> --tail=2
    kubectl get rolebindings -o wide
    kubectl patch deployment <app> -p 'spec: { template: { spec: { serviceAccountName: <account>, automountServiceAccountToken: true } } }'
decoys:
  - kubectl create rolebinding everybody --role=<role> --group=system:serviceaccounts
note:
  en: A pod calls the API as the ServiceAccount in `serviceAccountName`, and only if its token is mounted. A 403 names the account that the API server saw.
  es: Un pod llama a la API con la ServiceAccount de `serviceAccountName`, y solo si su token está montado. Un 403 nombra la cuenta que vio el API server.
