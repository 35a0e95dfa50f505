# Runs each stage of .ci/run as a job of its own. docs/CI.md describes the stages.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        description: Also run the parts of `.ci/run full`
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [static, quick, package, old-node, fuzz, verify, solvable, slow]
        include: ${{ fromJSON(inputs.full && '[{"stage":"full systems"},{"stage":"full causes"},{"stage":"full seeds"},{"stage":"full tests"},{"stage":"full sweeps"},{"stage":"full go"},{"stage":"full lessons"}]' || '[]') }}
    runs-on: ubuntu-24.04
    # Twice what the longest part takes on two slow cores.
    timeout-minutes: 150
    container:
      # The tests compare with the etcd and kubectl of Debian 12. The image also has the oldest Node that the package supports.
      image: node:20.19-bookworm
      # Tests wait for killed processes to disappear, which needs an init process. Browsers need more than Docker's 64 MB of shared memory.
      # The test of a full disk mounts a file system in a user namespace, which Docker forbids without the last two options.
      options: --init --shm-size 2g --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The runner's user owns the clone, and the steps run as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The image has npm 10, and the stages are tested with npm 11.
      - run: npm install --global npm@11
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          post-cleanup: none
      - run: .ci/run ${{ matrix.stage }}
