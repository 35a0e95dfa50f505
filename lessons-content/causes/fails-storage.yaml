area: storage
causes:
  store-node-dies:
    study: [database-waits]
    skills: [keeping-data, pending-claims]
    weight: 3
    source: { title: "Google: report on disks that lost data when lightning cut their power", url: "https://status.cloud.google.com/incident/compute/15056" }
    subject: Node/<storeNode>
    marks: { en: "<storeNode> is dead, with the volume of <store>", es: "<storeNode> ha muerto con el volumen de <store>" }
    staysBroken: [<storeNode>]
    log: { en: "backup of the database copied to the laptop, ~/backups", es: "copia de la base de datos guardada en la laptop, ~/backups" }
    harmless: mkdir -p backups; k exec <postgres>-0 -- pg_dump -U <namespace> --data-only > backups/<store>.sql || true
    breaks: mkdir -p backups; k exec <postgres>-0 -- pg_dump -U <namespace> --data-only > backups/<store>.sql
    develops: { run: fault inject power <storeNode>, settle: 60s }
    look: kubectl get pv -o jsonpath='{range .items[?(@.status.phase=="Bound")]}{..values}{end}'
    shows: <storeNode>
    en: "`<storeNode>` lost its power for good, and the only copy of the data was on its local volume. A StatefulSet does not replace a pod of a silent node, and the claim ties a new pod to the same node. `<store>` needed a new claim, and the backup."
    es: "`<storeNode>` se quedó sin corriente para siempre, y los datos solo estaban en su volumen local. Un StatefulSet no sustituye el pod de un nodo que no responde, y el claim ata el pod nuevo al mismo nodo. `<store>` necesitaba un claim nuevo y la copia de seguridad."
    solutions:
      - - kubectl delete node <storeNode>
        - k delete pvc data-<store>-0 --wait=false
        - kubectl delete pods -A --field-selector spec.nodeName=<storeNode> --force
        - sleep 5; k wait pod <store>-0 --for=condition=Ready --timeout=180s
        - k exec -i <store>-0 -- psql -U <namespace> < backups/<store>.sql
