package bench

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/zeebo/xxh3"
	"golang.org/x/sync/errgroup"
)

const (
	// ForcedBlock is how many bytes are written before each force when its bandwidth is measured.
	ForcedBlock   = 256 << 10
	logBytes      = 16 << 20 // Of each log, overwritten round and round.
	streamBlock   = 256 << 10
	memoryBytes   = 32 << 20 // More than caches hold.
	bandwidthTime = 250 * time.Millisecond
	readBlock     = 1 << 20
)

// Bandwidths are the highest that the machine allows, in bytes a second. Each is the spread of what was
// measured between the repetitions.
type Bandwidths struct {
	Logs int `json:"logs"` // How many logs were written side by side.
	// ForcedOne is the bandwidth of one file that was filled with zeros, with an fdatasync after each
	// ForcedBlock bytes. ForcedEach is that of each of Logs such files, if all are written side by side.
	ForcedOne  Spread `json:"forcedOneLog"`
	ForcedEach Spread `json:"forcedEachLog"`
	// Loopback is one TCP connection.
	Loopback Spread `json:"loopback"`
	// Copy is memory, from and to 32 MiB. CRC32C and XXH3 are hashes over 32 MiB.
	Copy   Spread `json:"memoryCopy"`
	CRC32C Spread `json:"crc32c"`
	XXH3   Spread `json:"xxh3"`
}

// BandwidthProber measures the Bandwidths. It belongs to one goroutine.
type BandwidthProber struct {
	logs     []vfs.File
	next     []int64 // Where each log is written next.
	block    []byte
	from, to []byte
	each     time.Duration // How long one bandwidth is measured.

	forcedOne, forcedEach, loopback, copied, crc32c, xxh3 []float64
}

// NewBandwidthProber creates one or more logs in dir, which must have no files of their names yet.
func NewBandwidthProber(dir string, logs int) (*BandwidthProber, error) {
	p := &BandwidthProber{
		block: make([]byte, ForcedBlock), next: make([]int64, logs),
		from: make([]byte, memoryBytes), to: make([]byte, memoryBytes), each: bandwidthTime,
	}
	for i := range p.from {
		p.from[i] = byte(i * 167)
	}
	for i := range logs {
		file, err := zeroFile(filepath.Join(dir, fmt.Sprintf("limits-log%d", i+1)), logBytes)
		if err != nil {
			return nil, errors.Join(err, p.Close())
		}
		p.logs = append(p.logs, file)
	}
	return p, nil
}

// Close closes the logs.
func (p *BandwidthProber) Close() error {
	var err error
	for _, l := range p.logs {
		err = errors.Join(err, l.Close())
	}
	return err
}

// Measure measures each bandwidth once. The error is the cause of ctx, or one of a log or a connection.
func (p *BandwidthProber) Measure(ctx context.Context) error {
	var sum uint64 // Keeps the compiler from removing the hashes.
	table := crc32.MakeTable(crc32.Castagnoli)
	for _, m := range []struct {
		to      *[]float64
		measure func() (float64, error)
	}{
		{&p.forcedOne, func() (float64, error) { return p.force(ctx, 1) }},
		{&p.forcedEach, func() (float64, error) { return p.force(ctx, len(p.logs)) }},
		{&p.loopback, func() (float64, error) { return p.stream(ctx) }},
		{&p.copied, func() (float64, error) {
			return p.perSecond(ctx, func() (int, error) { return copy(p.to, p.from), nil })
		}},
		{&p.crc32c, func() (float64, error) {
			return p.perSecond(ctx, func() (int, error) {
				sum += uint64(crc32.Checksum(p.from, table))
				return len(p.from), nil
			})
		}},
		{&p.xxh3, func() (float64, error) {
			return p.perSecond(ctx, func() (int, error) {
				sum += xxh3.Hash(p.from)
				return len(p.from), nil
			})
		}},
	} {
		bytes, err := m.measure()
		if err != nil {
			return err
		}
		*m.to = append(*m.to, bytes)
	}
	p.block[0] = byte(sum)
	return nil
}

// perSecond repeats an operation, and returns how many bytes a second it moved.
func (p *BandwidthProber) perSecond(ctx context.Context, once func() (int, error)) (float64, error) {
	begun, moved := time.Now(), 0
	for {
		n, err := once()
		if err == nil && ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		if err != nil {
			return 0, err
		}
		moved += n
		if took := time.Since(begun); took >= p.each {
			return float64(moved) / took.Seconds(), nil
		}
	}
}

// force writes the first n logs side by side, with fsyncs, and returns the mean bandwidth of one.
func (p *BandwidthProber) force(ctx context.Context, n int) (float64, error) {
	group, ctx := errgroup.WithContext(ctx)
	each := make([]float64, n)
	for i := range n {
		group.Go(func() (err error) {
			each[i], err = p.perSecond(ctx, func() (int, error) { return p.forceOnce(i) })
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return 0, err
	}
	sum := 0.0
	for _, b := range each {
		sum += b
	}
	return sum / float64(n), nil
}

func (p *BandwidthProber) forceOnce(log int) (int, error) {
	n, err := p.logs[log].WriteAt(p.block, p.next[log])
	if err != nil {
		return n, err
	}
	p.next[log] = (p.next[log] + ForcedBlock) % logBytes
	return n, p.logs[log].SyncData()
}

// stream sends over a connection to this process itself, whose other end only reads.
func (p *BandwidthProber) stream(ctx context.Context) (perS float64, err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer l.Close() //nolint:errcheck // Nothing is left that could be lost.
	received := make(chan error, 1)
	go func() { received <- swallow(l) }()
	c, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		return 0, err
	}
	perS, err = p.perSecond(ctx, func() (int, error) { return c.Write(p.from[:streamBlock]) })
	if err = errors.Join(err, c.Close()); err != nil {
		return 0, err
	}
	return perS, <-received
}

// swallow reads one connection to its end.
func swallow(l net.Listener) error {
	c, err := l.Accept()
	if err != nil {
		return err
	}
	buffer := make([]byte, readBlock)
	for err == nil {
		_, err = c.Read(buffer)
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return errors.Join(err, c.Close())
}

// Bandwidths returns the results of all calls of Measure. There must have been at least one.
func (p *BandwidthProber) Bandwidths() Bandwidths {
	return Bandwidths{
		Logs:      len(p.logs),
		ForcedOne: SpreadOf(p.forcedOne), ForcedEach: SpreadOf(p.forcedEach),
		Loopback: SpreadOf(p.loopback), Copy: SpreadOf(p.copied),
		CRC32C: SpreadOf(p.crc32c), XXH3: SpreadOf(p.xxh3),
	}
}
