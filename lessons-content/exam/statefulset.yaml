title: { en: A StatefulSet with its own volumes, es: Un StatefulSet con sus propios volúmenes }
certs: [CKAD/workload-types, CKAD/volumes]
weight: 7
study: [first-statefulset, lost-orders, database-waits]
skills: [statefulsets, keeping-data]
draw: { count: 2..3, size: [100, 200, 500] }
cluster: "{ workers: 1, addons: { localPath: true } }"
namespace: <ns>
setup: k run <client> --image=busybox:1.37 -- sleep infinity
goals:
  set:
    en: Create the StatefulSet `<app>` with <count> Ready replicas of `nginx:1.27`.
    es: Crea el StatefulSet `<app>` con <count> réplicas listas de `nginx:1.27`.
    check:
      like: { target: statefulset/<ns>/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "nginx:1.27" }] } } } } }
  volumes:
    en: Each pod has its own claim for `<size>Mi`, mounted at `/<dir>`.
    es: Cada pod debe tener su propio claim de `<size>Mi`, montado en `/<dir>`.
    check:
      like:
        target: statefulset/<ns>/<app>
        has:
          spec:
            volumeClaimTemplates: [{ spec: { resources: { requests: { storage: <size>Mi } } } }]
            template: { spec: { containers: [{ volumeMounts: [{ mountPath: /<dir> }] }] } }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> get statefulset <app> -o json | jq -r '.spec | .volumeClaimTemplates[].metadata.name as $claim |
              .template.spec.containers[].volumeMounts[]? | select(.name == $claim).mountPath')
            [ -n "$seen" ] ||
              found "No container mounts the claim: /<dir> is another volume." "Ningún contenedor monta el claim: /<dir> es otro volumen."
            echo "$seen" | grep -qx '/*<dir>/*' ||
              found "The claim is mounted at $seen, not at /<dir>." "El claim está montado en $seen, no en /<dir>."
  names:
    en: Create the headless Service `<service>`, so that the pod `<client>` reaches `http://<app>-0.<service>`.
    es: Crea el Service headless `<service>`, de modo que el pod `<client>` llegue a `http://<app>-0.<service>`.
    check:
      like: { target: service/<ns>/<service>, has: { spec: { clusterIP: None } } }
      and: [{ reach: { from: pod/<ns>/<client>, to: "http://<app>-0.<service>/" } }]
    diagnosis: |
      kubectl -n <ns> get service <service> && seen=$(kubectl -n <ns> get statefulset <app> -o jsonpath='{.spec.serviceName}') || exit
      [ "$seen" = <service> ] ||
        found "As its serviceName, the StatefulSet has %s, not <service>, so <app>-0.<service> does not resolve." \
          "Como serviceName, el StatefulSet tiene %s, no <service>, así que <app>-0.<service> no se resuelve." "$seen"
      kubectl -n <ns> get endpointslices -l kubernetes.io/service-name=<service> -o jsonpath='{..targetRef.name}' | grep -q <app>-0 ||
        found "The pod <app>-0 is no endpoint of the Service <service>, which selects %s." \
          "El pod <app>-0 no es un endpoint del Service <service>, que selecciona %s." "$(kubectl -n <ns> describe service <service> | sed -n 's/^Selector://p')"
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: Service
    metadata: { name: <service> }
    spec: { clusterIP: None, selector: { app: <app> } }
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <app> }
    spec:
      serviceName: <service>
      replicas: <count>
      selector: { matchLabels: { app: <app> } }
      template:
        metadata: { labels: { app: <app> } }
        spec:
          containers:
            - name: web
              image: nginx:1.27
              volumeMounts: [{ name: data, mountPath: /<dir> }]
      volumeClaimTemplates:
        - metadata: { name: data }
          spec:
            accessModes: [ReadWriteOnce]
            resources: { requests: { storage: <size>Mi } }
    EOF
alsoWrong: { "serviceName: <service>": "serviceName: <app>" }
