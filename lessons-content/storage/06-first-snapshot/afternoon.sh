kubectl exec deployment/kitchen -- sh -c 'echo churros >> /data/recipes'
kubectl exec deployment/kitchen -- sh -c 'echo oops > /data/recipes'
