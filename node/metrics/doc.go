// Package metrics observes a process for Prometheus and for probes. The file docs/monitoring.md lists the
// metrics. Package node/api serves them over HTTP.
//
//	Implements   Monitor, a prometheus.Collector
//	Uses         node.Node or node.Registers, and the state of a replica
//	Requests     OfNode, OfRegisters, OfReplica; Register, Handler, Healthy, Ready, Status
//	Indications  none
//
// Properties:
//
//	O1 Free      the process does nothing for a Monitor between two scrapes
//	O2 Answers   a scrape answers although the event loop or the disk is blocked, without the metrics that
//	             need them
//	O3 Bounded   however many scrapes come, only one of them waits for a blocked event loop or disk
//
// Each metric of a process has the label process, such as p1. So one program can export several processes.
package metrics
