cluster: locks
process: 2
dir: ./out/locks/2
peers:
  1: 127.0.0.1:7401
  2: 127.0.0.1:7402
  3: 127.0.0.1:7403
api: 127.0.0.1:7412
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
