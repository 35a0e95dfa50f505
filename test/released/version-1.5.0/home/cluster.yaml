name: east
workers: 1
images:
  registry.example/shop:1.2: { listens: [8080], http: { /orders: three orders } }
