title: { en: Restore etcd from a snapshot, es: Restaurar etcd desde un snapshot }
certs: [CKA/components, CKA/life-cycle]
weight: 8
study: [etcd-yesterday, good-backup]
skills: [etcd-backup]
draw: { code: 1000..9999 }
host: cp-1
settle: 2s
setup: |
  k create configmap <lost> --from-literal=licence=<code>
  ssh cp-1 etcdctl snapshot save /opt/<name>.db
breaks: |
  k delete configmap <lost>
  k create configmap <later>
text:
  en: The ConfigMap `<lost>` in the namespace `default` was deleted by mistake. The snapshot `/opt/<name>.db` still has it.
  es: El ConfigMap `<lost>` del namespace `default` se borró por error. El snapshot `/opt/<name>.db` todavía lo tiene.
goals:
  restored:
    en: Restore the whole cluster from the snapshot. The API server must serve the restored data.
    es: Restaura todo el clúster desde el snapshot. El API server debe servir los datos restaurados.
    check:
      succeeds: |
        kubectl -n default get configmaps > /tmp/maps ||
          found "The command kubectl says %s." "El comando kubectl dice %s."
        grep -q <lost> /tmp/maps ||
          found "The API server does not serve the data of the snapshot: the ConfigMap <lost> is missing." \
            "El API server no sirve los datos del snapshot: falta el ConfigMap <lost>."
        ! grep -q <later> /tmp/maps ||
          found "The API server still serves the ConfigMap <later>, which is newer than the snapshot." \
            "El API server todavía sirve el ConfigMap <later>, que es posterior al snapshot."
      and:
        - like: { target: configmap/<lost>, has: { data: { licence: <code> } } }
        # A ConfigMap that was created by hand has another uid.
        - succeeds: |
            uid=$(kubectl -n default get configmap <lost> -o jsonpath='{.metadata.uid}') && ssh cp-1 grep -q $uid /opt/<name>.db ||
              found "The ConfigMap <lost> was not restored: its uid is not in /opt/<name>.db." \
                "El ConfigMap <lost> no se restauró: su uid no está en /opt/<name>.db."
    diagnosis: |
      maps=$(kubectl -n default get configmaps) && [[ $maps != *<lost>* ]] || exit
      seen=$(ssh cp-1 cat /etc/kubernetes/manifests/etcd.yaml | grep -oE '(--data-dir=|mountPath: |path: )/.*' | grep -vE 'pki|/(livez|readyz|health)')
      found "The ConfigMap <lost> of the snapshot is missing. For its data, the manifest of etcd has %s." \
        "Falta el ConfigMap <lost> del snapshot. Para sus datos, el manifiesto de etcd tiene %s." "$seen"
solutions:
  - |
    ssh cp-1
    mkdir /root/stopped && mv /etc/kubernetes/manifests/*.yaml /root/stopped
    sleep 40
    mv /var/lib/etcd /var/lib/etcd.old
    peer=https://192.168.56.11:2380
    etcdutl snapshot restore /opt/<name>.db --data-dir /var/lib/etcd --name cp-1 --initial-cluster cp-1=$peer --initial-advertise-peer-urls $peer --bump-revision 1000000000 --mark-compacted
    mv /root/stopped/*.yaml /etc/kubernetes/manifests
    exit
  - |
    ssh cp-1 etcdutl snapshot restore /opt/<name>.db --data-dir /var/lib/restored
    ssh cp-1 "sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml"
    sleep 60
    ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'
decoys:
  - kubectl create configmap <lost> --from-literal=licence=<code>; kubectl delete configmap <later>
  - ssh cp-1 etcdutl snapshot restore /opt/<name>.db --data-dir /var/lib/restored
note:
  en: Stop the API server before you restore. The member’s name and peer URL are in etcd’s manifest. The higher revision makes all clients drop their caches and list again.
  es: Detén el API server antes de restaurar. El nombre y la URL de peer del miembro están en el manifiesto de etcd. La revisión más alta hace que todos los clientes descarten su caché y vuelvan a listar.
