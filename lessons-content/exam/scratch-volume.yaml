title: { en: Ephemeral volumes, es: Volúmenes efímeros }
certs: [CKAD/volumes]
weight: 5
study: [first-volume, pods-sent-away]
skills: [volumes]
draw: { size: [32, 64, 128] }
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27
text:
  en: Change the Deployment `<app>`.
  es: Modifica el Deployment `<app>`.
goals:
  cache:
    en: Mount an emptyDir named `cache` at `/<cache>`. It is kept in memory, and limited to `<size>Mi`.
    es: Monta un emptyDir llamado `cache` en `/<cache>`. Se guarda en memoria y está limitado a `<size>Mi`.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has:
          spec:
            template:
              spec:
                volumes: [{ name: cache, emptyDir: { medium: Memory, sizeLimit: <size>Mi } }]
                containers: [{ volumeMounts: [{ name: cache, mountPath: /<cache> }] }]
  name:
    en: Use the downward API, so that the file `/etc/<info>/name` holds the name of the pod.
    es: Usa la downward API para que el archivo `/etc/<info>/name` contenga el nombre del pod.
    check:
      like: { target: deployment/<ns>/<app>, has: { spec: { template: { spec: { volumes: { $has: metadata.name } } } } } }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> exec deployment/<app> -- cat /etc/<info>/name)
            echo "$seen" | grep -q ^<app>- ||
              found "In the pod, reading /etc/<info>/name gives %s." "En el pod, leer /etc/<info>/name da %s." "$seen"
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      seen=$(read_spec '. as $pod | .volumes[]? as $volume | $volume.downwardAPI.items[]? as $item |
        $pod.containers[].volumeMounts[]? | select(.name == $volume.name and .subPath == null) | "\(.mountPath | rtrimstr("/"))/\($item.path) (\($item.fieldRef.fieldPath))"')
      [ -n "$seen" ] && [[ $seen != *'/etc/<info>/name (metadata.name)'* ]] &&
        found "The downward API gives %s, not /etc/<info>/name (metadata.name)." \
          "La downward API da %s, no /etc/<info>/name (metadata.name)." "$seen"
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes:
            - { name: cache, emptyDir: { medium: Memory, sizeLimit: <size>Mi } }
            - name: info
              downwardAPI:
                items: [{ path: name, fieldRef: { fieldPath: metadata.name } }]
          containers:
            - name: nginx
              volumeMounts:
                - { name: cache, mountPath: /<cache> }
                - { name: info, mountPath: /etc/<info> }'
alsoRight: { "mountPath: /<cache>": "mountPath: /<cache>/" }
alsoWrong: { metadata.name: metadata.namespace }
