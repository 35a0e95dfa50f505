"""Fixtures that give every test a clean simulated cluster."""

import json
import shutil
import subprocess
import urllib.error
import urllib.request
from pathlib import Path

import kubernetes
import pytest

CLUSTER_FILE = Path(__file__).parent.parent / "cluster.yaml"
# The control address is on this machine, so HTTP_PROXY must not apply.
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Cluster:
    def __init__(self, ready):
        self.ready = ready
        self.api = kubernetes.config.new_client_from_config(ready["kubeconfig"])

    def post(self, path, body=None):
        headers = {"Authorization": f"Bearer {self.ready['token']}"}
        data = json.dumps(body or {}).encode()
        try:
            return json.load(DIRECT.open(urllib.request.Request(self.ready["control"] + path, data, headers)))
        except urllib.error.HTTPError as error:
            raise RuntimeError(json.load(error)["error"]) from None


@pytest.fixture(scope="session")
def served():
    # On Windows, only `which` finds npm's k8s-descompuesto.cmd.
    program = shutil.which("k8s-descompuesto") or "k8s-descompuesto"
    command = [program, "serve", "--json", "--cluster", CLUSTER_FILE]
    # Leaving the block closes its standard input, which ends it.
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        yield Cluster(json.loads(process.stdout.readline()))


@pytest.fixture
def cluster(served):
    served.post("/reset")
    return served
