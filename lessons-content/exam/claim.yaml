title: { en: A claim for a Deployment, es: Un claim para un Deployment }
certs: [CKA/volume-claims, CKA/storage-classes, CKAD/volumes]
weight: 5
study: [first-volume, database-waits]
skills: [volumes]
draw: { size: 1..5 }
cluster: "{ workers: 1, addons: { localPath: true } }"
namespace: <ns>
setup: k create deployment <app> --image=nginx:1.27
goals:
  claim:
    en: Create the PersistentVolumeClaim `<claim>` for `<size>Gi`, ReadWriteOnce, of the class `local-path`.
    es: Crea el PersistentVolumeClaim `<claim>` de `<size>Gi`, ReadWriteOnce, de la clase `local-path`.
    check:
      like: { target: pvc/<ns>/<claim>, has: { spec: { storageClassName: local-path, accessModes: { $only: [ReadWriteOnce] }, resources: { requests: { storage: <size>Gi } } } } }
  mounted:
    en: Mount it at `/<dir>` in the Deployment `<app>`, whose pod must be Ready.
    es: Móntalo en `/<dir>` en el Deployment `<app>`, cuyo pod debe quedar listo.
    check:
      like: { target: deployment/<ns>/<app>, ready: true }
      and:
        - succeeds: |
            seen=$(kubectl -n <ns> get deployment <app> -o json | jq -r '.spec.template.spec |
              (.volumes[]? | select(.persistentVolumeClaim.claimName == "<claim>").name) as $claim |
              .containers[].volumeMounts[]? | select(.name == $claim).mountPath')
            [ -n "$seen" ] ||
              found "No container of the Deployment <app> mounts the claim <claim>." "Ningún contenedor del Deployment <app> monta el claim <claim>."
            echo "$seen" | grep -qx '/*<dir>/*' ||
              found "The claim <claim> is mounted at $seen, not at /<dir>." "El claim <claim> está montado en $seen, no en /<dir>."
    diagnosis: |
      seen=$(kubectl -n <ns> get deployment <app> -o json | jq -r '.spec.template.spec |
        (.containers[].volumeMounts[]? | select(.mountPath | test("^/*<dir>/*$")).name) as $mounted |
        .volumes[] | select(.name == $mounted and .persistentVolumeClaim.claimName != "<claim>") |
        "\(.name) (\(if .persistentVolumeClaim then "claimName: " + .persistentVolumeClaim.claimName else del(.name) | keys[0] end))"')
      [ -z "$seen" ] ||
        found "At /<dir>, the Deployment <app> mounts the volume $seen. That volume needs a persistentVolumeClaim with claimName: <claim>." \
          "En /<dir>, el Deployment <app> monta el volumen $seen. Ese volumen necesita un persistentVolumeClaim con claimName: <claim>."
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <claim> }
    spec:
      storageClassName: local-path
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: <size>Gi } }
    EOF
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes:
            - { name: data, persistentVolumeClaim: { claimName: <claim> } }
          containers:
            - name: nginx
              volumeMounts: [{ name: data, mountPath: /<dir> }]'
alsoRight: { <size>Gi: $((<size> * 1024))Mi }
alsoWrong:
  <size>Gi: <size>G
  "{ name: data, persistent": "{ name: data, emptyDir: {} }\n        - { name: unused, persistent"
