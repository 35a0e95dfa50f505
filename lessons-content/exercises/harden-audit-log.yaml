title: { en: Who read the Secrets?, es: ¿Quién leyó los Secrets? }
skills: [hardening]
study: [full-diary]
hardening: 12
minutes: 5
draw: { days: 7..30 }
settle: 35s
setup: |
  ssh cp-1 bash <<'SCRIPT'
  mkdir -p /etc/kubernetes/audit /var/log/kubernetes
  cat > /etc/kubernetes/audit/policy.yaml <<EOF
  apiVersion: audit.k8s.io/v1
  kind: Policy
  rules:
    - level: RequestResponse
      resources: [{ group: "", resources: [pods] }]
  EOF
  sed -i -e 's|^    volumeMounts:|&\n    - mountPath: /etc/kubernetes/audit\n      name: audit-policy\n      readOnly: true\n    - mountPath: /var/log/kubernetes\n      name: audit-log|' \
    -e 's|^  volumes:|&\n  - hostPath:\n      path: /etc/kubernetes/audit\n    name: audit-policy\n  - hostPath:\n      path: /var/log/kubernetes\n    name: audit-log|' \
    /etc/kubernetes/manifests/kube-apiserver.yaml
  SCRIPT
picture: [control-plane]
text:
  en: The API server on `cp-1` keeps no audit log. Its pod already mounts `/var/log/kubernetes`, and a sample policy, `/etc/kubernetes/audit/policy.yaml`. The levels of a rule are `None`, `Metadata`, `Request` and `RequestResponse`. Use `--audit-policy-file`, `--audit-log-path` and `--audit-log-maxage`.
  es: El API server de `cp-1` no lleva log de auditoría. Su pod ya monta `/var/log/kubernetes` y la policy `/etc/kubernetes/audit/policy.yaml`. Los niveles son `None`, `Metadata`, `Request` y `RequestResponse`. Usa `--audit-policy-file`, `--audit-log-path` y `--audit-log-maxage`.
goals:
  secrets:
    en: "`/var/log/kubernetes/audit.log` records requests for Secrets, without their data, and no others."
    es: Que `/var/log/kubernetes/audit.log` registre las peticiones de Secrets, sin sus datos, y ninguna otra.
    check:
      setting: { of: cp-1/kube-apiserver, name: --audit-log-path, not: <none> }
      and:
        - succeeds: >-
            for kind in secret pod configmap deployment; do kubectl get $kind audit-probe; done; sleep 1;
            ssh cp-1 grep audit-probe /var/log/kubernetes/audit.log |
            jq -r '.objectRef.resource + " " + .level' | sort -u | xargs | grep -qx 'secrets Metadata'
      stableFor: 1s
  kept:
    en: The API server keeps old audit logs for <days> days.
    es: Que el API server conserve <days> días los logs de auditoría antiguos.
    check:
      setting: { of: cp-1/kube-apiserver, name: --audit-log-maxage, equals: <days> }
      and: [{ like: { target: pod/kube-system/kube-apiserver-cp-1, ready: true } }]
      stableFor: 1s
hints:
  - en: Change the policy first, because the API server reads it only when it starts. Only `Metadata` records a request without any body. What matches no rule is not recorded.
    es: Cambia primero la policy, porque el API server solo la lee al arrancar. Solo `Metadata` registra una petición sin ningún cuerpo. Lo que no coincide con ninguna regla no se registra.
  - en: The flags go into the API server's file in `/etc/kubernetes/manifests`.
    es: Los flags van en el archivo del API server, en `/etc/kubernetes/manifests`.
  - en: If you change the policy afterwards, end the API server's container with `crictl stop`. The kubelet starts it again.
    es: Si cambias la policy después, detén el contenedor del API server con `crictl stop`. El kubelet lo vuelve a arrancar.
solutions:
  - |
    ssh cp-1
    cd /etc/kubernetes
    sed -i -e s/RequestResponse/Metadata/ -e s/pods/secrets/ audit/policy.yaml
    sed -i 's|- kube-apiserver$|&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log\n    - --audit-log-maxage=<days>|' manifests/kube-apiserver.yaml
    exit
note:
  en: The first rule that matches a request sets its level. Above `Metadata`, the log would contain the Secrets themselves.
  es: La primera regla que coincide con una petición fija su nivel. Por encima de `Metadata`, el log contendría los propios Secrets.
