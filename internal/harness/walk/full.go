package walk

import (
	"bytes"
	"context"
	"math"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/harness/smalldisk"
	"paxon/kv/ordered"
	"paxon/machine"
	"paxon/node"
	"paxon/process"
)

// The disks fill, and the operator follows "A disk is full" in docs/recovery.md.

// Room is the property of full disks.
const Room Property = "OW13 Room"

const (
	// The disks get fillRoom bytes beyond what the fullest holds, and each write takes fillBytes.
	fillRoom, fillBytes = 384 << 10, 6 << 10
	fillWrites          = fillRoom / fillBytes * 5 / 4
	// A value that ends in grows takes fillBytes in a ballasted database. The ending frees gives all back.
	grows, frees = "+", "-"
	ballastName  = "ballast"
)

// filling draws a walk whose disks fill at its beginning, later, or both.
func (d *drawer) filling() Setting {
	s := d.setting()
	s.Subject = pick(d, Broadcast, Broadcast, Machine, Machine, Store)
	s.Durable = s.Subject == Machine && d.IntN(3) > 0
	s.Retain = s.Retain && d.IntN(2) == 0
	d.urn, d.left = append(d.urn, slices.Repeat([]Kind{Fill}, len(d.urn)/4)...), min(d.left, fewestSteps)
	if d.IntN(3) > 0 {
		d.ahead = []Step{{Do: Fill, N: pick(d, 0, 0, 2)}}
	}
	return s
}

// smallDisks is a subject whose processes have disks of a size.
type smallDisks struct {
	subject
	o       *operator
	size    int64                          // Of each disk, 0 while they are large.
	disks   map[process.ID]*smalldisk.Disk // Of the last starts.
	bounded *site                          // Its files have retainBytes since its disks were full.
	keys    int                            // So many were added to the store.
}

func (s *smallDisks) open(c node.Config) (program, error) {
	if s.bounded == s.o.site && c.RetainBytes == 0 {
		c.RetainBytes = retainBytes
	}
	if s.size == 0 {
		return s.subject.open(c)
	}
	disk := smalldisk.New(c.Storage.FS, "/", s.size)
	s.disks[c.Process], c.Storage.FS = disk, disk
	config := s.o.replicated(c)
	config.ImageRate = fillRoom
	switch m, _ := s.subject.(*machines); s.o.Subject {
	case Store:
		e, err := ordered.Open(config)
		return store{e, &s.o.numbers}, err
	case Machine:
		r := &replica{machines: m, list: &list{size: floodBytes}}
		r.list.closed, r.hasten = context.WithCancel(context.Background())
		state := machine.Machine(r.list)
		if s.o.Durable {
			state = ballasted{&database{list: r.list, files: disk}}
		}
		var err error
		r.Replica, err = machine.Open(config, state)
		return r, err
	default:
		return s.subject.open(c)
	}
}

// ballasted is a database whose values take room on the disk of the log.
type ballasted struct{ *database }

// Open takes time, as that of a large database does. The process votes meanwhile.
func (b ballasted) Open() ([]byte, error) {
	time.Sleep(heartbeat)
	return b.database.Open()
}

func (b ballasted) ApplyAll(batch *machine.Batch) {
	b.database.ApplyAll(batch)
	size := int64(0)
	for _, value := range b.values {
		if strings.HasSuffix(value, grows) {
			size += fillBytes
		} else if strings.HasSuffix(value, frees) {
			size = 0
		}
	}
	if err := b.weigh(size); err != nil {
		panic(err)
	}
}

