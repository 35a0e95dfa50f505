area: storage
causes:
  mount-path:
    study: [data-gone]
    skills: [keeping-data]
    weight: 2
    subject: StatefulSet/<namespace>/<store>
    marks: { en: volume is at <path>; data goes elsewhere, es: volumen en <path>; los datos van aparte }
    draw: { path: [/mnt/data, /srv/storage] }
    log: { en: "paths follow the company's convention", es: "las rutas siguen la convención de la empresa" }
    breaks: "k patch statefulset <store> --type=json -p '[{op: replace, path: /spec/template/spec/containers/0/volumeMounts/0/mountPath, value: <path>}]'"
    settle: 30s
    look: k describe statefulset <store>
    shows: <path>
    en: The volume of `<store>` was mounted at `<path>`, and the database keeps its files in `<storeData>`. It began anew in an empty directory; the data stayed on the volume.
    es: El volumen de `<store>` se montaba en `<path>`, y la base de datos guarda sus archivos en `<storeData>`. Empezó de cero en un directorio vacío; los datos seguían en el volumen.
    solutions: [["k patch statefulset <store> --type=json -p '[{op: replace, path: /spec/template/spec/containers/0/volumeMounts/0/mountPath, value: <storeData>}]'"]]
  sub-path:
    study: [data-gone]
    skills: [keeping-data]
    weight: 2
    subject: StatefulSet/<namespace>/<store>
    marks: { en: subPath <folder> hides the old data, es: subPath <folder> oculta los datos anteriores }
    draw: { folder: [files, primary] }
    log: { en: "room made for backups", es: "se hizo sitio para las copias de seguridad" }
    breaks: "k patch statefulset <store> --type=json -p '[{op: add, path: /spec/template/spec/containers/0/volumeMounts/0/subPath, value: <folder>}]'"
    settle: 30s
    look: k get statefulset <store> -o yaml
    shows: "subPath: <folder>"
    en: "With `subPath: <folder>`, `<store>` saw only a new, empty folder of its volume. The old files were one level above."
    es: "Con `subPath: <folder>`, `<store>` solo veía una carpeta nueva y vacía de su volumen. Los archivos antiguos estaban un nivel más arriba."
    solutions: [["k patch statefulset <store> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/volumeMounts/0/subPath}]'"]]
  empty-dir:
    study: [data-gone]
    skills: [keeping-data]
    weight: 2
    subject: StatefulSet/<namespace>/<store>
    marks: { en: "mounts the emptyDir scratch, not its claim", es: "monta el emptyDir scratch, no su claim" }
    log: { en: "a setting from the load test tried out", es: "probado un ajuste de la prueba de carga" }
    breaks: |
      k patch statefulset <store> -p 'spec: {template: {spec: {volumes: [{name: scratch, emptyDir: {}}], containers: [{name: <store>, volumeMounts: [{name: scratch, mountPath: <storeData>}]}]}}}'
    settle: 30s
    look: k describe statefulset <store>
    shows: from scratch
    en: "`<store>` mounted the `emptyDir` volume `scratch` instead of its claim `data`. Such a volume begins empty in every pod."
    es: "`<store>` montaba el volumen `emptyDir` `scratch` en vez de su claim `data`. Un volumen así empieza vacío en cada pod."
    solutions: [["k patch statefulset <store> -p 'spec: {template: {spec: {containers: [{name: <store>, volumeMounts: [{name: data, mountPath: <storeData>}]}]}}}'"]]
  read-only-mount:
    study: [last-words]
    skills: [volumes]
    subject: StatefulSet/<namespace>/<store>
    marks: { en: data volume is mounted readOnly, es: el volumen de datos se monta con readOnly }
    log: { en: "security review: write access checked everywhere", es: "revisión de seguridad: revisados los accesos de escritura" }
    breaks: "k patch statefulset <store> --type=json -p '[{op: add, path: /spec/template/spec/containers/0/volumeMounts/0/readOnly, value: true}]'"
    look: k describe statefulset <store>
    shows: from data (ro)
    en: The data volume of `<store>` was mounted read-only, so the database could not start. A StatefulSet does not replace a pod that is not Ready, so you delete it.
    es: El volumen de datos de `<store>` se montaba en solo lectura, y la base de datos no podía arrancar. Un StatefulSet no sustituye un pod que no está listo, así que hay que borrarlo.
    solutions: [["k patch statefulset <store> --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/volumeMounts/0/readOnly}]'", k delete pod <store>-0]]
  host-path:
    study: [one-node-refuses]
    skills: [volumes]
    subject: Deployment/<namespace>/<app>
    marks: { en: hostPath <path> exists on no node, es: hostPath <path> no existe en ningún nodo }
    draw: { path: [/var/log/apps, /srv/audit] }
    log: { en: "support: logs should outlive their pods", es: "soporte: los logs deben sobrevivir a sus pods" }
    breaks: "k patch deployment <app> -p 'spec: {template: {spec: {volumes: [{name: logs, hostPath: {path: <path>, type: Directory}}], containers: [{name: <app>, volumeMounts: [{name: logs, mountPath: /logs}]}]}}}'"
    look: k get deployment <app> -o jsonpath='{.spec.template.spec.volumes}'
    shows: '"Directory"'
    en: "`<app>` mounted `<path>` from its node with the type `Directory`. That type needs the directory to exist, and no node has it."
    es: "`<app>` montaba `<path>` de su nodo con el tipo `Directory`. Ese tipo exige que el directorio exista, y ningún nodo lo tiene."
    solutions: [["k patch deployment <app> -p 'spec: {template: {spec: {volumes: [{name: logs, hostPath: {path: <path>, type: DirectoryOrCreate}}]}}}'"]]
  claim-missing:
    study: [claim-pending]
    skills: [pending-claims]
    subject: StatefulSet/<namespace>/<store>
    marks: { en: wants claim backup-<store>; it is backups, es: pide el claim backup-<store>; se llama backups }
    log: { en: "<store>: first step towards nightly backups", es: "<store>: primer paso hacia las copias nocturnas" }
    breaks: |
      k create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
      k patch statefulset <store> -p 'spec: {template: {spec: {volumes: [{name: backup, persistentVolumeClaim: {claimName: backup-<store>}}]}}}'
    look: k describe statefulset <store>
    shows: backup-<store>
    en: "`<store>` asked for the claim `backup-<store>`, and the claim is called `backups`. The scheduler places no pod whose claim is missing."
    es: "`<store>` pedía el claim `backup-<store>`, y el claim se llama `backups`. El scheduler no coloca un pod al que le falta un claim."
    solutions: [["k patch statefulset <store> -p 'spec: {template: {spec: {volumes: [{name: backup, persistentVolumeClaim: {claimName: backups}}]}}}'", k delete pod <store>-0]]
  claim-class:
    study: [database-waits]
    skills: [pending-claims]
    subject: StatefulSet/<namespace>/<store>
    marks: { at: PersistentVolumeClaim/<namespace>/archive, en: claim archive wants the missing class <class>, es: "el claim archive pide <class>, que no existe" }
    draw: { class: [gp3, fast-ssd, premium] }
    log: { en: "an archive for old records, as in the cloud", es: "un archivo para los registros antiguos, como en la nube" }
    breaks: |
      k create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: archive}, spec: {storageClassName: <class>, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
      k patch statefulset <store> -p 'spec: {template: {spec: {volumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]}}}'
    look: k get pvc
    shows: <class>
    en: The new claim `archive` of `<store>` asked for the StorageClass `<class>`, which this cluster lacks. The class of a claim cannot be changed, so you replace the claim.
    es: El nuevo claim `archive` de `<store>` pedía la StorageClass `<class>`, que este clúster no tiene. La clase de un claim no se puede cambiar, así que hay que sustituirlo.
    solutions:
      - - k delete pvc archive
        - "k create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: archive}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'"
