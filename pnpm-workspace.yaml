packages:
  - packages/*
  - scripts
allowBuilds:
  cpu-features: false
  esbuild: false
  lmdb: false
  msgpackr-extract: false
  protobufjs: false
  ssh2: false
# Tests, scripts and examples import our packages and the tools of scripts/package.json. The manifest of the checkout names
# neither: npm reads it when it installs Moldau from git, knows no `workspace:`, and would install all tools first.
publicHoistPattern:
  - "@moldau/*"
  - "@biomejs/biome"
  - "@bufbuild/protobuf"
  - "@opentelemetry/*"
  - "@types/node"
  - "@types/pg"
  - "@types/yargs"
  - "@valibot/to-json-schema"
  - "ajv"
  - "arktype"
  - "avsc"
  - "axe-core"
  - "esbuild"
  - "fast-check"
  - "kafkajs"
  - "pg"
  - "pino"
  - "playwright-core"
  - "protobufjs"
  - "protobufjs-cli"
  - "testcontainers"
  - "typescript"
  - "valibot"
  - "vitest"
  - "yaml"
  - "yargs"
  - "zod"
