cluster: locks
process: 1
dir: ./out/locks/1
peers:
  1: 127.0.0.1:7401
  2: 127.0.0.1:7402
  3: 127.0.0.1:7403
api: 127.0.0.1:7411
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
