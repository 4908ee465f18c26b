packages:
  - packages/*
  - tools/*
  - apps/*
  - examples/*
catalog:
  "@aws-sdk/client-dynamodb": 3.1189.0
  "@kubernetes/client-node": 1.4.0
  etcd3: 1.1.2
  fast-check: 4.10.2
  ioredis: 6.2.0
  iovalkey: 0.4.0
  mongodb: 7.10.1
  mysql2: 3.27.0
  node-zookeeper-client: 1.1.3
  pg: 8.23.1
  redis: 6.4.0
ignoredBuiltDependencies:
  - classic-level
  - cpu-features
  - protobufjs
  - ssh2
strictPeerDependencies: true
autoInstallPeers: false
peerDependencyRules:
  # mysql2 declares it as a peer; here it is hoisted from `tools/toolchain`.
  ignoreMissing:
    - "@types/node"
  allowedVersions:
    # Measured by the benchmark; it works with the newer driver although it does not say so yet.
    "@verrou/core>ioredis": "6"
# The root's own dependencies are installed by whoever installs `holdfast` from git, so these are of `tools/toolchain`.
publicHoistPattern:
  - "@biomejs/biome"
  - "@types/node"
  - turbo
  - typescript
  - vitest
