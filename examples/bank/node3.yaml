cluster: bank
process: 3
dir: ./out/bank/3
peers:
  1: 127.0.0.1:7501
  2: 127.0.0.1:7502
  3: 127.0.0.1:7503
api: 127.0.0.1:7513
autoInit: true # For a trial only: if all directories are lost, an empty cluster begins.
