title: { en: Three findings of an audit, es: Tres hallazgos de una auditoría }
skills: [hardening]
study: [leaked-secrets]
hardening: 10
minutes: 5
draw:
  opening: ["/anonymous:/,/enabled:/ s/false/true/", "s/mode: Webhook/mode: AlwaysAllow/"]
settle: 50s
setup: |
  ssh node-1 "sed -i '<opening>' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
  ssh cp-1 sed -i -e /--client-cert-auth/d -e /--trusted-ca-file/d /etc/kubernetes/manifests/etcd.yaml
  ssh cp-1 sed -i /--enable-admission-plugins/d /etc/kubernetes/manifests/kube-apiserver.yaml
picture: [control-plane]
text:
  en: An audit found unsafe settings in three components. The kubelet of `node-1` reads `/var/lib/kubelet/config.yaml` at each `systemctl restart`. etcd and the API server have their flags, such as `--enable-admission-plugins`, in `/etc/kubernetes/manifests` on `cp-1`.
  es: Una auditoría encontró ajustes inseguros en tres componentes. El kubelet de `node-1` lee `/var/lib/kubelet/config.yaml` en cada `systemctl restart`. etcd y el API server tienen sus flags, como `--enable-admission-plugins`, en `/etc/kubernetes/manifests`, en `cp-1`.
goals:
  kubelet:
    en: The kubelet refuses anonymous requests, and authorizes the others in the mode `Webhook`.
    es: Que el kubelet rechace las peticiones anónimas y autorice las demás en modo `Webhook`.
    check:
      setting: { of: node-1/kubelet, name: authentication.anonymous.enabled, equals: "false" }
      and: [{ setting: { of: node-1/kubelet, name: authorization.mode, equals: Webhook } }]
      stableFor: 1s
  etcd:
    en: etcd accepts only clients with a certificate from its own CA.
    es: Que etcd solo acepte clientes con un certificado de su propia CA.
    check:
      setting: { of: cp-1/etcd, name: --trusted-ca-file, equals: /etc/kubernetes/pki/etcd/ca.crt }
      and: [{ succeeds: "! ssh cp-1 curl -sk -m 2 https://127.0.0.1:2379/version" }, { apiWritable: true }]
      stableFor: 1s
  plugin:
    en: The API server runs the admission plugin `NodeRestriction`.
    es: Que el API server ejecute el plugin de admisión `NodeRestriction`.
    check:
      setting: { of: cp-1/kube-apiserver, name: --enable-admission-plugins, has: NodeRestriction }
      and:
        - succeeds: kubectl --as=system:node:node-1 --as-group=system:nodes label node node-1 node-restriction.kubernetes.io/probe=1 --dry-run=server 2>&1 | grep -q 'not allowed to'
      stableFor: 1s
hints:
  - en: In the kubelet's file, read `authentication` and `authorization`. The kubelet reads it only when it starts, so restart it with `systemctl`.
    es: En el archivo del kubelet, lee `authentication` y `authorization`. El kubelet solo lo lee al arrancar, así que reinícialo con `systemctl`.
  - en: etcd needs `--client-cert-auth` and `--trusted-ca-file`. Its flags that begin with `--peer-` show the values.
    es: etcd necesita `--client-cert-auth` y `--trusted-ca-file`. Sus flags que empiezan por `--peer-` muestran los valores.
  - en: The API server takes `--enable-admission-plugins`. A static pod restarts when its file changes, which can take a minute.
    es: El API server acepta `--enable-admission-plugins`. Un static pod se reinicia cuando cambia su archivo, y eso puede tardar un minuto.
solutions:
  - |
    ssh node-1
    sed -i -e '/anonymous:/,/enabled:/ s/true/false/' -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml
    systemctl restart kubelet
    exit
    ssh cp-1
    cd /etc/kubernetes/manifests
    sed -i 's|- etcd$|&\n    - --client-cert-auth=true\n    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt|' etcd.yaml
    sed -i 's|- kube-apiserver$|&\n    - --enable-admission-plugins=NodeRestriction|' kube-apiserver.yaml
    exit
note:
  en: The ports of the kubelet and of etcd lead around the API server, its RBAC and its audit log. `NodeRestriction` lets a kubelet change only its own node and pods.
  es: Los puertos del kubelet y de etcd esquivan el API server, su RBAC y su log de auditoría. Con `NodeRestriction`, un kubelet solo puede cambiar su propio nodo y sus pods.
