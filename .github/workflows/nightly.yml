name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      HOLDFAST_SERVERS: docker
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - name: Install the programs that do not run in Testcontainers
        run: sudo apt-get update && sudo apt-get install -y pgbouncer etcd-client etcd-server redis-server
      - name: Install micromamba, which provides the Kubernetes API server
        uses: mamba-org/setup-micromamba@v2
      - run: npm run test:all
      - run: npm run check
