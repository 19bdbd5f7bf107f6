package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/machine/machinetest/rig"
	"paxon/sim"
)

// ofMachines are the searches of replicated machines.
func ofMachines() []Row {
	return []Row{
		{staged("paxos", "save", durable, 0), 944, 2820, 41, false},
		{staged("paxos", "save", memory, 1), 48610, 235185, 50, true},
		{staged("paxos", "save", durable, 1), 19383, 79302, 48, true},
		{staged("paxos", "save", buffered, 1), 18477, 79597, 46, true},
		{staged("paxos", "retry", durable, 1), 315110, 1225726, 74, true},
		{staged("paxos", "retry", memory, 1), 957784, 4607042, 76, true},
		{staged("paxos", "whole", memory, 1), 27235, 155545, 44, false},
		{staged("paxos", "whole", durable, 1), 14837, 73467, 49, true},
		{staged("paxos", "fetch", memory, 1), 8912, 60874, 28, true},
		{staged("paxos", "fetch", durable, 1), 6696, 37885, 32, false},
		{staged("paxos", "fetch", buffered, 2, "storage"), 20623, 191014, 35, true},
		{staged("paxos", "emptied", memory, 1), 1406, 10738, 22, false},
		{staged("paxos", "emptied", durable, 1), 2722, 14407, 29, true},
		{staged("paxos", "damaged", memory, 1), 29512, 161610, 47, true},
		{staged("paxos", "damaged", durable, 1), 27850, 134754, 49, true},
		{staged("paxos", "lend", durable, 1), 57242, 236809, 38, true},
		{staged("paxos", "lend", memory, 1), 286134, 1680628, 36, true},
		{staged("paxos", "resume", memory, 0), 749, 2938, 38, false},
		{staged("paxos", "resume", memory, 1), 18278, 87283, 45, true},
		{staged("paxos", "resume", durable, 1), 18792, 76089, 51, true},
		{staged("paxos", "waiting", memory, 1), 19050, 94551, 45, true},
		{staged("paxos", "waiting", durable, 1), 19274, 79819, 51, true},
		{staged("paxos", "forgotten", memory, 1), 155671, 792450, 63, true},
		{staged("paxos", "forgotten", durable, 1), 161638, 700672, 72, true},
		{staged("paxos", "promise", memory, 1), 33611, 147034, 57, true},
		{staged("paxos", "promise", durable, 1), 48452, 188683, 66, true},
		{staged("paxos", "overtaken", memory, 1), 45601, 207701, 41, true},
		{staged("paxos", "overtaken", memory, 0, "storage"), 6898, 72908, 35, true},
		{staged("paxos", "overtaken", durable, 1), 19928, 82201, 39, true},
		{staged("paxos", "overtaken", durable, 0, "storage"), 15862, 165191, 34, true},
		{staged("paxos", "overtaken", buffered, 1, "storage"), 457139, 5136890, 45, true},
		{staged("paxos", "term", durable, 0), 568, 1757, 44, false},
		{staged("paxos", "term", durable, 1), 10310, 41786, 49, true},
		{staged("paxos", "upgrade", durable, 1), 2990, 11660, 40, false},
		{staged("paxos", "upgrade", memory, 1), 5958, 27412, 38, true},
		{staged("crash-stop", "retry", memory, 1), 1226, 6918, 27, true},
		{staged("winter", "fetch", durable, 1), 3061, 22582, 25, false},
		{staged("fall", "fetch", durable, 1), 6696, 37885, 32, true},
		{staged("fall", "term", memory, 0), 439, 1416, 38, true},
		{staged("multi", "fetch", durable, 1), 6696, 37885, 32, true},
	}
}

// staged is a search of a replicated machine.
func staged(variant, scene, machine string, crashes int, without ...string) Setting {
	s := one(Machine, variant, crashes, crashes)
	s.Scene, s.Machine, s.Without = scene, machine, without
	return s
}

// MachineFallen are searches of replicated machines that are broken on purpose.
func MachineFallen() []Fallen {
	fallen := func(s Setting, violates string, choices int) Fallen {
		s.Variant = flawed.Prefix + s.Variant
		return Fallen{Setting: s, Violates: violates, Choices: choices}
	}
	early := staged("rise-by-one", "upgrade", durable, 0)
	early.Property = rig.Agreed // The replica that is too old also fails to catch up.
	return []Fallen{
		fallen(staged("results-by-memory", "retry", memory, 0), rig.Same, 2),
		fallen(staged("mark-apart", "save", durable, 1), rig.Same, 19),
		fallen(staged("image-renames", "forgotten", memory, 0), rig.Once, 1),
		fallen(staged("image-older-clients", "fetch", memory, 0), rig.Imaged, 1),
		fallen(staged("install-not-forced", "fetch", memory, 1), rig.Imaged, 10),
		fallen(staged("truncates-before-image", "save", memory, 1), rig.Imaged, 18),
		fallen(staged("waits-for-absent", "save", memory, 0), rig.Alone, 1),
		fallen(staged("image-forgets-promises", "promise", memory, 0), sim.WriteCommit, 15),
		fallen(staged("term-checked-by-sender", "term", durable, 0), rig.Fenced, 2),
		fallen(staged("image-forgets-time", "upgrade", memory, 0), rig.Imaged, 3),
		fallen(early, rig.Agreed, 3),
	}
}
