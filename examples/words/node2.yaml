cluster: words
process: 2
dir: ./out/words/2
peers:
  1: 127.0.0.1:7301
  2: 127.0.0.1:7302
  3: 127.0.0.1:7303
api: 127.0.0.1:7312
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
