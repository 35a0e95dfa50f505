title: { en: A webhook that does not answer, es: Un webhook que no responde }
skills: [admission]
study: [absent-guard, api-server]
draw: { policy: [Fail, Fail, Ignore], operation: [CREATE, UPDATE] }
settle: 2s
setup: |
  k create configmap <old>
  k create service clusterip <guard> --tcp=443:8443
  k create -f - <<EOF
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: { name: <guard> }
  webhooks:
    - name: <guard>.example.com
      clientConfig: { service: { namespace: default, name: <guard> } }
      namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
      rules: [{ apiGroups: [""], apiVersions: [v1], operations: [<operation>], resources: [configmaps] }]
      failurePolicy: <policy>
      timeoutSeconds: 2
      sideEffects: None
      admissionReviewVersions: [v1]
  EOF
picture: [validatingwebhookconfiguration/<guard>]
text:
  en: "The webhook `<guard>` checks ConfigMaps, with `operations: [<operation>]` and `failurePolicy: <policy>`. Its pods are gone. You create the ConfigMap `<new>`, and put a label on the existing `<old>`. What succeeds?"
  es: "El webhook `<guard>` revisa ConfigMaps, con `operations: [<operation>]` y `failurePolicy: <policy>`. Sus pods ya no están. Creas el ConfigMap `<new>`, y le pones una etiqueta a `<old>`, que ya existe. ¿Qué funciona?"
options:
  both: { en: Both commands, es: Los dos comandos, shows: "create: yes, label: yes" }
  create: { en: Only the creation, es: Solo la creación, shows: "create: yes, label: no" }
  label: { en: Only the label, es: Solo la etiqueta, shows: "create: no, label: yes" }
  neither: { en: Neither command, es: Ningún comando, shows: "create: no, label: no" }
run:
  - kubectl create configmap <new> && create=yes || create=no
  - kubectl label configmap <old> seen=true && label=yes || label=no
  - 'echo "create: $create, label: $label"'
hints:
  - en: First ask for which request the API server calls the webhook. Then ask what it does when that call fails.
    es: Piensa primero para qué petición llama el API server al webhook. Luego, qué hace cuando esa llamada falla.
note:
  en: The API server calls a webhook only for the operations in its rules, and a new label is an `UPDATE`. If the call fails, `Fail` refuses the request and `Ignore` admits it unchecked.
  es: El API server solo llama a un webhook para las operaciones de sus reglas, y una etiqueta nueva es un `UPDATE`. Si la llamada falla, `Fail` rechaza la petición e `Ignore` la admite sin revisar.
