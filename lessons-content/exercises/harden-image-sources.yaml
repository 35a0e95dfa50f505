title: { en: Images from one registry, es: Imágenes de un solo registry }
skills: [admission]
study: [absent-guard]
hardening: 9
minutes: 4
namespace: <ns>
settle: 1s
setup: |
  cat > /opt/policy.yaml <<EOF
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: { name: image-sources }
  spec:
    matchConstraints:
      resourceRules:
        - { apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods] }
    variables:
      - name: containers
        expression: object.spec.containers + object.spec.?initContainers.orValue([])
    validations:
      - expression: variables.containers.all(c, c.image != '')
        message: the image is not from our registry
  ---
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: image-sources }
  spec:
    policyName: image-sources
    validationActions: [Warn]
    matchResources:
      namespaceSelector: {}
  EOF
picture: [api-server]
text:
  en: "`/opt/policy.yaml` is the draft of a ValidatingAdmissionPolicy, a rule that the API server checks itself, and of its binding. The rule is written in CEL, where strings have `startsWith('…')`. Finish the draft, and apply it."
  es: "`/opt/policy.yaml` es el borrador de una ValidatingAdmissionPolicy, una regla que comprueba el propio API server, y de su binding. La regla se escribe en CEL, donde las cadenas tienen `startsWith('…')`. Termina el borrador y aplícalo."
goals:
  limited:
    en: The namespace `<ns>` admits only pods whose images are all from the registry `<site>.example`.
    es: Que el namespace `<ns>` solo admita pods con todas sus imágenes del registry `<site>.example`.
    check:
      succeeds: >-
        admits() { kubectl -n <ns> run probe --dry-run=server --image="$@"; };
        ! admits nginx && admits <site>.example/web:1 && ! admits <site>.example.net/web:1 && ! admits other.example/<site>.example/web:1 &&
        ! admits <site>.example/web:1 --overrides='{"spec":{"initContainers":[{"name":"first","image":"busybox"}]}}'
      and:
        - manifest: { path: /opt/policy.yaml, target: validatingadmissionpolicy/image-sources, applied: true }
        - manifest: { path: /opt/policy.yaml, target: validatingadmissionpolicybinding/image-sources, applied: true }
      stableFor: 1s
  local:
    en: The rule does not apply to other namespaces.
    es: Que la regla no se aplique a otros namespaces.
    check:
      succeeds: >-
        admits() { kubectl -n $1 run probe --dry-run=server --image=nginx; };
        ! admits <ns> && admits default && admits kube-system
      stableFor: 1s
hints:
  - en: Three places need a change. The expression accepts any image, `Warn` refuses nothing, and the empty selector selects every namespace.
    es: Hay que cambiar tres sitios. La expresión acepta cualquier imagen, `Warn` no rechaza nada, y el selector vacío selecciona todos los namespaces.
  - en: The action that refuses is `Deny`. A namespace has its name in the label `kubernetes.io/metadata.name`, for `matchLabels`.
    es: La acción que rechaza es `Deny`. Un namespace lleva su nombre en la etiqueta `kubernetes.io/metadata.name`, para `matchLabels`.
  - en: End the prefix with a slash. Otherwise it also matches the registry `<site>.example.net`.
    es: Termina el prefijo con una barra. Si no, también coincide con el registry `<site>.example.net`.
solutions:
  - |
    sed -i "s|c.image != ''|c.image.startsWith('<site>.example/')|" /opt/policy.yaml
    sed -i 's|Warn|Deny|' /opt/policy.yaml
    sed -i 's|{}|{ matchLabels: { kubernetes.io/metadata.name: <ns> } }|' /opt/policy.yaml
    kubectl apply -f /opt/policy.yaml
alsoWrong: { "example/'": "example'" }
note:
  en: The policy holds the rule, and its binding says where it applies and what happens. This one does not see the ephemeral containers of `kubectl debug`.
  es: La policy contiene la regla, y su binding dice dónde se aplica y qué ocurre. Esta no ve los contenedores efímeros de `kubectl debug`.
