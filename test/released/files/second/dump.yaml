apiVersion: v1
items:
- { apiVersion: v1, kind: Node, metadata: { name: old-1, uid: 0b0e7a52-0000-4000-8000-000000000001 } }
- { apiVersion: v1, kind: Secret, metadata: { name: key, namespace: shop }, data: { word: b3Blbg== } }
- apiVersion: v1
  kind: Pod
  metadata: { name: web, namespace: shop, uid: 0b0e7a52-0000-4000-8000-000000000002 }
  spec: { nodeName: old-1, containers: [{ name: web, image: nginx }] }
kind: List
