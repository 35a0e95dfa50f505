title: { en: Manifests with removed APIs, es: Manifiestos con API eliminadas }
certs: [CKAD/api-deprecations]
weight: 5
study: [no-matches, after-the-upgrade]
skills: [manifests]
draw: { port: 8001..8099, hour: 13..23 }
namespace: <ns>
settle: 0s
setup: |
  cat > /opt/<file>.yaml <<EOF
  apiVersion: batch/v1beta1
  kind: CronJob
  metadata:
    name: <cron>
    namespace: <ns>
  spec:
    schedule: "0 <hour> * * *"
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: report
                image: busybox:1.37
                command: [date]
  ---
  apiVersion: networking.k8s.io/v1beta1
  kind: Ingress
  metadata:
    name: <ingress>
    namespace: <ns>
  spec:
    rules:
      - host: <site>.example
        http:
          paths:
            - path: /
              backend:
                serviceName: <service>
                servicePort: <port>
  EOF
text:
  en: The file `/opt/<file>.yaml` was written for an old cluster. Update it for this one, and apply it.
  es: El archivo `/opt/<file>.yaml` se escribió para un clúster antiguo. Actualízalo para este y aplícalo.
goals:
  cron:
    en: The CronJob exists, with the same schedule.
    es: El CronJob debe existir, con el mismo horario.
    check:
      like: { target: cronjob/<ns>/<cron>, has: { spec: { schedule: "0 <hour> * * *" } } }
      # Not `manifest`: a mistake in the file's Ingress must not cost this part too.
      and:
        - succeeds: |
            [ -e /opt/<file>.yaml ] || missing /opt/<file>.yaml
            grep -qE '^[^#]*batch/v1\b' /opt/<file>.yaml ||
              found "The file /opt/<file>.yaml has %s, not batch/v1." "El archivo /opt/<file>.yaml tiene %s, no batch/v1." "$(grep batch/ /opt/<file>.yaml)"
  ingress:
    en: The Ingress exists, with the same host, path and backend, and the path type Prefix.
    es: El Ingress debe existir, con el mismo host, ruta y backend, y el tipo de ruta Prefix.
    check:
      manifest:
        path: /opt/<file>.yaml
        target: ingress/<ns>/<ingress>
        applied: true
        has: { spec: { rules: [{ host: <site>.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: <service>, port: { number: <port> } } } }] } }] } }
solutions:
  - |
    sed -i 's/v1beta1/v1/; /backend:/,$d' /opt/<file>.yaml
    cat >> /opt/<file>.yaml <<EOF
                pathType: Prefix
                backend:
                  service: { name: <service>, port: { number: <port> } }
    EOF
    kubectl apply -f /opt/<file>.yaml
decoys:
  - |
    sed -i s/v1beta1/v1/ /opt/<file>.yaml; kubectl apply -f /opt/<file>.yaml
    kubectl -n <ns> create ingress <ingress> --rule='<site>.example/*=<service>:<port>'