// weigh gives the ballast at least that size, or removes it.
func (b ballasted) weigh(size int64) error {
	if size == 0 {
		return b.files.RemoveAll(ballastName)
	}
	f, err := b.files.OpenReadWrite(ballastName, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // Only its length counts.
	_, err = f.WriteAt([]byte{0}, size-1)
	return err
}

// fill gives all processes equal disks, and writes until these are full. A supervisor restarts the processes
// so many times while the client goes on. Then the operator frees room. At last the disks are large again.
func (o *operator) fill(restarts int) {
	s, wrapped := o.subject.(*smallDisks)
	if !wrapped {
		s = &smallDisks{subject: o.subject, o: o}
		o.subject = s
	}
	s.disks = map[process.ID]*smalldisk.Disk{}
	o.truncated = o.truncated || o.Subject != Broadcast // A replica that is short of room drops its history.
	for _, id := range o.staying() {
		o.stop(o.hosts[id])
		s.size = max(s.size, smalldisk.Used(o.cluster.Files(id), "/")+fillRoom)
	}
	s.start()
	o.judge(true)
	bounded := o.Subject == Broadcast && (o.Retain || s.bounded == o.site)
	full := s.load(s.grow)
	if full && bounded {
		fail(Room, "a disk is full, although retainBytes is far below its size")
	}
	for ; full && restarts > 0; restarts-- {
		s.stop()
		s.start()
		s.load(s.grow)
	}
	wanted := map[process.ID]int64{}
	if full {
		for id, disk := range s.disks {
			if !slices.Contains(s.running(), id) || disk.Free() < fillRoom/3 { // Others may free nothing.
				wanted[id] = disk.Free() + fillRoom/4
			}
		}
		s.follow()
	}
	if !s.shrink(wanted) && full { // The manual says to repeat the steps if a process stops during them.
		s.follow()
		s.shrink(wanted)
	}
	s.requireAll()
	s.load(func(h *host) error { return o.write(h, fillBytes) })
	s.requireAll()
	o.judge(true)
	if behind := o.those(o.staying(), func(h *host) bool { return !h.proven }); len(behind) > 0 {
		fail(Room, "%v do not serve after their disks were full", behind)
	}
	for _, disk := range s.disks {
		disk.Resize(math.MaxInt64)
	}
	s.size = 0
}

// start starts all processes. A replica votes while it opens, so a full disk may end it before its start has
// returned. That counts as an end after the start.
func (s *smallDisks) start() {
	for _, id := range s.o.staying() {
		err := s.o.cluster.TryStart(id)
		ended := lacksRoom(err) && strings.Contains(err.Error(), id.String()+" has stopped")
		if err != nil && !ended {
			fail(Room, "%v does not start on its disk: %v", id, err)
		}
	}
}

// stop stops all processes. Only a full disk may have ended one.
func (s *smallDisks) stop() {
	for _, id := range s.o.staying() {
		h := s.o.hosts[id]
		err := h.close()
		_ = s.o.cluster.AwaitEnd(id) // Close has returned the same.
		if err != nil && !lacksRoom(err) {
			fail(Runs, "%v has ended: %v", id, err)
		}
		h.release()
	}
}

func lacksRoom(err error) bool {
	return err != nil && strings.Contains(err.Error(), syscall.ENOSPC.Error())
}

// running returns the processes that have not ended.
func (s *smallDisks) running() []process.ID {
	return s.o.those(s.o.staying(), func(h *host) bool { return h.runs() && h.program.Node().Err() == nil })
}

func (s *smallDisks) requireAll() {
	for _, id := range s.o.staying() {
		h := s.o.hosts[id]
		if !h.runs() {
			fail(Room, "%v has ended in its start after the steps of the manual", id)
		}
		demand(Room, h.program.Node().Err(), "%v has ended after the steps of the manual", id)
	}
}

// load writes more than the disks hold, while a majority runs. It reports whether a process has ended.
func (s *smallDisks) load(write func(*host) error) (ended bool) {
	o := s.o
	for range fillWrites {
		running := s.running()
		if !o.quorum(o.now.Members, func(h *host) bool { return slices.Contains(running, h.id) }) {
			break
		}
		_ = write(o.hosts[running[0]]) // The ledger has what was acknowledged.
		time.Sleep(heartbeat / 4)
	}
	return len(s.running()) < len(o.staying())
}

// grow writes something that a truncation does not free, if the subject has such a thing.
func (s *smallDisks) grow(h *host) error {
	if s.o.Subject != Store {
		return s.o.writeOnce(h, s.o.newValue()+grows, fillBytes)
	}
	s.keys++
	return s.set(h, s.keys, bytes.Repeat([]byte{byte(s.keys)}, fillBytes))
}

// set sets a key of the store, or deletes it if the value is nil.
func (s *smallDisks) set(h *host, key int, value []byte) error {
	ctx, cancel := s.o.within(glance)
	defer cancel()
	return h.program.(store).set(ctx, strconv.Itoa(key), value)
}

// follow takes the steps of the manual, up to the restart.
func (s *smallDisks) follow() {
	s.stop()
	for _, id := range s.o.staying() {
		files := s.o.cluster.Files(id)
		if err := files.RemoveAll(files.PathJoin(id.String(), "full.json")); err != nil {
			fail(Runs, "the file full.json of %v cannot be removed: %v", id, err)
		}
	}
	if s.o.Subject == Broadcast {
		s.bounded, s.o.truncated = s.o.site, true
	}
	s.start()
}

// shrink deletes what grow has added. Then it waits, without a write, until each disk has the wanted
// room. It returns false if a process ends meanwhile.
func (s *smallDisks) shrink(wanted map[process.ID]int64) bool {
	o, freed := s.o, !s.o.Durable
	for begun := time.Now(); len(s.running()) == len(o.staying()); time.Sleep(heartbeat) {
		h := o.hosts[o.now.Members[0]]
		for s.keys > 0 && s.set(h, s.keys, nil) == nil {
			s.keys--
		}
		freed = freed || o.writeOnce(h, o.newValue()+frees, 0) == nil
		tight := o.those(o.staying(), func(h *host) bool { return s.disks[h.id].Free() < wanted[h.id] })
		if s.keys == 0 && freed && len(tight) == 0 {
			return true
		} else if time.Since(begun) > patience {
			fail(Room, "after %v, %d keys are left, and %v have full disks", patience, s.keys, tight)
		}
	}
	return false
}
