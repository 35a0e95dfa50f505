title: { en: Deleted and still there, es: Borrado y todavía ahí }
skills: [controllers]
study: [terminating]
minutes: 2
draw: { kind: [configmap, serviceaccount] }
settle: 3s
setup: |
  k create <kind> <app>
breaks: |
  k patch <kind> <app> --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
  k delete <kind> <app> --wait=false
picture: [<kind>/<app>]
text:
  en: Somebody deleted `<kind>/<app>`, but it is still there. The backup tool that managed it was uninstalled, and left nothing to clean up. Finish the deletion.
  es: Alguien borró `<kind>/<app>`, pero sigue ahí. La herramienta de backup que lo gestionaba se desinstaló y no dejó nada que limpiar. Completa el borrado.
goals:
  gone:
    en: "`<kind>/<app>` is gone."
    es: Que desaparezca `<kind>/<app>`.
    check:
      object: { target: <kind>/<app>, path: metadata.name, equals: "<none>" }
      stableFor: 1s
hints:
  - { en: "Read its `metadata` with `-o yaml`. What is the API server waiting for?", es: "Lee su `metadata` con `-o yaml`. ¿A qué espera el API server?" }
  - { en: "No controller will remove its finalizer. Do that with `kubectl edit`.", es: "Ningún controlador va a quitar su finalizer. Quítalo con `kubectl edit`." }
solutions:
  - |
    kubectl patch <kind> <app> --type=merge -p '{"metadata":{"finalizers":null}}'
decoys:
  - kubectl delete <kind> <app> --force --wait=false
note:
  en: An object with a `deletionTimestamp` goes as soon as its list of finalizers is empty. `--force` does not empty that list.
  es: Un objeto con `deletionTimestamp` desaparece en cuanto su lista de finalizers queda vacía. `--force` no vacía esa lista.
