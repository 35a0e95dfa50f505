import os
import time

from kubernetes import client, config

# Each trial sets KUBECONFIG. Without it this line fails, and does not fall back to your real cluster.
config.load_kube_config(os.environ["KUBECONFIG"])
core, apps = client.CoreV1Api(), client.AppsV1Api()


def reconcile():
    for replica_set in apps.list_namespaced_replica_set("default").items:
        print(replica_set.metadata.name, "wants", replica_set.spec.replicas)
        # Answers have Python's names (owner_references), and a dict that you send has the API's (ownerReferences).
        # In the items of a list, kind and api_version are None. A dict as a patch is a strategic merge patch.


while True:
    try:
        reconcile()
    except client.ApiException as error:
        print(error.status, error.body)
    time.sleep(1)
