cluster: bank
process: 2
dir: ./out/bank/2
peers:
  1: 127.0.0.1:7501
  2: 127.0.0.1:7502
  3: 127.0.0.1:7503
api: 127.0.0.1:7512
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
