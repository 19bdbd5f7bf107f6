// Package bench measures how fast clusters of processes broadcast, and the limits of the machine beside
// them. It puts the same load on other systems that replicate a sequence of messages.
//
//	Implements   Run: it measures the settings of a Config, and returns a Report with a point for each;
//	             RunCurves: it raises the rate of each setting until the cluster no longer keeps up
//	Uses         node, in processes of the operating system that run this same program
//	             (IsChild, ServeChild); a System for each other system, in a program that calls
//	             ServeChildOf; links, for round trips; vfs, for fsyncs like those of the storage
//	Requests     Run(config), RunCurves(config, curve), Measure(config) for a single repetition;
//	             Dimensions.Settings, the product of lists; Systems(program);
//	             Drive(config, use), a cluster for a measurement of one's own
//	Indications  Progress during the run; a Report of what was finished, and a violation as an error
//
// A Config can change what is measured:
//
//	Setting.System       another system, by the program Peers
//	Setting.Storage      Paxon with its default storage, or with that of the other systems
//	Setting.At, Places   shares of the load by place, which may move: Point.ByPlace
//	Setting.Mix, Payload keys, conflicts, locality and reads, and payloads of one's own
//	Setting.Callers      a goroutine with a blocking call for each message in flight
//	RoundTrip            delays between the processes, as between distant places
//	Setting.Bandwidth    an uplink and a downlink of a limited rate for each process: Traffic
//	Machines, LoadFrom   the processes and the load on other machines, by a command such as ssh
//	Client               the load in a process of its own, which submits messages over TCP
//	Kill                 a crash during the measurement: Gap is the longest time without an answer
//	Setting.Fault        a fault of the leader or of all members, with each system's own time-outs: Outage
//	Lie                  the leader of a Byzantine variant lies during the measurement; Gap as with Kill
//	Messages             a number of messages instead of a time, and the recovery after it: Long
//	Timeline             throughput and latency in slices of the time
//
// Properties of a run that returns a Report:
//
//	B1 Load         a closed loop keeps Outstanding messages in flight at each broadcaster, and sends the
//	                next when one is delivered there; an open loop sends each message when it is due, or
//	                as soon after that as there is room
//	B2 Honest tail  each broadcaster is measured for one whole broadcast, however short Duration is,
//	                so a cluster that hangs shows in the figures; a rate counts the whole time, and a
//	                message in flight at the end has its latency; in an open loop latencies count from
//	                when a message was due, and messages that were due and never sent count too; a closed
//	                loop without a Fault, Kill or Lie is measured from one burst of answers to another
//	B3 Checked      every correct learner applied each message of the run once, unaltered,
//	                and in the same order as every other process; Paxon keeps the order of each
//	                broadcaster, too, except among Callers. After a crash a load sends messages again:
//	                Repeated counts those that were applied before, and they are ignored
//	B4 Side by side the limits are measured in each round, between repetitions, on the disk of this
//	                machine and while no cluster runs
//	B5 Alone        each repetition has a new cluster, in new processes and a new directory, and
//	                inherits nothing from another; settings with the same load follow each other, and each
//	                round begins with another one of them
//	B6 Bound        memory grows with the messages in flight, the slices of a timeline and the number of
//	                repetitions, not with the number of messages
//	B7 Light        the load uses its buffers again, and allocates nothing for a message without a key;
//	                each process reads its deliveries, as an application does, and that is measured too
//	B8 Fair faults  every system has the same client and the same fault. A gap is compared with the longest
//	                one in an equally long time before the fault, on the same cluster
//	B9 Arithmetic   the figures keep the identities of package internal/identities, under any load of the
//	                machine: rate times time is the count, no latency is below its round trips, no rate is
//	                above a link, and all formats agree. A cost that a system does not report is absent
//
// Their tests:
//
//	B1   TestClosedLoop, TestOpenLoop
//	B2   TestWholeBroadcast, TestOpenLoop, TestLate, TestAStallAtTheEndIsMeasured,
//	     TestAClosedLoopIsMeasuredInWholeBursts
//	B3   TestSequence, TestSequenceOutOfOrder, TestSequenceWithRepeats, TestCompare,
//	     TestAnAlteredKeyIsFound
//	B4   TestRun has limits for each point; run.once has the order
//	B5   TestRunCurves: a message of an earlier repetition would violate B3; TestOrder
//	B6   TestOpenLoopIsBounded
//	B7   TestLoadAllocatesNothing
//	B8   TestWindows, TestRunWithFaults; TestFaults in bench/peers
//	B9   TestIdentities in bench/peers/draws; TestUnreportedCostsAreAbsent
//
// An example. The main function of the program must call ServeChild if IsChild returns true:
//
//	report, err := bench.Run(ctx, bench.Config{
//		Settings: bench.Dimensions{
//			Processes: []int{3, 5}, Fsync: []bool{true, false}, Sizes: []int{128},
//			Outstandings: []int{1, 1024},
//		}.Settings(),
//		Duration: 3 * time.Second, WarmUp: time.Second, Repeat: 5, Dir: dir,
//	})
//
// Assumptions: the directory is on the disk to be measured, and nothing else needs the machine.
package bench
