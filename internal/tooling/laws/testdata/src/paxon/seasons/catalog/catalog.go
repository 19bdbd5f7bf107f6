package catalog

const Default = "paxos"
