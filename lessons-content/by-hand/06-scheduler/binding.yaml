apiVersion: v1
kind: Binding
metadata:
  name: client
target:
  kind: Node
  name: NODE
