# The yardstick for the source; run it with `go tool -modfile=tools/go.mod golangci-lint run`.
# What it cannot see (goroutines, map order, what a part uses of the standard library) is in
# internal/tooling/laws.
version: "2"

run:
  build-tags: [long, hunt, redistools, upgrade, openssl, nginx, prometheus, containers]

linters:
  default: none
  enable:
    - bidichk
    - depguard
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
    - forbidigo
    - funlen
    - gochecknoglobals
    - gocritic
    - godot
    - govet
    - ineffassign
    - lll
    - makezero
    - misspell
    - modernize
    - nakedret
    - nilerr
    - nolintlint
    - predeclared
    - recvcheck
    - revive
    - staticcheck
    - thelper
    - unconvert
    - unparam
    - unused
    - usetesting
    - wastedassign
    - whitespace

  settings:
    # Who imports whom: an arrow of the map in docs/design.md is an entry here, and nothing points
    # up. A name that ends in $ stands for that package alone, others for all below it too. Tests
    # and conformance suites (register/registertest) are free, but for the heavy dependencies.
    depguard:
      rules:
        process:
          list-mode: strict
          files: ["${config-path}/process/*.go", "!$test"]
          allow: [$gostd]
        retransmit:
          list-mode: strict
          files: ["${config-path}/retransmit/*.go", "${config-path}/quorum/*.go", "!$test"]
          allow: [$gostd, paxon/process$]
        omega:
          list-mode: strict
          files: ["${config-path}/omega/*.go", "!$test"]
          allow: [$gostd, paxon/process$, paxon/retransmit$]
        leader:
          list-mode: strict
          files: ["${config-path}/leader/*.go", "!$test"]
          allow: [$gostd, paxon/process$, paxon/retransmit$, paxon/omega$]
        register:
          list-mode: strict
          files: ["${config-path}/register/*.go", "!$test"]
          allow: [$gostd, paxon/process$, paxon/retransmit$]
        consensus:
          list-mode: strict
          files: ["${config-path}/consensus/*.go", "!$test"]
          allow: [$gostd, paxon/process$, paxon/register$]
        shared: # Parts that several seasons share.
          list-mode: strict
          files:
            - "${config-path}/retransmit/reluctant/*.go"
            - "${config-path}/consensus/votes/*.go"
            - "${config-path}/consensus/commands/*.go"
            - "${config-path}/register/proven/*.go"
            - "${config-path}/omega/views/*.go"
            - "${config-path}/omega/failover/*.go"
            - "!$test"
          allow:
            - $gostd
            - paxon/process$
            - paxon/quorum$
            - paxon/retransmit$
            - paxon/omega$
            - paxon/register$
            - paxon/consensus
        tob:
          list-mode: strict
          files: ["${config-path}/tob/**.go", "!${config-path}/tob/tobtest/**.go", "!$test"]
          allow:
            - $gostd
            - paxon/internal/ids$
            - paxon/internal/pack$
            - paxon/tob/frame$
            - paxon/tob/members$
            - paxon/tob/internal
            - paxon/process$
            - paxon/retransmit$
            - paxon/omega$
            - paxon/leader$
            - paxon/register$
            - paxon/consensus$
        caspaxos:
          list-mode: strict
          files: ["${config-path}/caspaxos/*.go", "!$test"]
          allow:
            - $gostd
            - paxon/internal/flight$
            - paxon/process$
            - paxon/retransmit$
            - paxon/register$
            - paxon/quorum$
            - paxon/seasons$
        machine-parts:
          list-mode: strict
          files:
            - "${config-path}/machine/survey/*.go"
            - "${config-path}/machine/replica/*.go"
            - "${config-path}/internal/claims/*.go"
            - "${config-path}/internal/report/*.go"
            - "${config-path}/internal/steward/*.go"
            - "!$test"
          allow:
            - $gostd
            - paxon/internal/ids$
            - paxon/internal/report$
            - paxon/machine/state$
            - paxon/process$
            - paxon/retransmit$
            - paxon/omega$
            - paxon/register$
            - paxon/consensus$
            - paxon/tob$
            - paxon/tob/members$
            - paxon/tob/frame$
            - paxon/seasons$
        seasons:
          list-mode: strict
          files: ["${config-path}/seasons/**.go", "!**test/*.go", "!$test"]
          allow:
            - $gostd
            - paxon/internal/fixedrand$
            - paxon/internal/logtail$
            - paxon/internal/traced$
            - paxon/process$
            - paxon/retransmit$
            - paxon/omega$
            - paxon/omega/failover$
            - paxon/leader$
            - paxon/register$
            - paxon/consensus$
            - paxon/quorum$
            - paxon/retransmit/reluctant$
            - paxon/consensus/votes$
            - paxon/consensus/commands$
            - paxon/register/proven$
            - paxon/omega/views$
            - paxon/tob$
            - paxon/seasons
        sim:
          list-mode: strict
          files: ["${config-path}/sim/**.go", "!**test/*.go", "!$test"]
          allow:
            - $gostd
            - paxon/internal/tooling/caption$
            - paxon/internal/claims$
            - paxon/internal/hidden$
            - paxon/internal/ids$
            - paxon/internal/killboard/flawed$ # Only for sim/replay: see the rule broken.
            - paxon/internal/logtail$
            - paxon/internal/prose$
            - paxon/internal/report$
            - paxon/internal/tooling/scope$
            - paxon/internal/steward$
            - paxon/internal/tooling/strict$
            - paxon/internal/traced$
            - paxon/process$
            - paxon/retransmit$
            - paxon/omega$
            - paxon/omega/failover$
            - paxon/leader$
            - paxon/register$
            - paxon/consensus$
            - paxon/quorum$
            - paxon/retransmit/reluctant$
            - paxon/consensus/votes$
            - paxon/consensus/commands$
            - paxon/register/proven$
            - paxon/omega/views$
            - paxon/tob/frame$
            - paxon/tob/members$
            - paxon/tob$
            - paxon/seasons
            - paxon/sim
        history:
          list-mode: strict
          files: ["${config-path}/history/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/anishathalye/porcupine
            - paxon/history/internal
            - paxon/process$
            - paxon/register$
            - paxon/tob$
            - paxon/sim$
        draw:
          list-mode: strict
          files: ["${config-path}/draw/**.go", "!$test"]
          allow: [$gostd, paxon/internal/traced$, paxon/process$, paxon/register$, paxon/sim$, paxon/sim/tell$]
        hosts: # What a server links. It must not reach the tooling through a package that may use it.
          files:
            - "${config-path}/{wire,node,machine,client,kv,internal}/**.go"
            - "!${config-path}/internal/{tooling,killboard,harness}/**.go"
            - "!${config-path}/{node,machine,kv}/**test/**.go"
            - "!$test"
          deny:
            - {pkg: paxon/sim, desc: "the real host knows nothing of the simulated one"}
            - {pkg: paxon/bench, desc: &up "nothing points up"}
            - {pkg: paxon/cmd, desc: *up}
            - {pkg: paxon/conformance, desc: *up}
            - {pkg: paxon/explore, desc: *up}
            - {pkg: paxon/teach, desc: *up}
            - {pkg: paxon/node/nodetest, desc: *up}
            - {pkg: paxon/node/secure/credentials, desc: *up}
        tooling:
          files:
            - "!${config-path}/{bench,cmd,command,conformance,explore,sim,teach}/**.go"
            - "!${config-path}/internal/{tooling,killboard,harness}/**.go"
            - "!${config-path}/examples/etcd/judge/*.go"
            - "!${config-path}/node/secure/credentials/*.go" # Writes the files of paxon certs.
            - "!${config-path}/**test/**.go"
            - "!$test"
          deny:
            - {pkg: paxon/internal/tooling, desc: "tooling is for commands, checkers, benchmarks and teaching"}
        harness:
          files: ["!${config-path}/internal/harness/**.go", "!$test"]
          deny:
            - {pkg: paxon/internal/harness, desc: "a harness is for tests and CI"}
        command:
          files: ["!${config-path}/{cmd,command,examples}/**.go", "!$test"]
          deny:
            - {pkg: paxon/command, desc: "the commands are for programs, examples and tests"}
        kv:
          list-mode: strict
          files: ["${config-path}/kv/*.go", "!$test"]
          allow: [$gostd, github.com/sirupsen/logrus, golang.org/x/sync, paxon/kv/internal/clock]
        redis:
          list-mode: strict
          files: ["${config-path}/kv/redis/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/sirupsen/logrus
            - github.com/tidwall/redcon
            - github.com/zeebo/xxh3
            - golang.org/x/sync
            - paxon/internal/budget
            - paxon/internal/exposure
            - paxon/internal/ports
            - paxon/internal/span
            - paxon/internal/text
            - paxon/kv$
        broken:
          files:
            - "!${config-path}/internal/killboard/*.go"
            - "!${config-path}/internal/killboard/broken*/*.go"
            - "!${config-path}/internal/killboard/flawed/*.go"
            - "!${config-path}/sim/replay/*.go" # Replays them by name.
            - "!${config-path}/explore/setting/*.go" # Searches them by name.
            - "!${config-path}/teach/**.go" # Learners break them.
            - "!${config-path}/examples/etcd/judge/*.go" # Judges them by name.
            - "!${config-path}/cmd/**.go"
            - "!${config-path}/command/**.go"
            - "!$test"
          deny:
            - {pkg: paxon/internal/killboard, desc: "what is broken on purpose is for tests and commands"}
        bbolt:
          files: ["!${config-path}/examples/bank/*.go"]
          deny:
            - {pkg: go.etcd.io/bbolt, desc: "only examples/bank has this database, so that no other program links it"}
        heavy:
          files:
            - "!${config-path}/wire/**.go"
            - "!${config-path}/node/**.go"
            - "!${config-path}/bench/**.go"
            - "!${config-path}/cmd/**.go"
            - "!${config-path}/command/**.go"
            - "!${config-path}/client/**.go"
            - "!${config-path}/history/**.go"
            - "!${config-path}/kv/**.go"
            - "!${config-path}/machine/*.go"
            - "!${config-path}/machine/image/*.go"
            - "!${config-path}/machine/internal/{imaging,typed,untyped}/*.go"
            - "!${config-path}/machine/machinetest/*.go" # Checks a program's model with Porcupine.
            - "!${config-path}/examples/pebbled/*.go"
            - "!${config-path}/examples/etcd/judge/*.go" # etcd's checker uses Porcupine.
            - "!${config-path}/internal/harness/comeback/*_test.go" # Reads the log of a leader.
            - "!${config-path}/internal/durable/*.go" # Writes the files of a process.
            - "!${config-path}/internal/envelope/*.go" # The formats of the HTTP API, for client and node/api.
            - "!${config-path}/internal/tooling/grid/*.go" # Only commands and benchmarks print tables.
            - "!${config-path}/internal/tooling/launch/*.go" # Writes configurations, for commands.
            - "!${config-path}/internal/tooling/torture/damage_test.go" # Damages the files of a process.
            - "!${config-path}/internal/journal/*.go" # The state machine of the torture, with its file.
            - "!${config-path}/internal/logqueue/*.go" # Stands in front of the logger of a host.
            - "!${config-path}/internal/mountguard/*.go" # A file system, for node and machine.
            - "!${config-path}/internal/origin/*.go" # Keeps files, for node and machine.
            - "!${config-path}/internal/owner/*.go" # Keeps a file, for node/storage and machine.
            - "!${config-path}/internal/harness/calls/*.go" # Only tests, which open each public type.
            - "!${config-path}/internal/settings/*.go" # Only node reads configurations.
            - "!${config-path}/internal/harness/smalldisk/*.go" # A file system for tests of node/storage.
            - "!${config-path}/internal/harness/walk/*.go" # Handles the files of package nodetest.
            - "!${config-path}/internal/yamltree/*.go" # Parses them, and lectures.
            - "!${config-path}/teach/stories/*.go" # Reads lectures; not in the WebAssembly.
            - "!${config-path}/tob/frame/frame_test.go" # Checks frames against both codecs.
          deny:
            - {pkg: github.com/HdrHistogram, desc: &heavy "only wire, node, client, bench and cmd have heavy dependencies"}
            - {pkg: github.com/anishathalye, desc: "only history and machinetest check with it"}
            - {pkg: github.com/cockroachdb, desc: *heavy}
            - {pkg: github.com/goccy, desc: *heavy}
            - {pkg: github.com/hashicorp, desc: *heavy}
            - {pkg: github.com/jedib0t, desc: *heavy}
            - {pkg: github.com/schollz, desc: *heavy}
            - {pkg: github.com/sirupsen, desc: *heavy}
            - {pkg: github.com/spf13, desc: *heavy}
            - {pkg: github.com/vmihailenco, desc: *heavy}

    exhaustive:
      default-signifies-exhaustive: true

    # Parts and the simulator have time and randomness from a capability; the exclusions below
    # lift the two rules for all others.
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|Tick|NewTimer|NewTicker)$
          pkg: ^time$
          msg: time comes from process.Clock
        - pattern: ^rand\.(N|(Ui|I)nt.*|(Exp|Norm)?Float.*|Perm|Shuffle|Read|Seed)$
          pkg: ^math/rand(/v2)?$
          msg: randomness comes from process.Rand
        - pattern: ^context\.Cause$
          pkg: ^context$
          msg: a caller's cause may be the error of another call, so take wait.Cause
        - pattern: ^(time\.Sleep|testing\.(T|B|F|TB)\.Skip(f|Now)?)$
          msg: a test waits for an event, and always runs
        - pattern: ^(print|println)$
          msg: left from debugging

    funlen:
      lines: 70
      statements: 50
      ignore-comments: true

    gocritic:
      enabled-tags: [diagnostic, performance]
      # Values of a few words are passed and ranged over as such.
      disabled-checks: [hugeParam, rangeValCopy, sloppyReassign]

    godot:
      scope: noinline

    govet:
      enable-all: true
      disable: [fieldalignment, shadow]

    misspell:
      ignore-rules: [exportfs] # A program of NFS.
    lll:
      line-length: 110
      tab-width: 4

    nakedret:
      max-func-lines: 0

    nolintlint:
      require-explanation: true
      require-specific: true

    revive:
      enable-all-rules: false
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: deep-exit
        - name: defer
          arguments: [[immediate-recover, method-call, recover, return]]
        - name: dot-imports
        - name: early-return
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
        - name: identical-branches
        - name: import-alias-naming
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unconditional-recursion
        - name: unexported-return
        - name: unnecessary-stmt
        - name: unreachable-code
        - name: unused-parameter
        - name: use-errors-new
        - name: var-declaration
        - name: var-naming
        - name: waitgroup-by-value

    staticcheck:
      # Quick fixes of taste: De Morgan's law, and the name of an embedded field.
      checks: [all, -QF1001, -QF1008]

    thelper:
      tb: {name: false}

  exclusions:
    generated: strict
    rules:
      # A test may be one long story over tables of cases.
      - path: _test\.go$
        linters: [funlen, gochecknoglobals]
      - path: _test\.go$
        linters: [errcheck]
        text: \.Close. is not checked
      # An analyzer is a variable by the convention of go/analysis, and a law is a table.
      - path: ^internal/tooling/laws/
        linters: [gochecknoglobals]
      - path-except: "^(process|retransmit|omega|leader|register|consensus|tob|seasons|sim\
          |internal/tooling/(stage|tabletest)|internal/harness/figures\
          |internal/killboard/(flawed|broken(retransmit|omega|leader|register|consensus|tob|table)))/"
        linters: [forbidigo]
        text: comes from process
      - path-except: _test\.go$
        linters: [forbidigo]
        text: a test waits for an event
      # Only the libraries report the outcome of a call to a program.
      - path-except: ^(client|kv|machine|node|internal/durable|internal/killboard/broken(machine|ordered|survey))/
        linters: [forbidigo]
        text: take wait\.Cause
      - path: _test\.go$
        linters: [forbidigo]
        text: take wait\.Cause

formatters:
  enable: [gofumpt, goimports]
  settings:
    gofumpt:
      module-path: paxon
    goimports:
      local-prefixes: [paxon]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false
