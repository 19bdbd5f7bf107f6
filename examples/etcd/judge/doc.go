// Command judge gives the verdict of etcd's robustness checker on a variant. docs/etcd-judges.md is the
// manual.
//
//	go run -C examples/etcd/judge . --variant fall+spring
//
// A trial is one kind of etcd's traffic on a new cluster of real processes, under a schedule of faults. The
// traffic, the model and the checks are those of go.etcd.io/etcd/tests/v3/robustness.
//
// Properties, of a trial with the verdict "passed":
//
//	EJ1 Linearizable   the answers are those of etcd's model, in some order that respects real time
//	EJ2 Watched        each watch is ordered, unique, atomic, reliable, resumable and bookmarkable
//	EJ3 Past           a read of a past revision has the keys of that revision
//	EJ4 Agreed         all processes apply the same command at each position
//	EJ5 Live           after each fault, each process answers a read; at the end, a watch has the last put
//	EJ6 Alive          no process ends that is not killed
//
// EJ1 to EJ3 are etcd's checks. They take the applied requests from the journals of the processes.
//
// The tests with the tag hunt have two more judges: the storage tests of Kubernetes, and the programs
// kube-apiserver, kubectl and etcdctl.
package main
