from kubernetes import client, watch

LABELS = {"app": "shop"}


def deploy(cluster):
    probe = {"httpGet": {"path": "/healthz", "port": 8080}}
    container = {"name": "shop", "image": "registry.example/shop:1.2", "readinessProbe": probe}
    template = {"metadata": {"labels": LABELS}, "spec": {"containers": [container]}}
    spec = {"replicas": 2, "selector": {"matchLabels": LABELS}, "template": template}
    apps = client.AppsV1Api(cluster.api)
    apps.create_namespaced_deployment("default", {"metadata": {"name": "shop"}, "spec": spec})
    cluster.post("/advance?for=1m")
    assert apps.read_namespaced_deployment("shop", "default").status.available_replicas == 2
    return apps


def test_pods_leave_a_dead_node(cluster):
    deploy(cluster)
    cluster.post("/fault", {"kind": "power", "host": "node-1"})
    cluster.post("/advance?for=7m")
    pods = client.CoreV1Api(cluster.api).list_namespaced_pod("default").items
    assert [pod.spec.node_name for pod in pods if not pod.metadata.deletion_timestamp] == ["node-2", "node-2"]


def test_a_broken_release_leaves_the_old_pods_running(cluster):
    apps = deploy(cluster)
    image = [{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "registry.example/shop:1.3"}]
    apps.patch_namespaced_deployment("shop", "default", image)
    cluster.post("/advance?for=2m")
    status = apps.read_namespaced_deployment("shop", "default").status
    assert (status.available_replicas, status.updated_replicas) == (2, 1)
    core = client.CoreV1Api(cluster.api)
    [broken] = [
        pod for pod in core.list_namespaced_pod("default").items if pod.status.container_statuses[0].restart_count
    ]
    assert "no such table" in core.read_namespaced_pod_log(broken.metadata.name, "default")


def test_a_watch_sees_the_ready_nodes_of_a_clean_cluster(cluster):
    events = watch.Watch().stream(client.CoreV1Api(cluster.api).list_node, timeout_seconds=1)
    nodes = [event["object"] for event in events if event["type"] == "ADDED"]
    assert [c.status for node in nodes for c in node.status.conditions if c.type == "Ready"] == ["True"] * 3
