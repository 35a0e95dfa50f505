title: { en: A new default StorageClass, es: Una nueva StorageClass por defecto }
certs: [CKA/storage-classes]
weight: 5
study: [database-waits, data-gone]
skills: [pending-claims]
cluster: "{ workers: 1, addons: { localPath: true } }"
goals:
  class:
    en: Create the StorageClass `<class>` with the provisioner of the class `standard`. A volume is created only when a pod needs it.
    es: Crea la StorageClass `<class>` con el provisioner de la clase `standard`. Un volumen solo se crea cuando un pod lo necesita.
    check: { like: { target: storageclass/<class>, has: { provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer } } }
  kept:
    en: Its volumes stay when their claims are deleted.
    es: Sus volúmenes se conservan cuando se borran sus claims.
    check: { like: { target: storageclass/<class>, has: { reclaimPolicy: Retain } } }
  default:
    en: Make it the only default class.
    es: Haz que sea la única clase por defecto.
    check:
      succeeds: |
        seen=$(kubectl get storageclasses | awk '/[(]default[)]/ { print $1 }' | xargs)
        [ -n "$seen" ] ||
          found "No StorageClass is the default." "Ninguna StorageClass es la predeterminada."
        [ "$seen" = <class> ] ||
          found "Marked as default: %s. It must be <class> alone." "Marcadas como predeterminadas: %s. Debe serlo solo <class>." "$seen"
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: <class>
      annotations: { storageclass.kubernetes.io/is-default-class: "true" }
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Retain
    EOF
    kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
alsoRight: { is-default-class-: is-default-class=false --overwrite }
alsoWrong: { annotate storageclass standard storageclass.kubernetes.io/is-default-class-: get storageclasses }
note:
  en: Here `kubectl get storageclass` shows `(default)` beside every class with the annotation. Since v1.37 it marks only the one in effect, so check the annotations themselves.
  es: Aquí `kubectl get storageclass` muestra `(default)` junto a cada clase con la anotación. Desde la v1.37 solo marca la que se aplica, así que revisa las propias anotaciones.
