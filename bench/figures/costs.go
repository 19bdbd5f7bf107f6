package figures

import (
	"time"

	"paxon/bench/internal/model"
)

// Costs says how long each kind of work takes, on every machine of the paper's scale.
type Costs struct {
	// Processor time.
	Message    time.Duration // To send or to receive one message, whatever its size.
	Byte       time.Duration // And for each byte of it.
	Local      time.Duration // For a message of a process to itself.
	Broadcast  time.Duration // For one call of the application.
	Quantum    time.Duration // Of the processor for calls of the application in a row.
	Deliver    time.Duration // To hand one message to the application.
	Completion time.Duration // To take note that a forced write is done.
	Record     time.Duration // To read one stored record at a recovery.
	// Launch is for each message that waits at the leader, whenever the leader begins an instance. In
	// Paxon it is 0, because the leader takes the front of a queue. A leader that looks for all messages
	// that are not delivered yet has this cost.
	Launch time.Duration

	// Network.
	Bandwidth   float64       // Of an interface, each way, in bits a second.
	Propagation time.Duration // Through the switch.
	Frame       int           // Bytes of a message in one frame, at most,
	FrameHeader int           // and what each frame has besides.

	// Disk.
	Force         time.Duration // A forced write, without its bytes. 0 with DiskBandwidth 0 is no disk.
	DiskBandwidth float64       // In bytes a second, to write and to read.
	Seek          time.Duration // To begin to read.
	// ReadEach says that a recovery reads each record by itself, with a Seek. Otherwise it reads the log
	// from its beginning to its end.
	ReadEach bool
}

// paperCosts is a machine like those of the paper's appendix: Sun Ultra 10, Java 1.3, Fast Ethernet,
// and an IDE disk of 9 GB. The paper has none of these numbers but the bandwidth:
//
//   - Message: sending or receiving an object over a socket took 0.5 to 2 ms in Java of that time, on
//     processors of some 400 MHz. A remote method call without arguments took 1 to 3 ms. It has four of
//     these, and a thread switch on each side. With 1 ms, a leader of six processes handles 59 instances a
//     second, with 17 messages for each. The paper has its peak at 60 broadcasts a second, 10 by each of six.
//   - Byte: serialising and copying at 10 MB/s.
//   - Broadcast: fitted. The paper finds that a process that broadcasts is slower for it than one that
//     receives another's broadcast, so it is more than Message.
//   - Force: the disk turns 5,400 to 7,200 times a minute. An fsync of a file that grows waits for most of a
//     turn, or for a seek and half a turn.
//   - Bandwidth, Propagation, frames: Ethernet with TCP/IP over one switch that stores and forwards.
func paperCosts() Costs {
	return Costs{
		Message: time.Millisecond, Byte: 100 * time.Nanosecond, Local: 100 * time.Microsecond,
		Broadcast: 4 * time.Millisecond, Deliver: 100 * time.Microsecond,
		Quantum:    10 * time.Millisecond,
		Completion: 100 * time.Microsecond, Record: 500 * time.Microsecond,

		Bandwidth: 100e6, Propagation: 50 * time.Microsecond,
		Frame: 1460, FrameHeader: 78,

		Force: 10 * time.Millisecond, DiskBandwidth: 10e6, Seek: 9 * time.Millisecond,
	}
}

// withoutForce returns the costs of the same machine with a disk that needs no fsync.
func (c Costs) withoutForce() Costs {
	c.Force, c.DiskBandwidth, c.Completion = 0, 0, 0
	return c
}

// ofModel returns the costs as the model takes them.
func (c Costs) ofModel() (model.Costs, model.Plain) {
	const mb = 1e6
	costs := model.Costs{
		Packet: c.Message, PacketMB: mb * c.Byte, Broadcast: c.Broadcast, Deliver: c.Deliver,
		Log: c.Completion, Hop: c.Propagation, Fsync: c.Force, FsyncMB: c.transfer(mb),
	}
	return costs, model.Plain{
		Own: c.Local, Calls: max(1, int(c.Quantum/max(1, c.Broadcast))), Launch: c.Launch,
		Frame: c.Frame, FrameHeader: c.FrameHeader,
	}
}

func (c Costs) transfer(bytes int) time.Duration {
	if c.DiskBandwidth == 0 {
		return 0
	}
	return time.Duration(float64(bytes) / c.DiskBandwidth * float64(time.Second))
}

// read is how long a recovery takes to get a number of records from the disk and to decode them.
func (c Costs) read(records, bytes int) time.Duration {
	seeks := 1
	if c.ReadEach {
		seeks = records
	}
	return time.Duration(seeks)*c.Seek + c.transfer(bytes) +
		time.Duration(records)*c.Record + time.Duration(bytes)*c.Byte
}
