workers: 2
images:
  registry.example/shop:1.2:
    listens: [8080]
    readyAfter: 30s
    http: { /orders: "[]" }
    logs: [connected to the database]
    memory: 64Mi
  registry.example/shop:1.3:
    logs: ["panic: no such table: orders"]
    exits: { code: 2, after: 500ms }
