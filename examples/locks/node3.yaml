cluster: locks
process: 3
dir: ./out/locks/3
peers:
  1: 127.0.0.1:7401
  2: 127.0.0.1:7402
  3: 127.0.0.1:7403
api: 127.0.0.1:7413
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
