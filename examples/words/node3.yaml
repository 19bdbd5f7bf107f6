cluster: words
process: 3
dir: ./out/words/3
peers:
  1: 127.0.0.1:7301
  2: 127.0.0.1:7302
  3: 127.0.0.1:7303
api: 127.0.0.1:7313
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
