title: { en: Does the token still work?, es: ¿Sigue sirviendo el token? }
skills: [service-accounts]
study: [after-an-hour]
draw:
  change:
    - delete rolebinding <binding>
    - delete serviceaccount <account>
    - 'patch serviceaccount <account> -p "automountServiceAccountToken: false"'
settle: 6s
setup: |
  k create serviceaccount <account>
  k create role <role> --verb=list --resource=pods
  k create rolebinding <binding> --role=<role> --serviceaccount=default:<account>
  k run <app> --image=curlimages/curl:8.11.1 --overrides='{"spec":{"serviceAccountName":"<account>"}}' --command -- sleep infinity
  k wait --for=condition=Ready pod/<app>
  k exec -i <app> -- sh -c 'cat > /tmp/list-pods' <<'EOF'
  cd /var/run/secrets/kubernetes.io/serviceaccount
  curl -s -o /dev/null -w 'HTTP %{http_code}\n' --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/default/pods
  EOF
picture: [pod/<app>]
text:
  en: >-
    A script in the pod `<app>` lists pods with the token of the ServiceAccount `<account>`. The RoleBinding `<binding>` allows that.
    What does the script get after `kubectl <change>`?
  es: >-
    Un script del pod `<app>` lista pods con el token de la ServiceAccount `<account>`. El RoleBinding `<binding>` lo permite.
    ¿Qué recibe el script después de `kubectl <change>`?
options:
  works: { en: "200: the list of pods", es: "200: la lista de pods", shows: HTTP 200 }
  unknown: { en: "401: an unknown caller", es: "401: no se sabe quién llama", shows: HTTP 401 }
  forbidden: { en: "403: a missing permission", es: "403: le falta un permiso", shows: HTTP 403 }
run:
  - >-
    kubectl <change>
  - sleep 10; kubectl exec <app> -- sh /tmp/list-pods
hints:
  - en: The pod keeps its token file. At each request the API server asks whose token that is, and then what that account may do.
    es: El pod conserva su archivo de token. En cada petición, el API server se pregunta de quién es ese token, y luego qué puede hacer esa cuenta.
note:
  en: A token is valid only while its ServiceAccount exists (else 401), and holds no rights, which come from bindings (else 403). `automountServiceAccountToken` affects only new pods.
  es: Un token solo vale mientras existe su ServiceAccount (si no, 401), y no lleva permisos, que vienen de los bindings (si no, 403). `automountServiceAccountToken` solo afecta a los pods nuevos.
